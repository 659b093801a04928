"""Sites that are rendered by JavaScript: the diagnosis without a browser, and a crawl with a real Chromium."""

import json
import select
import shutil
import socket
import sys
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
from scrapy import Request, Spider
from scrapy.crawler import Crawler
from scrapy.http import HtmlResponse

from aggregator.cli.terminal.progress import summary_lines
from aggregator.drops import EmptyPage
from aggregator.fetch.browser.render import Render
from aggregator.fetch.browser_settings import PROGRAMS
from aggregator.fetch.failures import NoBrowser
from aggregator.model import Page
from aggregator.pipeline.extraction.script_pages import MAX_BYTES, needs_javascript
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import site_status
from aggregator.pipeline.writing.outcomes import count_dropped
from tests.support.articles import ARTICLE_PARAGRAPHS
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project
from tests.support.skipping import skip_unless_ci

HTML = {"Content-Type": "text/html; charset=utf-8"}
NO_SANDBOX = '{"chromium_sandbox": false}'
SHELL = '<html lang="en"><title>Zora Quill</title><div id="root"></div><script src="/app.js"></script></html>'
APP = """
fetch("/api" + location.pathname).then((response) => response.json()).then((html) => {
  document.getElementById("root").innerHTML = html.replace("AGENT", navigator.userAgent.split("/")[0]);
});
"""
ESCAPE_ATTEMPTS = """
const url = "http://ADDRESS/";
const add = (tag, attributes) => document.body.append(Object.assign(document.createElement(tag), attributes));
const attempts = [
  () => fetch(url),
  () => fetch("/redirect"),
  () => fetch("/private/data"),
  () => navigator.sendBeacon(url),
  () => new WebSocket("ws://ADDRESS/"),
  () => new WebTransport("https://ADDRESS/"),
  () => new Worker(URL.createObjectURL(new Blob([`fetch("${url}"); new WebSocket("ws://ADDRESS/")`]))),
  () => ["script", "img", "iframe"].forEach((tag) => add(tag, {src: url})),
  () => ["preconnect", "prefetch"].forEach((rel) => add("link", {rel, href: url})),
  () => window.open(url),
  () => {
    const urls = ["stun:ADDRESS", "turn:ADDRESS?transport=tcp"];
    window.peer = new RTCPeerConnection({iceServers: [{urls, username: "a", credential: "b"}]});
    peer.createDataChannel("a");
    return peer.setLocalDescription();
  },
];
for (const attempt of attempts) Promise.resolve().then(attempt).catch(() => {});
fetch("/tried").then(() => setTimeout(() => location.assign(url), 300));
"""


@pytest.fixture
def forbidden() -> Iterator[list[socket.socket]]:
    """A TCP and a UDP socket on one loopback port that is not allowed. Either becomes readable when it is reached."""
    with socket.create_server(("127.0.0.1", 0)) as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
        udp.bind(tcp.getsockname())
        yield [tcp, udp]


@pytest.fixture
def chromium() -> None:
    if not any(map(shutil.which, PROGRAMS)):
        skip_unless_ci("there is no Chromium on the PATH; install it (chromium)")


@pytest.mark.usefixtures("chromium")
def test_chromium_renders_a_site_and_reaches_nothing_else(
    project: Project, site: MockSite, forbidden: list[socket.socket]
) -> None:
    address = f"127.0.0.1:{forbidden[0].getsockname()[1]}"
    site.put("/robots.txt", "User-agent: *\nDisallow: /private/")
    site.put("/app.js", APP, **{"Content-Type": "text/javascript"})
    site.responses["/redirect"] = MockResponse(b"", 302, {"Location": f"http://{address}/"})
    site.put("/news/", SHELL, **HTML)
    paths = "/story/zora-quill-opens-a-bakery", "/story/zora-quill-is-refused-to-us"
    site.put("/api/news/", json.dumps("".join(f'<a href="{path}">A story</a>' for path in paths)))
    site.put(paths[0], f"{SHELL}<script>{ESCAPE_ATTEMPTS.replace('ADDRESS', address)}</script>", **HTML)
    site.put(
        f"/api{paths[0]}",
        json.dumps(f"<article><h1>Zora Quill opens a café</h1>{ARTICLE_PARAGRAPHS}<p>It was seen by AGENT."),
    )
    site.responses[paths[1]] = MockResponse(SHELL.encode(), 403, HTML)
    project.add_site("paper", listings=(site.url("/news/"),), needs_browser=True)

    result = project.crawl(READ_PROCESSES="1", PLAYWRIGHT_LAUNCH_OPTIONS=NO_SANDBOX)

    assert result.status == 0, result.out + result.err
    (story,) = project.stories().values()
    assert story.title == "Zora Quill opens a café"
    assert story.body.endswith("It was seen by CelebrityAggregator.")
    assert project.page_record(site.url(paths[0])).etag is None  # or a changed story would get a 304
    request_counts = Counter(path for path, _ in site.requests)
    assert [request_counts[path] for path in (*paths, "/app.js", "/redirect", "/tried")] == [1] * 5
    assert [request_counts[path] for path in ("/private/data", f"/api{paths[1]}")] == [0, 0]
    assert select.select(forbidden, [], [], 0)[0] == []


@pytest.mark.usefixtures("chromium")
def test_a_page_that_tries_to_navigate_before_it_has_loaded_is_rendered(project: Project, site: MockSite) -> None:
    path = "/story/zora-quill-opens-a-bakery"
    site.put("/app.js", f'{APP}location.assign("/consent");', **{"Content-Type": "text/javascript"})
    site.put(path, SHELL, **HTML)
    site.put(f"/api{path}", json.dumps(f"<article><h1>Zora Quill opens a café</h1>{ARTICLE_PARAGRAPHS}"))
    project.add_site("paper", feeds=(site.add_feed("/feed", path),), needs_browser=True)

    result = project.crawl(READ_PROCESSES="1", PLAYWRIGHT_LAUNCH_OPTIONS=NO_SANDBOX)

    assert result.stats["paper"]["failed"] == {}
    assert [story.title for story in project.stories().values()] == ["Zora Quill opens a café"]
    assert site.statuses("/consent") == []


def test_a_missing_extra_fails_the_pages_with_advice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "aggregator.fetch.browser.chromium", None)
    request = Request("https://news.example/")
    rendering = Render(Crawler(Spider)).process_response(request, HtmlResponse(request.url, body=SHELL.encode()))
    with pytest.raises(NoBrowser, match=r"celebrity-aggregator\[browser\]"):
        rendering.send(None)
    assert site_status(CrawlCounts(sources=1, failed=Counter({NoBrowser.reason: 3}))) == "scripts"


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (SHELL, True),
        (f"{SHELL}<noscript>{ARTICLE_PARAGRAPHS}</noscript><!-- {ARTICLE_PARAGRAPHS} -->", True),
        (f"<script></script><body>{ARTICLE_PARAGRAPHS}", False),
        ('<script type="application/ld+json">{}</script>', False),
        ("", False),
    ],
    ids=range(5),
)
def test_a_page_needs_javascript_if_it_has_a_script_and_no_text(body: str, expected: bool) -> None:
    assert needs_javascript(body.encode()) is expected


def test_a_site_that_needs_javascript_is_not_reported_as_blocking() -> None:
    counts = CrawlCounts(sources=1, discovered=1, fetched=1)
    count_dropped(counts, Page("https://news.example/a", SHELL.encode(), "news", datetime.now(UTC)), EmptyPage(""))
    summary = "\n".join(summary_lines({"news": counts}))
    assert "needs JavaScript to show its stories: news\n  > set `needs_browser = True`" in summary
    assert "blocks" not in summary


def test_a_large_page_is_not_parsed_to_see_whether_it_needs_javascript() -> None:
    page = b'<div id="app"></div><script src="/app.js"></script>'
    assert needs_javascript(page)
    assert not needs_javascript(page.ljust(MAX_BYTES + 1))
