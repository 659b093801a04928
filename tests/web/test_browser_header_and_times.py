"""What only a browser shows: times in the reader's zone, and the header on a phone."""

import pytest
from playwright.sync_api import Browser, expect

from aggregator.index import Index
from tests.support.browser import PHONE, KeyboardUser, assert_accessible, open_page
from tests.support.newsroom import make_full_story
from tests.support.web import add_stories, run_web_server


@pytest.mark.parametrize(
    ("has_script", "day", "clock", "exact"),
    [
        (True, "Saturday, 21 November", "Fri 23:00", "Friday, 20 November 2026, 23:00 GMT+13"),
        (False, "Friday, 20 November", "Fri 10:00", "Friday, 20 November 2026, 10:00 UTC"),
    ],
)
def test_times_are_in_the_readers_zone_or_else_in_that_of_the_site(
    chromium: Browser, server_url: str, has_script: bool, day: str, clock: str, exact: str
) -> None:
    with open_page(chromium, timezone_id="Pacific/Auckland", java_script_enabled=has_script) as page:
        page.goto(server_url)
        expect(page.locator("h1")).to_have_text(day)
        expect(page.locator("article time").first).to_have_text("10 hours ago")
        expect(page.locator("article time").first).to_have_attribute("title", exact)
        page.goto(f"{server_url}/clusters/{make_full_story().id}")
        expect(page.locator(".rail .sources time").first).to_have_text(clock)
        expect(page.locator("#timeline")).to_contain_text(f"newest first, {exact.split()[-1]}")


def test_the_signed_in_header_takes_one_line_on_a_phone(chromium: Browser, index: Index) -> None:
    add_stories(index, [make_full_story()])
    with run_web_server(index) as url, open_page(chromium, viewport=PHONE) as page:
        page.goto(f"{url}/sign-in?next=/")
        KeyboardUser(page).sign_in(index)
        assert page.evaluate("document.querySelector('main').offsetTop") < 64
        assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]
        page.get_by_role("button", name="Menu").click()
        for name in ("Digest", "Watches"):
            expect(page.get_by_role("link", name=name, exact=True)).to_be_visible()
        assert_accessible(page)
