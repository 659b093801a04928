"""Corrections in a real browser, by keyboard and without JavaScript."""

from dataclasses import replace
from datetime import timedelta

import pytest
from playwright.sync_api import Browser, expect

from aggregator.index import Index
from aggregator.index.thread_corrections import move_event
from tests.index.test_contract_corrections import LAWSUIT
from tests.newsroom import NOON, ODALYS, story, told_otherwise
from tests.web.conftest import fill
from tests.web.manage.test_browser import KeyboardUser, keyboard, site
from tests.web.test_browser import opened

__all__ = ["keyboard", "site"]  # fixtures; `keyboard` also checks each snapshot with axe at the width of a phone
pytestmark = pytest.mark.usefixtures("small_gazetteer")


def test_an_editor_corrects_a_story_in_two_clicks_and_a_reader_sees_it_at_once(
    keyboard: KeyboardUser, site: str, index: Index, chromium: Browser
) -> None:
    ferry = story("ferry", title="Odalys christens a ferry", body=told_otherwise("ferry"))
    fill(index, [LAWSUIT, replace(ferry, published=NOON - timedelta(days=1))])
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
    with opened(chromium) as reader:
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
