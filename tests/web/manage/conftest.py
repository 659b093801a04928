"""Fixtures for the management pages: settings with a mail server, users, and a running server."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser

from aggregator.index import Index
from aggregator.web.server import create_server, listen
from tests.support.browser import PHONE, KeyboardUser, assert_accessible, open_page
from tests.support.durations import MINUTE
from tests.support.forms import FormUser
from tests.support.mail import Mailbox, mailbox
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event
from tests.support.web import add_stories, make_app, make_client
from tests.support.webhooks import hook

__all__ = ["hook", "mailbox"]  # fixtures


@pytest.fixture
def settings(mailbox: Mailbox, tmp_path: Path) -> dict[str, Any]:
    return {
        "mail_server": f"smtp://127.0.0.1:{mailbox.port}",
        "mail_ca_certs": str(mailbox.ca),
        "mail_from": "news@example.org",
        "mail_trusted_domains": ("example.org",),
        "web_address": "https://news.example",
        "digest_to": ("mail:readers@example.org",),
        "digest_dir": tmp_path / "digests",
        "people_file": tmp_path / "people.toml",
    }


@pytest.fixture
def user(index: Index, settings: dict[str, Any]) -> FormUser:
    return FormUser(make_client(make_app(index, **settings)), index)


@pytest.fixture
def colleague(user: FormUser) -> FormUser:
    """Another browser on the same server, signed in as "bo"."""
    user_bo = FormUser(make_client(user.client.app), user.index)  # type: ignore[arg-type]
    user_bo.sign_in(name="bo")
    return user_bo


@pytest.fixture
def site(index: Index, settings: dict[str, Any]) -> Iterator[str]:
    """The URL of a running server, which is also its WEB_ADDRESS."""
    store_as_event(index, make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE))
    add_stories(index, [make_outlet_story("pier"), make_outlet_story("dock")])
    with listen("127.0.0.1", 0) as listener, ThreadPoolExecutor(1) as executor:
        settings["web_address"] = f"http://127.0.0.1:{listener.getsockname()[1]}"
        server = create_server(make_app(index, **settings))
        future = executor.submit(server.run, [listener])
        try:
            yield settings["web_address"]
        finally:
            server.should_exit = True
        future.result()


@pytest.fixture
def keyboard(chromium: Browser, site: str) -> Iterator[KeyboardUser]:
    """A user without JavaScript. After the test, each snapshot is checked with axe at the width of a phone."""
    with open_page(chromium, java_script_enabled=False) as page:
        user = KeyboardUser(page)
        yield user
    with open_page(chromium, viewport=PHONE) as page:
        for url, content in user.snapshots:
            page.route(
                f"{site}/snapshot", lambda route, _, body=content: route.fulfill(body=body, content_type="text/html")
            )
            page.goto(f"{site}/snapshot")
            assert_accessible(page)
            assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"], url
