"""Corrections in a real browser, by keyboard and without JavaScript."""

from dataclasses import replace
from datetime import timedelta

import pytest
from playwright.sync_api import Browser, expect

from aggregator.index import Index
from aggregator.index.thread_corrections import move_event
from tests.support.browser import KeyboardUser, open_page
from tests.support.lawsuit_story import LAWSUIT
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import unique_body
from tests.support.web import add_stories

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def test_an_editor_corrects_a_story_in_two_clicks_and_a_reader_sees_it_at_once(
    keyboard: KeyboardUser, site: str, index: Index, chromium: Browser
) -> None:
    ferry = make_full_story("ferry", title="Odalys christens a ferry", body=unique_body("ferry"))
    add_stories(index, [LAWSUIT, replace(ferry, published=NOON - timedelta(days=1))])
    thread = move_event(index, LAWSUIT.id, "new")
    page = keyboard.page
    page.goto(f"{site}/stories/{LAWSUIT.id}")
    expect(page.get_by_role("link", name="Correct this")).to_have_count(0)
    page.goto(f"{site}/corrections/people")
    keyboard.sign_in(index)
    keyboard.snapshot()
    for path in (f"clusters/{LAWSUIT.id}", f"threads/{thread}", f"celebrities/{ODALYS.id}", f"stories/{LAWSUIT.id}"):
        page.goto(f"{site}/{path}")
        keyboard.press("link", "Correct this")
        keyboard.snapshot()
    with open_page(chromium) as reader:
        headline = reader.get_by_role("link", name=LAWSUIT.title)
        reader.goto(f"{site}/celebrities/{ODALYS.id}")
        expect(headline.first).to_be_visible()
        keyboard.press("button", "Not this person : Odalys")
        expect(page.get_by_role("status")).to_have_text("Removed Odalys Merrowick from a story.")
        keyboard.snapshot()
        reader.reload()
        expect(headline).to_have_count(0)
        keyboard.press("link", "Corrections")
        keyboard.snapshot()
        keyboard.press("button", "Undo")
        reader.reload()
        expect(headline.first).to_be_visible()
