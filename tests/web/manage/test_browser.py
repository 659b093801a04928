"""Watches and the digest in a real browser, by keyboard and without JavaScript."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from aggregator.config import Config
from aggregator.index import Index
from aggregator.watch.checks import check_watches
from aggregator.web.requests import api_keys
from aggregator.web.server import create_server, listen
from tests.channels.conftest import Mailbox
from tests.newsroom import NOON
from tests.watch.conftest import MINUTE, together, told
from tests.web.conftest import NOW, application, fill
from tests.web.manage.test_editor import mailed, titles
from tests.web.test_browser import PHONE, accessible, opened

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def site(index: Index, settings: dict[str, Any]) -> Iterator[str]:
    """The URL of a running server, which is also its WEB_ADDRESS."""
    together(index, told("quay"), told("port", NOON + MINUTE))
    fill(index, [told("pier"), told("dock")])
    with listen("127.0.0.1", 0) as socket, ThreadPoolExecutor(1) as thread:
        settings["web_address"] = f"http://127.0.0.1:{socket.getsockname()[1]}"
        server = create_server(application(index, **settings))
        stopped = thread.submit(server.run, [socket])
        try:
            yield settings["web_address"]
        finally:
            server.should_exit = True
        stopped.result()


@dataclass
class KeyboardUser:
    """snapshots: the URL and HTML of the pages to check with axe, which is a script and needs another window."""

    page: Page
    snapshots: list[tuple[str, str]] = field(default_factory=list)

    def press(self, role: Any, name: str) -> None:
        self.activate(self.page.get_by_role(role, name=name).first)

    def activate(self, control: Locator) -> None:
        with self.page.expect_navigation():
            control.press("Enter")

    def type(self, label: str, text: str) -> None:
        self.page.get_by_label(label).locator("visible=true").first.focus()
        self.page.keyboard.insert_text(text)

    def sign_in(self, index: Index) -> None:
        self.type("Key", api_keys.add(index, "ada", api_keys.SCOPES, NOW.now.date()))
        self.press("button", "Sign in")

    def snapshot(self) -> None:
        self.snapshots.append((self.page.url, self.page.content()))


@pytest.fixture
def keyboard(chromium: Browser, site: str) -> Iterator[KeyboardUser]:
    with opened(chromium, java_script_enabled=False) as page:
        user = KeyboardUser(page)
        yield user
    with opened(chromium, viewport=PHONE) as page:
        for url, content in user.snapshots:
            page.route(
                f"{site}/snapshot", lambda route, _, body=content: route.fulfill(body=body, content_type="text/html")
            )
            page.goto(f"{site}/snapshot")
            accessible(page)
            assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"], url


def test_a_user_signs_in_adds_a_watch_gets_its_mail_and_unsubscribes(
    keyboard: KeyboardUser, site: str, index: Index, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    def publish(outlet: str, title: str) -> None:
        index.put([told(outlet, NOW.now + MINUTE, title=title)])
        check_watches(index, Config.load().model_copy(update=settings), NOW.now + 2 * MINUTE)

    page = keyboard.page
    page.goto(f"{site}/search?q=site:(quay OR court OR bench)")
    page.locator("summary", has_text="Alert me").press("Enter")
    keyboard.activate(page.locator("a[href^='/watches/new']"))
    keyboard.snapshot()
    keyboard.sign_in(index)
    expect(page.get_by_role("link", name="quay tells")).to_be_visible()
    keyboard.snapshot()
    keyboard.type("Send to", "ada@example.org")
    keyboard.press("button", "Save the watch")
    keyboard.snapshot()
    publish("court", "Odalys Merrowick sued by her landlord")
    assert [mail["Subject"] for mail in mailbox.mails] == [
        "[urgent] quay court bench: Odalys Merrowick sued by her landlord"
    ]
    page.context.clear_cookies()
    page.goto(mailed(mailbox).xpath("//a[.='Unsubscribe']/@href")[0])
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
    assert titles(mailed(mailbox)) == ["dock", "port"]
    assert "Read <b>this</b> first" in mailed(mailbox).text_content()
