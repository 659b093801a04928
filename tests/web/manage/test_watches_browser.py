"""Two users and a recipient in a real browser, by keyboard and without JavaScript."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from playwright.sync_api import Browser, expect

from aggregator.config import Config
from aggregator.index import Index
from aggregator.watch.checks import check_watches
from tests.support.browser import KeyboardUser, open_page
from tests.support.durations import MINUTE
from tests.support.forms import EXTERNAL_ADDRESS, find_link_in_last_mail, get_only_watch, parse_last_mail
from tests.support.mail import Mailbox
from tests.support.newsroom import PEOPLE, TAVIAN
from tests.support.watches import make_outlet_story
from tests.support.web import NOW

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def ada(keyboard: KeyboardUser, site: str, index: Index) -> KeyboardUser:
    """A signed-in user on the form for a new watch."""
    keyboard.page.goto(f"{site}/watches/new")
    keyboard.sign_in(index)
    return keyboard


@pytest.fixture
def bo(chromium: Browser, ada: KeyboardUser, site: str, index: Index) -> Iterator[KeyboardUser]:
    """A second user on the list of watches. Doesn't use `open_page`, because a 409 is logged as a console error."""
    with chromium.new_context(java_script_enabled=False) as browser:
        page = browser.new_page()
        user = KeyboardUser(page, ada.snapshots)
        page.goto(f"{site}/watches")
        user.sign_in(index, "watch", name="bo")
        yield user


def fill_in(user: KeyboardUser, **fields: str) -> None:
    for name, value in fields.items():
        user.page.locator(f"#{name}").fill(value)


def test_an_external_recipient_confirms_and_gets_an_alert_about_any_of_the_people(
    ada: KeyboardUser, site: str, index: Index, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    settings["people_file"].write_text(PEOPLE, encoding="utf-8")
    fill_in(ada, people="Odalys Merrowick, Tavian Brightwater", name="My Clients (Q4)", to=EXTERNAL_ADDRESS)
    fill_in(ada, quiet="10pm-7am", timezone="Los Angeles")
    ada.page.get_by_label("A private feed").press("Space")
    ada.press("button", "Save the watch")
    expect(ada.page.locator("article")).to_contain_text("quiet 22:00-07:00 (America/Los_Angeles)")
    expect(ada.page.locator("article")).to_contain_text("gets nothing until it confirms")
    ada.snapshot()
    ada.page.goto(site + find_link_in_last_mail(mailbox, "confirm"))
    ada.snapshot()
    ada.press("button", "Confirm")
    about_him = (replace(TAVIAN, role="about"),)
    index.put(
        [
            make_outlet_story(
                "court", NOW.now + MINUTE, title="Tavian Brightwater arrested at the harbour", people=about_him
            )
        ]
    )
    check_watches(index, Config.load().model_copy(update=settings), NOW.now + 2 * MINUTE)
    assert mailbox.mails[-1]["Subject"] == "[urgent] My Clients (Q4): Tavian Brightwater arrested at the harbour"
    assert "stories about Odalys Merrowick or Tavian Brightwater" in parse_last_mail(mailbox).text_content()
    ada.page.goto(parse_last_mail(mailbox).xpath("//a[.='Edit the watch']/@href")[0])
    expect(ada.page.locator("#people")).to_have_value("Odalys Merrowick, Tavian Brightwater")


def test_a_watch_is_private_until_shared_and_concurrent_edits_are_merged(
    ada: KeyboardUser, bo: KeyboardUser, index: Index
) -> None:
    fill_in(ada, people="Odalys Merrowick", name="Clients", to="ada@example.org")
    ada.press("button", "Save the watch")
    bo.page.reload()
    expect(bo.page.locator("article")).to_have_count(0)
    ada.press("link", "Edit : Clients")
    ada.page.get_by_label("Share with the team").press("Space")
    ada.press("button", "Save the watch")
    ada.press("link", "Edit : Clients")
    bo.page.reload()
    bo.press("link", "Edit : Clients")
    fill_in(ada, to="cy@example.org", name="My clients")
    ada.press("button", "Save the watch")
    fill_in(bo, name="Our clients", quiet="22-7")
    bo.press("button", "Save the watch")
    expect(bo.page.get_by_role("alert").filter(has_text="My clients")).to_be_visible()
    bo.snapshot()
    bo.press("button", "Save the watch")
    watch = get_only_watch(index)
    assert watch.title == "Our clients"
    assert watch.quiet == "22:00-07:00"
    assert watch.channels == ("mail:ada@example.org", "mail:cy@example.org")


def test_a_weekly_report_links_to_a_page_with_its_condition(ada: KeyboardUser) -> None:
    fill_in(ada, people="Odalys Merrowick", query="site:quay")
    ada.page.get_by_label("Weekly report").press("Space")
    ada.press("button", "Update the preview")
    ada.press("link", "The full report")
    ada.press("button", "Last month")
    expect(ada.page.locator("main")).to_contain_text("This report counts only stories about Odalys Merrowick, at quay")
    expect(ada.page.locator("main")).to_contain_text("is tagged with Odalys Merrowick and meets that condition")
    ada.snapshot()


def test_with_javascript_the_form_has_the_time_zone_of_the_browser_and_suggests_names(
    chromium: Browser, site: str, index: Index
) -> None:
    with open_page(chromium, timezone_id="America/Los_Angeles") as page:
        user = KeyboardUser(page)
        page.goto(f"{site}/watches/new")
        user.sign_in(index)
        expect(page.locator("#timezone")).to_have_value("America/Los_Angeles")
        fill_in(user, people="Odalys Merrowick, Tavian B", timezone="London")
        expect(page.locator("#names option")).to_have_attribute("value", "Odalys Merrowick, Tavian Brightwater")
        user.press("button", "Update the preview")
        expect(page.locator("#timezone")).to_have_value("London")
