"""A user who submits the forms of the management pages, and functions that read the resulting pages and mails."""

import re
from dataclasses import dataclass
from typing import Any

from lxml import html
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.watch import Watch, list_watches
from aggregator.web.requests import api_keys
from tests.support.mail import Mailbox
from tests.support.web import NOW, get_text

EXTERNAL_ADDRESS = "cy@elsewhere.example"  # outside MAIL_TRUSTED_DOMAINS

DRAFT_PATH = "/editor/2026-11-20"


@dataclass
class FormUser:
    """Opens pages and submits their forms as a browser without JavaScript would."""

    client: TestClient
    index: Index

    def sign_in(self, *scopes: str, name: str = "ada") -> str:
        """Create a key, sign in with it and return it."""
        key = api_keys.add(self.index, name, scopes or api_keys.SCOPES, NOW.now.date())
        assert self.client.post("/sign-in", data={"key": key}).status_code == 303
        return key

    def open(self, path: str) -> html.HtmlElement:
        return _parse(self.client.get(path, follow_redirects=True), 200)

    def change_lists(self, **changes: str) -> int:
        """Post changes to the reader's lists with the token that the user's pages have, and return the status."""
        tokens = self.open("/words").xpath("//input[@name='csrf_token']/@value")
        return int(self.client.post("/reader", data={**changes, "csrf_token": tokens[:1]}).status_code)

    def press(self, page: html.HtmlElement, label: str, status: int = 200, **fields: Any) -> html.HtmlElement:
        """Submit the form of the button whose text starts with the label, with some fields changed."""
        button = next(button for button in page.cssselect("button") if get_text(button).startswith(label))
        form = next(button.iterancestors("form"))
        data: dict[str, Any] = {}
        for name, value in form.form_values():
            data.setdefault(name, []).append(value)
        if button.get("name"):
            data[button.get("name")] = button.get("value")
        path = button.get("formaction") or form.action
        return _parse(self.client.post(path, data=data | fields, follow_redirects=True), status)


def _parse(response: Any, status: int) -> html.HtmlElement:
    assert response.status_code == status, response.text
    return html.fromstring(response.text)


def get_only_watch(index: Index) -> Watch:
    (watch,) = list_watches(index)
    return watch


def get_notices(page: html.HtmlElement) -> str:
    """Return the text of a page's notices and errors."""
    return " ".join(map(get_text, page.cssselect(".notice")))


def list_lead_outlets(page: html.HtmlElement) -> list[str]:
    """Return the outlet of each digest item, for stories from `make_outlet_story`."""
    return [get_text(heading).removesuffix(" tells") for heading in page.cssselect("article h2, .as-article h2")]


def parse_last_mail(mailbox: Mailbox) -> html.HtmlElement:
    body: Any = mailbox.mails[-1].get_body(("html",))
    return html.fromstring(body.get_content())


def find_link_in_last_mail(mailbox: Mailbox, page: str) -> str:
    body = mailbox.mails[-1].get_body(("plain",)).get_content()  # type: ignore[union-attr]
    return str(re.findall(rf"/{page}/\w+/\w+", body)[0])
