"""Stars in a real browser, when the network is slow or fails."""

from playwright.sync_api import Browser, expect

from aggregator.index import Index
from tests.support.browser import DESKTOP, open_page
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, run_web_server

STARRED = ".star[aria-pressed=true]"


def test_two_quick_stars_of_a_new_reader_both_hold(chromium: Browser, index: Index) -> None:
    add_stories(index, [make_outlet_story("quay"), make_outlet_story("pier")])
    with run_web_server(index) as url, open_page(chromium, viewport=DESKTOP) as page:
        page.goto(url)
        page.evaluate("document.querySelectorAll('.star').forEach((star) => star.click())")
        expect(page.locator(STARRED)).to_have_count(2)
        page.reload()
        assert page.locator(STARRED).count() == 2


def test_a_star_whose_request_fails_is_sent_as_a_form(chromium: Browser, index: Index) -> None:
    add_stories(index, [make_outlet_story("quay")])
    with run_web_server(index) as url, open_page(chromium, viewport=DESKTOP) as page:
        page.goto(url)
        page.evaluate("() => { window.fetch = () => new Promise((_, reject) => setTimeout(reject)); }")
        page.locator(".star").click()
        expect(page.locator(STARRED)).to_have_count(1)
