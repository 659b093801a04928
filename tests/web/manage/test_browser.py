"""Watches and the digest in a real browser, by keyboard and without JavaScript."""

from typing import Any

import pytest
from playwright.sync_api import expect

from aggregator.config import Config
from aggregator.index import Index
from aggregator.watch.checks import check_watches
from tests.support.browser import KeyboardUser
from tests.support.durations import MINUTE
from tests.support.forms import list_lead_outlets, parse_last_mail
from tests.support.mail import Mailbox
from tests.support.watches import make_outlet_story
from tests.support.web import NOW

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def test_a_user_signs_in_adds_a_watch_gets_its_mail_and_unsubscribes(
    keyboard: KeyboardUser, site: str, index: Index, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    def publish(outlet: str, title: str) -> None:
        index.put([make_outlet_story(outlet, NOW.now + MINUTE, title=title)])
        check_watches(index, Config.load().model_copy(update=settings), NOW.now + 2 * MINUTE)

    page = keyboard.page
    page.goto(f"{site}/search?q=site:(quay OR court OR bench)")
    page.locator("summary", has_text="Alert me").press("Enter")
    keyboard.activate(page.locator("a[href^='/watches/new']"))
    keyboard.snapshot()
    keyboard.sign_in(index)
    expect(page.get_by_role("link", name="quay tells", exact=True)).to_be_visible()
    keyboard.snapshot()
    keyboard.type("Send to", "ada@example.org")
    keyboard.press("button", "Save the watch")
    keyboard.snapshot()
    publish("court", "Odalys Merrowick sued by her landlord")
    assert [mail["Subject"] for mail in mailbox.mails] == [
        "[urgent] quay court bench: Odalys Merrowick sued by her landlord"
    ]
    page.context.clear_cookies()
    page.goto(parse_last_mail(mailbox).xpath("//a[.='Unsubscribe']/@href")[0])
    keyboard.press("button", "Unsubscribe")
    expect(page.get_by_role("heading", level=1)).to_have_text("You are unsubscribed")
    keyboard.snapshot()
    publish("bench", "Tavian Brightwater arrested at the harbour")
    assert len(mailbox.mails) == 1


def test_an_editor_changes_the_digest_and_finds_the_changes_in_the_mail(
    keyboard: KeyboardUser, site: str, index: Index, mailbox: Mailbox
) -> None:
    page = keyboard.page
    page.goto(f"{site}/editor")
    keyboard.sign_in(index)
    keyboard.press("button", "Drop : pier")
    keyboard.press("button", "Up : dock")
    page.locator("summary", has_text="Headline and note").press("Enter")
    page.keyboard.press("Tab")
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Tab")
    page.keyboard.insert_text("Read <b>this</b> first")
    keyboard.snapshot()
    keyboard.activate(page.locator(":focus"))
    page.locator("summary", has_text="Send now").press("Enter")
    keyboard.press("button", "Send to all recipients")
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["dock", "port"]
    assert "Read <b>this</b> first" in parse_last_mail(mailbox).text_content()
