"""The pages in a real browser."""

import re
from dataclasses import replace
from typing import Any

import pytest
from playwright.sync_api import Browser, expect

from aggregator.index import Index
from aggregator.model import Attribution, Story
from aggregator.watch.digests import digest_message
from aggregator.watch.rendering import render_bulletin
from tests.support.browser import DESKTOP, PHONE, assert_accessible, open_page
from tests.support.bulletins import BULLETIN
from tests.support.denied_rumour import RUMOUR_STORY, store_denied_rumour
from tests.support.editions import CHANGE, EDITION
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.watches import store_as_event
from tests.support.web import HOSTILE, run_web_server

PATHS = (
    "/",
    "/search?q=lighthouse&site=quaystreet",
    f"/clusters/{make_full_story().id}",
    "/celebrities/odalys-merrowick",
    "/celebrities/tavian-brightwater",
    "/sites",
    "/digests/2026-11-20",
    "/digests",
    "/celebrities/nobody",
    "/celebrities",
    "/report?celebrity=Odavian&period=this+week",
)
MOST_BYTES = 100_000  # of a page with all that it loads, uncompressed
BYTES = """["navigation", "resource"].flatMap((kind) => performance.getEntriesByType(kind))
    .reduce((sum, entry) => sum + entry.decodedBodySize, 0)"""

SMALL = """[...document.querySelectorAll("a, button, summary, select, input")]
    .filter((one) => one.checkVisibility() && !one.closest("p, .visually-hidden"))
    .map((one) => `${Math.round(one.getBoundingClientRect().height)} ${one.outerHTML}`)
    .filter((one) => parseInt(one) < 44)"""  # too small for a finger; links in sentences may be


@pytest.mark.parametrize(
    ("size", "scheme", "paths"),
    [(PHONE, "light", (*PATHS[1:7], *PATHS[-2:])), (DESKTOP, "dark", PATHS[:4])],
    ids=["phone", "desktop"],
)
def test_pages_are_accessible(chromium: Browser, address: str, size: Any, scheme: Any, paths: tuple[str, ...]) -> None:
    with open_page(chromium, viewport=size, color_scheme=scheme) as page:
        for path in paths:
            page.goto(f"{address}{path}")
            assert_accessible(page)


MAILS = {
    "digest": digest_message(replace(EDITION, changes=(CHANGE,))).html,
    "alerts": render_bulletin(BULLETIN, "https://news.example").html,
    "test": render_bulletin(replace(BULLETIN, alerts=(), is_test=True)).html,
}


@pytest.mark.parametrize(("size", "scheme"), [(PHONE, "dark"), (DESKTOP, "light")], ids=["phone", "desktop"])
@pytest.mark.parametrize("mail", MAILS)
def test_a_mail_is_accessible_and_no_wider_than_the_screen(
    chromium: Browser, mail: str, size: Any, scheme: Any
) -> None:
    with open_page(chromium, viewport=size, color_scheme=scheme, bypass_csp=True) as page:  # axe is a script
        page.set_content(MAILS[mail])
        assert_accessible(page)
        assert page.evaluate("document.documentElement.scrollWidth") == size["width"]
        ground = page.evaluate("getComputedStyle(document.body).backgroundColor")
        assert ground == ("rgb(19, 20, 23)" if scheme == "dark" else "rgb(255, 255, 255)")


def test_a_story_is_accessible_and_markup_in_it_is_text(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=PHONE) as page:
        page.goto(f"{address}/search?celebrity=hostile")
        page.get_by_role("link", name=HOSTILE, exact=True).first.click()
        expect(page.get_by_role("heading", level=1)).to_have_text(HOSTILE)
        page.goto(f"{address}/search?q=bakery")
        page.get_by_role("link", name="Odalys Merrowick opens a bakery", exact=True).click()
        expect(page.get_by_role("heading", name="Credits")).to_be_visible()
        assert_accessible(page)


def test_a_search_goes_from_words_to_facet_to_celebrity_without_a_script(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP, java_script_enabled=False) as page:
        page.goto(address)
        page.get_by_role("searchbox").fill("race OR bakery")
        page.get_by_role("button", name="Search").click()
        expect(page.locator(".tabs b")).to_have_text("30 stories")
        page.get_by_role("link", name="More stories").click()
        expect(page.locator("article.event")).to_have_count(10)
        page.locator("[aria-labelledby=by-celebrity]").get_by_role("link", name="Odalys Merrowick").click()
        expect(page.locator(".tabs b")).to_have_text("1 story")
        expect(page.locator("main mark").first).to_have_text("bakery")
        page.locator(".chips a").click()
        expect(page.locator(".tabs b")).to_have_text("30 stories")
        page.locator("#q").fill("Tavian Brightwater")
        page.get_by_role("button", name="Search").click()
        page.locator(".matched-people").get_by_role("link", name="Tavian Brightwater").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Tavian Brightwater")
        page.get_by_text("Show as a table").click()
        expect(page.locator("figure tbody tr")).to_have_count(30)


def test_the_keyboard_alone_is_enough(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP) as page:
        page.goto(address)
        page.keyboard.press("Tab")
        expect(page.get_by_text("Skip to the content")).to_be_focused()
        page.keyboard.press("Enter")
        expect(page.locator("main")).to_be_focused()
        page.goto(address)
        for _ in range(7):  # skip, name, four pages, search
            page.keyboard.press("Tab")
        expect(page.get_by_role("combobox", name="Search the stories")).to_be_focused()
        page.keyboard.type("lighthouse")
        page.keyboard.press("Enter")
        expect(page.get_by_role("heading", level=1)).to_contain_text("lighthouse")
        outline = "getComputedStyle(document.activeElement).outlineStyle"
        page.keyboard.press("Tab")
        assert page.evaluate(outline) != "none"


def test_what_is_typed_is_completed_by_keyboard_and_said_to_a_screen_reader(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=PHONE) as page:
        page.goto(address)
        box = page.get_by_role("combobox", name="Search the stories")
        expect(box).to_have_attribute("aria-expanded", "false")
        box.press_sequentially("merr")
        options = page.get_by_role("listbox", name="Suggestions").get_by_role("option")
        expect(options).to_have_text(["Odalys Merrowick celebrity", "Odalys Merrowick opens a bakery event"])
        expect(box).to_have_attribute("aria-expanded", "true")
        expect(page.get_by_role("status")).to_contain_text("2 suggestions")
        assert_accessible(page)
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
        for key, chosen in (("ArrowDown", [0]), ("ArrowDown", [1]), ("ArrowDown", []), ("ArrowUp", [1])):
            box.press(key)
            is_chosen = [one.get_attribute("aria-selected") == "true" for one in options.all()]
            assert [number for number, it_is in enumerate(is_chosen) if it_is] == chosen
        expect(box).to_have_attribute("aria-activedescendant", "suggestion-1")
        box.press("Enter")
        expect(page).to_have_url(f"{address}/clusters/{make_full_story().id}")
        page.go_back()
        box.fill("quays")
        options.get_by_text("quaystreet").click()
        expect(page).to_have_url(f"{address}/search?site=quaystreet")


def test_suggestions_go_away_and_leave_what_was_typed(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP) as page:
        page.goto(address)
        box = page.get_by_role("combobox", name="Search the stories")
        options = page.locator("#suggestions").get_by_role("option")
        box.fill("alert")
        expect(options).to_have_text([f"{HOSTILE} celebrity"])
        box.press("Escape")
        expect(options).to_have_count(0)
        expect(box).to_have_value("alert")
        box.press_sequentially("(")
        expect(options).to_have_count(1)
        box.press("Tab")
        expect(options).to_have_count(0)
        box.fill("lighthouse")
        box.press("Enter")
        expect(page.get_by_role("heading", level=1)).to_contain_text("lighthouse")


def test_an_event_is_shown_once_and_leads_to_all_its_stories(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP) as page:
        page.goto(f"{address}/search?q=bakery")
        expect(page.locator("article.event")).to_have_count(1)
        page.get_by_role("link", name="Include duplicates").click()
        expect(page.locator("article.event")).to_have_count(2)
        page.get_by_role("link", name="One story per event").click()
        page.get_by_role("link", name="+1 outlet").click()
        expect(page).to_have_url(f"{address}/clusters/{make_full_story().id}#timeline")


def test_only_a_denial_is_red_and_quotations_are_serif(chromium: Browser, index: Index) -> None:
    store_denied_rumour(index)
    with run_web_server(index) as address, open_page(chromium, viewport=PHONE) as page:
        page.goto(f"{address}/clusters/{RUMOUR_STORY.id}")
        rumour, denial = page.locator(".evidence").all()
        expect(denial.locator(".label")).to_have_css("color", "rgb(179, 18, 45)")
        expect(rumour.locator(".label")).to_have_css("color", "rgb(23, 24, 28)")
        expect(denial.locator("q")).to_have_css("font-family", re.compile(", serif$"))
        assert page.evaluate(SMALL) == []
        assert_accessible(page)


def test_a_tree_of_forty_outlets_fits_a_phone_and_is_opened_by_keyboard(chromium: Browser, index: Index) -> None:
    chain = [credited("site0x", "Velvet"), *(credited(f"site{n}x", f"site{n - 1}x") for n in range(1, 12))]
    store_as_event(index, *chain, *(credited(f"site{n}x", "Velvet") for n in range(12, 40)))
    with run_web_server(index) as address, open_page(chromium, viewport=PHONE) as page:
        page.goto(f"{address}/clusters/{chain[0].id}")
        tree = page.get_by_role("list", name="Who credits whom")
        expect(tree.get_by_text("site39x")).to_be_hidden()
        tree.locator("summary").press("Enter")
        expect(tree.get_by_text("site39x")).to_be_visible()
        assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]
        assert page.evaluate(SMALL) == []
        assert_accessible(page)
        tree.get_by_role("link", name="site3x").press("Enter")
        expect(page.locator(".timeline > :target b")).to_have_text("site3x")


def credited(site: str, outlet: str) -> Story:
    """A story that has its news from an outlet."""
    credit = Attribution(outlet, "insider", 0, 4, "", cue="told")
    return replace(make_full_story("sale", site=site, body=unique_body(site)), attributions=(credit,))


def test_events_are_reached_starred_and_opened_by_single_keys(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP) as page:
        page.goto(address)
        titles = page.locator("article.event h2 a")
        for key, place in (("j", 0), ("j", 1), ("k", 0)):
            page.keyboard.press(key)
            expect(titles.nth(place)).to_be_focused()
        star = page.locator("article.event").first.locator(".star")
        page.keyboard.press("s")
        expect(star).to_have_attribute("aria-pressed", "true")
        page.reload()
        expect(star).to_have_attribute("aria-pressed", "true")
        assert_accessible(page)
        page.keyboard.press("?")
        expect(page.get_by_role("dialog", name="Keyboard shortcuts")).to_be_visible()
        page.get_by_label("Enable shortcuts").uncheck()
        page.get_by_role("button", name="Close").click()
        page.keyboard.press("/")
        expect(page.get_by_role("combobox", name="Search the stories")).not_to_be_focused()


def test_a_menu_is_opened_and_left_by_keyboard(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=DESKTOP) as page:
        page.goto(address)
        menu = page.locator(".event .more").first
        menu.locator("summary").press("Enter")
        page.keyboard.press("Tab")
        expect(menu.get_by_role("button", name="Clip for the next issue")).to_be_focused()
        page.keyboard.press("Escape")
        expect(menu).not_to_have_attribute("open", "")
        expect(menu.locator("summary")).to_be_focused()
        page.keyboard.press("Enter")
        page.keyboard.press("Shift+Tab")
        expect(menu).not_to_have_attribute("open", "")


def test_pages_fit_a_phone_and_a_finger_and_are_small(chromium: Browser, address: str) -> None:
    with open_page(chromium, viewport=PHONE) as page:
        for path in PATHS:
            page.goto(f"{address}{path}")
            assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], path
            assert 0 < page.evaluate(BYTES) < MOST_BYTES, path
            assert page.evaluate(SMALL) == [], path
