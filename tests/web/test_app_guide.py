"""The guide "Build an app on it" in docs/api.md works as it is written, in a browser on another site."""

import json
import re
from base64 import b64decode
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from playwright.sync_api import Browser, Error, Page, expect

from aggregator.index import Index
from aggregator.watch.store import signing_keys
from aggregator.web.requests import api_keys
from tests.support.browser import open_page
from tests.support.denied_rumour import DENIAL_STORY, RUMOUR_STORY
from tests.support.file_server import FileServer
from tests.support.forked import ROOT
from tests.support.web import NOW, add_event, make_app, make_client, run_web_server

SECTION = (ROOT / "docs/api.md").read_text(encoding="utf-8").split("\n## ")[1]
GUIDE = SECTION.replace("odessa-quill", "odalys-merrowick").replace("Odessa Quill", "Odalys").replace("odes", "odal")
BROWSER_CODE = [block for block in re.findall(r"```ts\n(.*?)```", GUIDE, re.DOTALL) if "import " not in block]
CLIENT = """
const api = {
  async GET(path, { params = {} } = {}) {
    const filled = path.replace(/{(\\w+)}/g, (_, name) => params.path[name]);
    const response = await fetch(`${server}${filled}?${new URLSearchParams(params.query)}`);
    return { data: response.ok ? await response.json() : undefined };
  },
};
"""  # stands in for openapi-fetch
PIXEL = b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")


@pytest.fixture
def site(index: Index) -> Iterator[FileServer]:
    """Serve an empty page for the app, and the picture of a denied rumour that the index has."""
    with FileServer() as server:
        server.files = {"/": b"<!doctype html><title>Fans</title>", "/a.png": PIXEL}
        stories = (replace(story, image=f"http://{server.address}/a.png") for story in (RUMOUR_STORY, DENIAL_STORY))
        add_event(index, *stories)
        thread = Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


def run_guide(page: Page, site: FileServer, server_url: str) -> Any:
    """Run the guide's code in the app's page, and return the answers that it got."""
    page.goto(f"http://{site.address}/")
    code = "".join(BROWSER_CODE)
    return page.evaluate(
        f"async (server) => {{ {CLIENT} {code} return {{ typed, found, profile, news }} }}", server_url
    )


def test_an_app_on_a_listed_site_shows_the_front_page_with_caveats_and_pictures(
    chromium: Browser, index: Index, site: FileServer, tmp_path: Path
) -> None:
    pictures = {"archive_dir": tmp_path / "archive", "allowed_private_hosts": (site.address,), "download_delay": 0.0}
    with (
        run_web_server(index, web_origins=(f"http://{site.address}",), **pictures) as server_url,
        open_page(chromium) as page,
    ):
        answers = run_guide(page, site, server_url)
        card = page.locator("article")
        expect(card.get_by_role("link")).to_have_text(RUMOUR_STORY.title)
        expect(card).to_contain_text("It is not, says her agent. <script>")
        expect(card.locator("img")).to_have_js_property("naturalWidth", 1)
    assert answers["typed"]["suggestions"][0]["value"] == answers["profile"]["id"]
    assert answers["profile"]["notice"]
    assert answers["found"]["stories"]
    assert answers["news"]["latest"]


def test_an_app_on_another_site_reads_nothing(chromium: Browser, index: Index, site: FileServer) -> None:
    with (
        run_web_server(index, web_origins=("https://fans.example",)) as server_url,
        chromium.new_context() as context,
        pytest.raises(Error, match="Failed to fetch"),
    ):
        run_guide(context.new_page(), site, server_url)


def test_the_request_for_a_webhook_returns_the_key_that_signs_its_messages(index: Index) -> None:
    ((scope, path, body),) = re.findall(r"--may (\w+).*?:8900(\S+).*?--json '(.*?)'", GUIDE, re.DOTALL)
    key = api_keys.add(index, "app", [scope], NOW.now.date())
    watch = json.loads(body)
    response = make_client(make_app(index)).post(path, json=watch, headers={"Authorization": f"Bearer {key}"})
    assert response.status_code == 201
    assert response.json()["secret"] == signing_keys(index, watch["name"])(watch["to"][0])
