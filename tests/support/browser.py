"""Opening pages in Chromium, checking their accessibility, and using them by keyboard."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Locator, Page, expect

from aggregator.index import Index
from aggregator.web.requests import api_keys
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.web import NOW

PHONE, DESKTOP = {"width": 360, "height": 740}, {"width": 1280, "height": 900}
AXE_OPTIONS = {
    "runOnly": {"type": "tag", "values": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]},
    "resultTypes": ["violations"],  # skip the details of the rules that pass
}
expect.set_options(timeout=1000 * WAIT_LIMIT_S)


@contextmanager
def open_page(browser: Browser, **options: Any) -> Iterator[Page]:
    """Open a page in a new browser context. Fail on console errors, dialogs and requests to other hosts."""
    with browser.new_context(**options) as context:
        context.set_default_timeout(1000 * WAIT_LIMIT_S)
        page = context.new_page()
        errors: list[str] = []
        page.on("console", lambda message: errors.append(message.text) if message.type == "error" else None)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("dialog", lambda dialog: errors.append(dialog.message))
        page.on("request", lambda request: errors.append(request.url) if "//127.0.0.1:" not in request.url else None)
        yield page
        assert [error for error in errors if "404" not in error] == [], errors


def assert_accessible(page: Page) -> None:
    """Check the page with axe, which takes a second or two."""
    results = Axe().run(page, options=AXE_OPTIONS)
    assert results.violations_count == 0, f"{page.url}\n{results.generate_report()}"


@dataclass
class KeyboardUser:
    """Uses a page by keyboard. Its snapshots are checked with axe later, in a window that has JavaScript."""

    page: Page
    snapshots: list[tuple[str, str]] = field(default_factory=list)

    def press(self, role: Any, name: str) -> None:
        """On a phone, a signed-in user finds the navigation in the menu. Other menus are opened if needed."""
        control, menu = self.page.get_by_role(role, name=name).first, self.page.locator("button.menu")
        if not control.count() and menu.is_visible():
            menu.press("Enter")
        if not control.count() and self.page.locator(".more", has_text=name).count():
            self.page.keyboard.press("Escape")
            self.page.locator(".more", has_text=name).first.locator("summary").press("Enter")
        self.activate(control)

    def activate(self, control: Locator) -> None:
        with self.page.expect_navigation():
            control.press("Enter")

    def type(self, label: str, text: str) -> None:
        self.page.get_by_label(label).locator("visible=true").first.focus()
        self.page.keyboard.insert_text(text)

    def sign_in(self, index: Index, *scopes: str, name: str = "ada") -> None:
        self.type("Key", api_keys.add(index, name, scopes or api_keys.SCOPES, NOW.now.date()))
        self.press("button", "Sign in")

    def snapshot(self) -> None:
        self.snapshots.append((self.page.url, self.page.content()))
