"""An editor adds a recipient, sends the digest, downloads and prints it, in a real browser."""

from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from aggregator.index import Index
from tests.support.browser import KeyboardUser
from tests.support.forms import EXTERNAL_ADDRESS, find_link_in_last_mail
from tests.support.mail import Mailbox

pytestmark = pytest.mark.usefixtures("small_gazetteer")
INTRO = "Good morning from the desk"


@pytest.fixture
def settings(settings: dict[str, Any]) -> dict[str, Any]:
    return settings | {"digest_to": ()}


def download(user: KeyboardUser, title: str) -> tuple[str, str]:
    """Return the name and the text of a file from the page's menu."""
    user.page.locator("summary", has_text="Download").press("Enter")
    user.snapshot()
    with user.page.expect_download() as event:
        user.page.get_by_role("link", name=title).press("Enter")
    return event.value.suggested_filename, Path(event.value.path()).read_text(encoding="utf-8")


def write_intro(user: KeyboardUser, site: str, index: Index) -> None:
    user.page.goto(f"{site}/editor")
    user.sign_in(index, "review")
    user.type("Your line at the top", INTRO)
    user.press("button", "Save the line")


def assert_prints_only_the_digest(page: Page) -> None:
    page.emulate_media(media="print")
    expect(page.get_by_text(f"Editor’s note: {INTRO}")).to_be_visible()
    expect(page.get_by_role("heading", name="dock tells")).to_be_visible()
    expect(page.locator("button, input, summary, nav a, .correct").locator("visible=true")).to_have_count(0)
    page.emulate_media(media="screen")


def test_an_editor_adds_a_recipient_who_confirms_and_then_sends_and_downloads(
    keyboard: KeyboardUser, site: str, index: Index, mailbox: Mailbox
) -> None:
    page = keyboard.page
    write_intro(keyboard, site, index)
    name, text = download(keyboard, "Markdown")
    assert (name, INTRO in text) == ("digest-2026-11-20.md", True)

    keyboard.press("link", "Add or remove recipients")
    keyboard.type("Mail addresses", EXTERNAL_ADDRESS)
    keyboard.press("button", "Add")
    expect(page.get_by_role("article")).to_contain_text("gets nothing until it confirms")
    keyboard.snapshot()
    page.goto(site + find_link_in_last_mail(mailbox, "confirm"))
    keyboard.press("button", "Confirm")
    keyboard.snapshot()

    page.goto(f"{site}/editor")
    page.locator("summary", has_text="Send now").press("Enter")
    keyboard.press("button", "Send to all recipients")
    assert mailbox.recipients == [[EXTERNAL_ADDRESS]] * 2
    assert INTRO in str(mailbox.mails[-1])

    keyboard.press("link", "Read it")
    name, text = download(keyboard, "HTML")
    assert (name, INTRO in text) == ("digest-2026-11-20.html", True)
    assert_prints_only_the_digest(page)


def test_the_draft_prints_without_its_controls(keyboard: KeyboardUser, site: str, index: Index) -> None:
    write_intro(keyboard, site, index)
    assert_prints_only_the_digest(keyboard.page)
