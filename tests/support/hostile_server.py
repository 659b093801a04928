"""A loopback server that misbehaves as broken and hostile sites do."""

import asyncio
import socket
import threading
import time
from collections.abc import Coroutine, Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Literal, Self
from urllib.parse import parse_qsl, urlsplit

from tests.support.certificates import make_tls_context
from tests.support.exchange import Exchange
from tests.support.hostile_routes import ROUTES

RobotsMode = Literal["allow", "forbid", "delay", "missing", "error", "hang", "huge", "html"]
ROBOTS_BODIES: dict[str, str] = {
    "allow": "User-agent: *\nAllow: /\n",
    "forbid": "User-agent: *\nDisallow: /\n",
    "huge": "User-agent: *\n" + "Disallow: /never/\n" * 200_000 + "Allow: /\n",  # 3.6 MB
    "html": "<!DOCTYPE html><html><body>Welcome!</body></html>",
}

MAX_HEADER_BYTES = 4 * 1024 * 1024  # a client that stores all cookies from /headers/cookies sends back 120 KB


@dataclass(frozen=True, slots=True)
class RecordedRequest:
    """A request that the server received. at_s: `time.monotonic()`. headers: lower-case names."""

    at_s: float
    method: str
    path: str
    query: str
    headers: Mapping[str, str]


class HostileServer:
    """Serve every path of `hostile_routes.ROUTES` from a thread. Use it as a context manager.

    robots: what robots.txt does; it may be changed at any time. crawl_delay: of robots "delay", in seconds.
    tls: serve HTTPS with a self-signed certificate.
    max_concurrent: the highest number of concurrent requests so far, not counting robots.txt.
    """

    def __init__(self, robots: RobotsMode = "missing", crawl_delay: float = 1.0, tls: bool = False) -> None:
        self.robots: RobotsMode = robots
        self.crawl_delay = crawl_delay
        self.max_concurrent = 0
        self.address = ""
        self._tls = make_tls_context()[0] if tls else None
        self._requests: list[RecordedRequest] = []
        self._open_requests = 0
        self._stop = asyncio.Event()
        self._thread = threading.Thread(target=self._run, name="hostile server", daemon=True)

    def url(self, path: str) -> str:
        """Return the absolute URL of a path."""
        return f"{'https' if self._tls else 'http'}://{self.address}{path}"

    def requests(self, path: str | None = None) -> tuple[RecordedRequest, ...]:
        """Return the requests to a path (without its query), or all requests, in order of arrival."""
        return tuple(request for request in tuple(self._requests) if path is None or request.path == path)

    def hits(self, path: str) -> int:
        """Return the number of requests to a path (without its query)."""
        return len(self.requests(path))

    def __enter__(self) -> Self:
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self._listener.getsockname()[1]}"
        self._loop = asyncio.new_event_loop()
        self._thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._loop.call_soon_threadsafe(self._stop.set)
        self._thread.join(10)

    def _run(self) -> None:
        asyncio.set_event_loop(self._loop)
        try:
            self._loop.run_until_complete(self._serve())
        finally:
            self._loop.close()

    async def _serve(self) -> None:
        tasks: set[asyncio.Task[None]] = set()

        def on_connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            task = self._loop.create_task(self._handle_connection(reader, writer))
            tasks.add(task)
            task.add_done_callback(tasks.discard)

        server = await asyncio.start_server(on_connect, sock=self._listener, limit=MAX_HEADER_BYTES, ssl=self._tls)
        await self._stop.wait()
        server.close()
        for task in tuple(tasks):
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _handle_connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        # The client is expected to disconnect in the middle of an endless response, and may send an invalid request.
        with (
            suppress(ConnectionError, asyncio.IncompleteReadError, asyncio.LimitOverrunError, ValueError),
            closing(writer),
        ):
            exchange = await self._read_request(reader, writer)
            with self._count_as_open(exchange):
                await self._run_until_disconnect(reader, self._loop.create_task(self._respond(exchange)))

    async def _read_request(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> Exchange:
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1")
        first, *lines = head.rstrip().split("\r\n")
        method, target, _ = first.split(" ", 2)
        headers = {name.strip().lower(): value.strip() for name, _, value in (line.partition(":") for line in lines)}
        parts = urlsplit(target)
        self._requests.append(RecordedRequest(time.monotonic(), method, parts.path, parts.query, headers))
        query = dict(parse_qsl(parts.query))
        number = self.hits(parts.path)
        return Exchange(method, parts.path, query, headers, number, self.url(""), writer)

    @contextmanager
    def _count_as_open(self, exchange: Exchange) -> Iterator[None]:
        is_counted = exchange.path != "/robots.txt"
        self._open_requests += is_counted
        self.max_concurrent = max(self.max_concurrent, self._open_requests)
        try:
            yield
        finally:
            self._open_requests -= is_counted

    def _respond(self, exchange: Exchange) -> Coroutine[Any, Any, None]:
        path = exchange.path
        if path == "/robots.txt":
            return self._serve_robots_txt(exchange)
        while path:
            if path in ROUTES:
                return ROUTES[path](exchange)
            path = path.rpartition("/")[0]
        return exchange.page("<h1>Not Found</h1>", 404)

    async def _run_until_disconnect(self, reader: asyncio.StreamReader, response: asyncio.Task[None]) -> None:
        """Await the response, and cancel it when the client disconnects, so that it no longer counts as open."""
        disconnect = self._loop.create_task(reader.read(1))
        disconnect.add_done_callback(lambda _: response.cancel())
        try:
            with suppress(asyncio.CancelledError):
                await response
        finally:
            disconnect.cancel()
            response.cancel()

    async def _serve_robots_txt(self, exchange: Exchange) -> None:
        if self.robots == "hang":
            await exchange.hang()
        elif self.robots == "delay":
            body = f"User-agent: *\nCrawl-delay: {self.crawl_delay:g}\nAllow: /\n"
            await exchange.page(body, content_type="text/plain")
        elif self.robots in ("missing", "error"):
            await exchange.page("<h1>No</h1>", 404 if self.robots == "missing" else 500)
        else:
            is_html = self.robots == "html"
            await exchange.page(ROBOTS_BODIES[self.robots], content_type="text/html" if is_html else "text/plain")
