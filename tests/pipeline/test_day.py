"""A day of forty sites, as they really are: every story that was offered is there once."""

import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from aggregator.model import Story
from tests.pipeline.house import Ended, House

SITES, SHOWN, MOVED_ON = 40, 10, 6  # stories of a feed, and how many of them are new at the second look
DELAY_S = 0.02
BODY = (
    "The {word} of the harbour was counted at noon by its keeper, who had to begin again after a gull had sat on it. "
)
MAP = '<?xml version="1.0"?><urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{}</urlset>'


@dataclass
class Outlet:
    """A site on loopback. offered: paths of its stories, oldest first. asked: (seconds, path, status), in order.

    kind: "plain", "refuses" programs, "cookie" is wanted by its stories, has "no feed", is a "big" sitemap, or has
    "moved" to the address of `heir`.
    """

    kind: str = "plain"
    heir: str = ""
    offered: list[str] = field(default_factory=list)
    asked: list[tuple[float, str, int]] = field(default_factory=list)

    def __post_init__(self) -> None:
        outlet = self

        class Visit(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, headers, text = outlet.answer(self.path, self.headers.get("Cookie", ""))
                outlet.asked.append((time.monotonic(), self.path, status))
                self.send_response(status)
                for name, value in headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(text.encode())

            def log_message(self, format: str, *args: object) -> None:
                """Nothing: `asked` is the log."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Visit)
        self.address = f"127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    def write(self, count: int) -> None:
        """Publish stories."""
        first = len(self.offered)
        self.offered += [f"/news/{first + n}-a-story-of-the-harbour" for n in range(count)]

    def answer(self, path: str, cookie: str) -> tuple[int, dict[str, str], str]:
        """Status, headers and text."""
        if path == "/robots.txt":
            return 200, {}, f"User-agent: *\nDisallow: /private/\nSitemap: http://{self.address}/map.xml\n"
        if self.kind == "moved":
            return 301, {"Location": f"http://{self.heir}{path}"}, ""
        if path == "/feed" and self.kind != "no feed":
            return 200, {"Content-Type": "application/rss+xml"}, self._feed()
        if path == "/map.xml":
            return 200, {"Content-Type": "application/xml"}, self._map()
        if path == "/" and self.kind == "no feed":
            return (
                200,
                {},
                "".join(f'<p><a href="{link}">A story of the harbour today</a></p>' for link in self.offered),
            )
        if path not in self.offered:
            return 404, {}, "not found"
        if self.kind == "refuses":
            return 403, {}, "no programs"
        if self.kind == "cookie" and "seen" not in SimpleCookie(cookie):
            return 302, {"Location": path, "Set-Cookie": "seen=1; Path=/"}, ""
        return 200, {}, self._page(path)

    def _feed(self) -> str:
        now = format_datetime(datetime.now(UTC))
        items = "".join(
            f"<item><title>Story {link} of {self.address}</title><link>http://{self.address}{link}</link>"
            f"<description>What {link} says.</description><pubDate>{now}</pubDate></item>"
            for link in (*self.offered[: -SHOWN - 1 : -1], "/private/diary-of-the-editor")
        )
        return f'<rss version="2.0"><channel><title>Harbour</title>{items}</channel></rss>'

    def _map(self) -> str:
        now, old = datetime.now(UTC), datetime.now(UTC) - timedelta(days=900)
        links = [(link, now) for link in reversed(self.offered)]
        if self.kind == "big":
            links += [(f"/news/{n}-an-old-story-of-the-harbour", old) for n in range(10_000, 60_000 - len(links))]
        return MAP.format(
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
class Day:
    """What two looks at all sites came to."""

    outlets: dict[str, Outlet]
    looks: tuple[Ended, Ended]
    stories: dict[str, Story]

    def paths(self, site: str) -> list[str]:
        """Of the stories that are stored, in order."""
        return sorted(f"/{url.split('/', 3)[3]}" for url, story in self.stories.items() if story.site == site)


@pytest.fixture(scope="module")
def day(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Day]:
    kinds = ["refuses"] * 3 + ["cookie", "no feed", "big"]
    outlets = {f"site{n}": Outlet(kind) for n, kind in enumerate(kinds + ["plain"] * (SITES - len(kinds) - 1))}
    heir = Outlet()
    outlets["moved"] = Outlet("moved", heir.address)
    house = House(tmp_path_factory.mktemp("day"), *(one.address for one in (*outlets.values(), heir)))
    for name, outlet in outlets.items():
        source = {"no feed": "home", "big": "sitemaps"}.get(outlet.kind, "feeds")
        path = {"home": "/", "sitemaps": "/map.xml", "feeds": "/feed"}[source]
        url = f"http://{outlet.address}{path}"
        house.site(name, **{source: url if source == "home" else (url,)})
    looks = []
    for count in (SHOWN, MOVED_ON):
        for outlet in (*outlets.values(), heir):
            if outlet.kind != "moved":
                outlet.write(count)
        looks.append(house.crawl(DOWNLOAD_DELAY=str(DELAY_S), CONCURRENT_REQUESTS_PER_DOMAIN="1"))
    yield Day(outlets | {"heir": heir}, (looks[0], looks[1]), house.stories())
    for outlet in (*outlets.values(), heir):
        outlet.server.shutdown()
        outlet.server.server_close()


def test_every_story_that_was_offered_is_there_once(day: Day) -> None:
    for name, outlet in day.outlets.items():
        if name != "heir":
            offered = day.outlets["heir"].offered if outlet.kind == "moved" else outlet.offered
            assert day.paths(name) == sorted(offered), (name, outlet.kind, day.looks[1].account[name])


def test_a_site_that_refuses_gives_headlines_and_is_asked_for_each_page_once(day: Day) -> None:
    for name, outlet in day.outlets.items():
        kinds = {story.kind for story in day.stories.values() if story.site == name}
        if name != "heir":
            assert kinds == ({"headline"} if outlet.kind == "refuses" else {"story"})
        if outlet.kind == "refuses":
            refused = [path for _, path, status in outlet.asked if status == 403]
            assert len(refused) == len(set(refused)) < len(outlet.offered)


def test_no_request_broke_robots_txt_or_the_delay(day: Day) -> None:
    for outlet in day.outlets.values():
        assert not [path for _, path, _ in outlet.asked if path.startswith("/private/")]
        times = [at for at, path, _ in outlet.asked if path.startswith("/news/")]
        assert len(times) < 2 or (times[-1] - times[0]) / (len(times) - 1) >= DELAY_S / 2
