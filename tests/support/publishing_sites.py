"""Mock sites on loopback that publish stories as the test's clock advances, and log every request."""

import random
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import blake2b
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import TracebackType
from typing import Self

ROBOTS = b"User-agent: *\nAllow: /\n"


@dataclass(frozen=True, slots=True)
class LoggedRequest:
    """A request. The times are from `time.monotonic()`; the user agent identifies the crawling process."""

    path: str
    started_s: float
    finished_s: float
    agent: str


@dataclass(frozen=True, slots=True)
class ScheduledStory:
    """A story that a site serves from its publication time on."""

    path: str
    published: datetime


class PublishingSite:
    """A site with a feed. stories: all past and future stories, in order. requests: the access log."""

    def __init__(self, name: str, stories: list[ScheduledStory], now: Callable[[], datetime]) -> None:
        self.name = name
        self.stories = stories
        self.requests: list[LoggedRequest] = []
        self._now = now
        site = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                started_s = time.monotonic()
                status, body = site.respond(self.path)
                self.send_response(status)
                self.send_header("Content-Type", "text/html" if self.path.startswith("/story") else "text/xml")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                site.requests.append(
                    LoggedRequest(self.path, started_s, time.monotonic(), self.headers.get("User-Agent", ""))
                )
                self.wfile.write(body)

            def log_message(self, format: str, *args: object) -> None:
                """Don't log to stderr."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{self.server.server_port}"

    def respond(self, path: str) -> tuple[int, bytes]:
        """Return the status and the body for a path at the current time."""
        if path == "/robots.txt":
            return 200, ROBOTS
        published = [story for story in self.stories if story.published <= self._now()]
        if path == "/feed":
            return 200, _render_feed(f"http://{self.address}", published)
        return (200, _render_page(self.name, path)) if any(story.path == path for story in published) else (404, b"")

    def urls(self) -> set[str]:
        """Return the URLs of all stories, including future ones."""
        return {f"http://{self.address}{story.path}" for story in self.stories}

    def requests_by_process(self) -> Mapping[str, list[LoggedRequest]]:
        """Return the requests grouped by user agent."""
        requests: dict[str, list[LoggedRequest]] = defaultdict(list)
        for request in sorted(self.requests, key=lambda request: request.started_s):
            requests[request.agent].append(request)
        return requests


class PublishingSites:
    """A context manager that serves several sites. now: the test's clock."""

    def __init__(
        self, sites: int, days: int, stories_per_day: float, start: datetime, now: Callable[[], datetime]
    ) -> None:
        rng = random.Random(7)
        self.sites = [
            PublishingSite(f"site{number}", _schedule_stories(rng, days, stories_per_day, start), now)
            for number in range(sites)
        ]

    def __enter__(self) -> Self:
        for site in self.sites:
            threading.Thread(target=site.server.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        for site in self.sites:
            site.server.shutdown()
            site.server.server_close()


def _schedule_stories(rng: random.Random, days: int, stories_per_day: float, start: datetime) -> list[ScheduledStory]:
    """Schedule one story at the start, then about *stories_per_day* each day between 06:00 and midnight."""
    times = [start]
    for day in range(days):
        midnight = start.replace(hour=0) + timedelta(days=day)
        hours = (6 + 18 * rng.random() for _ in range(max(1, round(rng.gauss(stories_per_day, 1)))))
        times += sorted(published for hour in hours if (published := midnight + timedelta(hours=hour)) > start)
    return [ScheduledStory(f"/story/{number}-of-the-town", published) for number, published in enumerate(times)]


def _render_feed(base: str, stories: list[ScheduledStory]) -> bytes:
    items = "".join(
        f"<item><title>A story</title><link>{base}{story.path}</link>"
        f"<pubDate>{story.published:%a, %d %b %Y %H:%M:%S} GMT</pubDate></item>"
        for story in reversed(stories)
    )
    return f'<rss version="2.0"><channel><title>Town</title>{items}</channel></rss>'.encode()


def _render_page(site: str, path: str) -> bytes:
    words = " ".join(blake2b(f"{site}{path}{n}".encode(), digest_size=4).hexdigest() for n in range(60))
    return f"<html><head><title>A story</title></head><body><p>{words}</p></body></html>".encode()
