"""An HTTP client for the demo's outlets, and the fixed time at which the tests run them."""

import http.client
from datetime import UTC, datetime, timedelta

from lxml import html

from aggregator.demo import dispatch, farandula, glimmer, scoopster
from aggregator.demo.drafts import Draft
from aggregator.demo.outlets import DemoOutlets
from tests.support.waiting import WAIT_LIMIT_S

NOW = datetime(2026, 11, 23, 7, 0, 30, tzinfo=UTC)
# For a crawl on the real clock, which would skip stories of a fixed date once they are a month old.
YESTERDAY_NOON = datetime.now(UTC).replace(hour=12, minute=0, second=0, microsecond=0) - timedelta(days=1)
STORY_PATHS = {
    "glimmer": glimmer.story_path,
    "dispatch": dispatch.story_path,
    "scoopster": scoopster.story_path,
    "farandula": farandula.story_path,
}


def fetch(
    outlets: DemoOutlets, outlet: str, path: str, headers: dict[str, str] | None = None, method: str = "GET"
) -> tuple[http.client.HTTPResponse, bytes]:
    """Send a request on a new connection, and return the response and its body."""
    connection = http.client.HTTPConnection(outlets.addresses[outlet], timeout=WAIT_LIMIT_S)
    try:
        connection.request(method, path, headers=headers or {})
        response = connection.getresponse()
        return response, response.read()
    finally:
        connection.close()


def fetch_text(outlets: DemoOutlets, outlet: str, path: str) -> str:
    """Fetch a page, and decode it with its outlet's encoding."""
    response, body = fetch(outlets, outlet, path)
    assert response.status == 200, path
    return body.decode("windows-1252" if outlet == "farandula" and path.endswith((".html", "/")) else "utf-8")


def fetch_story_page(outlets: DemoOutlets, draft: Draft) -> str:
    return fetch_text(outlets, draft.outlet, STORY_PATHS[draft.outlet](draft))


def xpath_strings(page: str, path: str) -> list[str]:
    """Return the strings that an XPath expression selects in a page."""
    nodes = html.document_fromstring(page).xpath(path)
    assert isinstance(nodes, list)
    return [str(node) for node in nodes]


def get_visible_text(page: str) -> str:
    """Return the text outside scripts and styles, with whitespace collapsed."""
    return " ".join(" ".join(xpath_strings(page, "//body//text()[not(parent::script or parent::style)]")).split())
