"""A web server on loopback that serves the pages that a test adds to it."""

import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Self

SHUTDOWN_POLL_S = 0.01


@dataclass(frozen=True, slots=True)
class MockResponse:
    """The response for one path. has_validators: whether it has an ETag and supports 304 Not Modified."""

    body: bytes
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)
    has_validators: bool = True

    @property
    def etag(self) -> str:
        return f'"{sha256(self.body).hexdigest()[:12]}"'


class MockSite:
    """A context manager that serves `responses`, a dictionary by path (with its query).

    requests: the path and the response status of each request, in order.
    authorizations: the Authorization header of the last request for each path.
    request_headers: all headers of that request.
    stories_released: while this event is clear, requests for paths under /story/ block.
    """

    def __init__(self) -> None:
        self.responses: dict[str, MockResponse] = {}
        self.requests: list[tuple[str, int]] = []
        self.authorizations: dict[str, str | None] = {}
        self.request_headers: dict[str, dict[str, str]] = {}
        self.stories_released = threading.Event()
        self.stories_released.set()
        self.request_times_s: list[float] = []
        site = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                response = site.responses.get(self.path, MockResponse(b"not found", 404))
                is_unchanged = response.has_validators and response.etag == self.headers.get("If-None-Match")
                status = 304 if is_unchanged else response.status
                site.requests.append((self.path, status))
                site.request_times_s.append(time.monotonic())
                site.authorizations[self.path] = self.headers.get("Authorization")
                site.request_headers[self.path] = dict(self.headers)
                if self.path.startswith("/story/"):
                    site.stories_released.wait()
                self.send_response(status)
                if response.has_validators:
                    self.send_header("ETag", response.etag)
                for name, value in response.headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(b"" if is_unchanged else response.body)

            def log_message(self, format: str, *args: object) -> None:
                """Don't log to stderr."""

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{self._server.server_port}"

    def url(self, path: str) -> str:
        """Return the absolute URL of a path."""
        return f"http://{self.address}{path}"

    def put(self, path: str, text: str, has_validators: bool = True, **headers: str) -> None:
        """Serve *text* at *path* with status 200."""
        self.responses[path] = MockResponse(text.encode(), 200, headers, has_validators)

    def add_story(self, path: str, text: str = "Nova Vale left the island.") -> str:
        """Add a short story page, and return its path."""
        self.put(path, f"<title>Nova Vale</title><article><p>{text}</p></article>")
        return path

    def add_feed(self, path: str, *links: str) -> str:
        """Add an RSS feed and a story for each of its links that has no page yet. Return the feed's URL."""
        items = "".join(f"<item><title>A story</title><link>{link}</link></item>" for link in links)
        self.put(path, f'<rss version="2.0"><channel><title>Paper</title>{items}</channel></rss>')
        self._add_missing_stories(links)
        return self.url(path)

    def add_listing(self, path: str, *links: str, extra_html: str = "") -> str:
        """Add a listing page and a story for each of its links that has no page yet. Return the listing's URL."""
        anchors = "".join(f'<a href="{link}">A story</a>' for link in links)
        self.put(path, f"<html><body>{anchors}{extra_html}</body></html>")
        self._add_missing_stories(links)
        return self.url(path)

    def _add_missing_stories(self, links: Iterable[str]) -> None:
        for link in links:
            path = link.partition("#")[0].partition("?utm_")[0]
            if path.startswith("/") and path not in self.responses:
                self.add_story(path)

    def statuses(self, path: str) -> list[int]:
        """Return the status of each response for a path, in order."""
        return [status for request_path, status in self.requests if request_path == path]

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(SHUTDOWN_POLL_S,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stories_released.set()
        self._server.shutdown()
        self._server.server_close()
