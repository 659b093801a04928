"""A reader goes from a person to a year, a month and an article."""

import pytest
from playwright.sync_api import expect

from tests.support.browser import DESKTOP, PHONE, assert_accessible, open_page
from tests.support.past_year import DIVORCE, TOUR, make_event, store
from tests.support.web import run_web_server


@pytest.mark.parametrize("viewport", [PHONE, DESKTOP], ids=["phone", "desktop"])
def test_a_reader_reaches_an_article_of_a_past_month(chromium, index, viewport):
    with run_web_server(index) as url, open_page(chromium, viewport=viewport) as page:
        article = f"{url}/outlet/divorce"
        page.route(article, lambda route: route.fulfill(content_type="text/html", body="<h1>The article</h1>"))
        store(index, [*make_event("2025-03-14", DIVORCE, url=article), *make_event("2025-11-01", TOUR, 3)])
        page.goto(f"{url}/celebrities/odalys-merrowick")
        page.locator("summary", has_text="Any time").click()
        page.get_by_role("link", name="2025", exact=True).click()
        expect(page.locator(".chronology h4")).to_have_text([DIVORCE, TOUR])
        assert page.evaluate("document.documentElement.scrollWidth") == viewport["width"]
        assert_accessible(page)
        page.get_by_role("link", name="March 2025").click()
        expect(page.locator(".chronology h4")).to_have_text([DIVORCE])
        page.get_by_role("link", name=DIVORCE, exact=True).click()
        expect(page.locator("h1")).to_have_text("The article")
