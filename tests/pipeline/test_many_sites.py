"""Two crawls of forty sites with realistic quirks. Every published story is stored exactly once."""

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from aggregator.model import Story
from tests.support.project import CommandResult, Project

SITES = 40
FEED_LENGTH = 10
NEW_STORIES = 6  # published by each site between the two crawls
DELAY_S = 0.02
BODY = (
    "The {word} of the harbour was counted at noon by its keeper, who had to begin again after a gull had sat on it. "
)
SITEMAP = '<?xml version="1.0"?><urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{}</urlset>'


@dataclass
class Outlet:
    """A site on loopback.

    kind: "plain", "blocking" (stories return 403), "cookie" (stories need a cookie), "no feed", "big" (a sitemap of
    50,000 URLs), or "moved" (redirects to `new_address`).
    story_paths: oldest first. requests: the time, path and status of each request, in order.
    """

    kind: str = "plain"
    new_address: str = ""
    story_paths: list[str] = field(default_factory=list)
    requests: list[tuple[float, str, int]] = field(default_factory=list)

    def __post_init__(self) -> None:
        outlet = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, headers, text = outlet.respond(self.path, self.headers.get("Cookie", ""))
                outlet.requests.append((time.monotonic(), self.path, status))
                self.send_response(status)
                for name, value in headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(text.encode())

            def log_message(self, format: str, *args: object) -> None:
                """Don't log to stderr."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()

    def publish(self, count: int) -> None:
        first = len(self.story_paths)
        self.story_paths += [f"/news/{first + n}-a-story-of-the-harbour" for n in range(count)]

    def respond(self, path: str, cookie: str) -> tuple[int, dict[str, str], str]:
        """Return the status, the headers and the body."""
        if path == "/robots.txt":
            return 200, {}, f"User-agent: *\nDisallow: /private/\nSitemap: http://{self.address}/map.xml\n"
        if self.kind == "moved":
            return 301, {"Location": f"http://{self.new_address}{path}"}, ""
        if path == "/feed" and self.kind != "no feed":
            return 200, {"Content-Type": "application/rss+xml"}, self._feed()
        if path == "/map.xml":
            return 200, {"Content-Type": "application/xml"}, self._sitemap()
        if path == "/" and self.kind == "no feed":
            return (
                200,
                {},
                "".join(f'<p><a href="{link}">A story of the harbour today</a></p>' for link in self.story_paths),
            )
        if path not in self.story_paths:
            return 404, {}, "not found"
        if self.kind == "blocking":
            return 403, {}, "no programs"
        if self.kind == "cookie" and "seen" not in SimpleCookie(cookie):
            return 302, {"Location": path, "Set-Cookie": "seen=1; Path=/"}, ""
        return 200, {}, self._page(path)

    def _feed(self) -> str:
        now = format_datetime(datetime.now(UTC))
        items = "".join(
            f"<item><title>Story {link} of {self.address}</title><link>http://{self.address}{link}</link>"
            f"<description>What {link} says.</description><pubDate>{now}</pubDate></item>"
            for link in (*self.story_paths[: -FEED_LENGTH - 1 : -1], "/private/diary-of-the-editor")
        )
        return f'<rss version="2.0"><channel><title>Harbour</title>{items}</channel></rss>'

    def _sitemap(self) -> str:
        now, old = datetime.now(UTC), datetime.now(UTC) - timedelta(days=900)
        links = [(link, now) for link in reversed(self.story_paths)]
        if self.kind == "big":
            links += [(f"/news/{n}-an-old-story-of-the-harbour", old) for n in range(10_000, 60_000 - len(links))]
        return SITEMAP.format(
            "".join(
                f"<url><loc>http://{self.address}{link}</loc><lastmod>{at:%Y-%m-%d}</lastmod></url>"
                for link, at in links
            )
        )

    def _page(self, path: str) -> str:
        text = "".join(
            f"<p>{BODY.format(word=f'{path[6:8]}{word} {self.address}')}</p>" for word in ["boat", "lamp", "rope"]
        )
        return f"<html><head><title>Story {path} of {self.address}</title></head><article>{text}</article></html>"


@dataclass(frozen=True, slots=True)
class FinishedCrawls:
    """The sites, the results of both crawls, and the stored stories."""

    outlets: dict[str, Outlet]
    results: tuple[CommandResult, CommandResult]
    stories: dict[str, Story]

    def paths(self, site: str) -> list[str]:
        """Return the sorted paths of a site's stored stories."""
        return sorted(f"/{url.split('/', 3)[3]}" for url, story in self.stories.items() if story.site == site)


@pytest.fixture(scope="module")
def crawls(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FinishedCrawls]:
    kinds = ["blocking"] * 3 + ["cookie", "no feed", "big"]
    outlets = {f"site{n}": Outlet(kind) for n, kind in enumerate(kinds + ["plain"] * (SITES - len(kinds) - 1))}
    new_host = Outlet()
    outlets["moved"] = Outlet("moved", new_host.address)
    project = Project(tmp_path_factory.mktemp("day"), *(outlet.address for outlet in (*outlets.values(), new_host)))
    for name, outlet in outlets.items():
        source = {"no feed": "home", "big": "sitemaps"}.get(outlet.kind, "feeds")
        path = {"home": "/", "sitemaps": "/map.xml", "feeds": "/feed"}[source]
        url = f"http://{outlet.address}{path}"
        project.add_site(name, **{source: url if source == "home" else (url,)})
    results = []
    for count in (FEED_LENGTH, NEW_STORIES):
        for outlet in (*outlets.values(), new_host):
            if outlet.kind != "moved":
                outlet.publish(count)
        results.append(project.crawl(DOWNLOAD_DELAY=str(DELAY_S), CONCURRENT_REQUESTS_PER_DOMAIN="1"))
    yield FinishedCrawls(outlets | {"new host": new_host}, (results[0], results[1]), project.stories())
    with ThreadPoolExecutor(SITES) as pool:  # each shutdown waits for its server's next poll
        list(pool.map(Outlet.close, (*outlets.values(), new_host)))


def test_every_published_story_is_stored_once(crawls: FinishedCrawls) -> None:
    for name, outlet in crawls.outlets.items():
        if name != "new host":
            story_paths = crawls.outlets["new host"].story_paths if outlet.kind == "moved" else outlet.story_paths
            assert crawls.paths(name) == sorted(story_paths), (name, outlet.kind, crawls.results[1].stats[name])


def test_a_blocking_site_gives_headline_stories_and_no_page_is_requested_twice(crawls: FinishedCrawls) -> None:
    for name, outlet in crawls.outlets.items():
        kinds = {story.kind for story in crawls.stories.values() if story.site == name}
        if name != "new host":
            assert kinds == ({"headline"} if outlet.kind == "blocking" else {"story"})
        if outlet.kind == "blocking":
            blocked_paths = [path for _, path, status in outlet.requests if status == 403]
            assert len(blocked_paths) == len(set(blocked_paths))
            assert len(blocked_paths) < len(outlet.story_paths)


def test_robots_txt_and_the_download_delay_are_obeyed(crawls: FinishedCrawls) -> None:
    for outlet in crawls.outlets.values():
        assert not [path for _, path, _ in outlet.requests if path.startswith("/private/")]
        times = [at for at, path, _ in outlet.requests if path.startswith("/news/")]
        assert len(times) < 2 or (times[-1] - times[0]) / (len(times) - 1) >= DELAY_S / 2
