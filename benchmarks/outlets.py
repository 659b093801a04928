"""Serves labelled pages as outlets on loopback, in a separate process: `python -m benchmarks.outlets`.

Reads one JSON object {site: {path: file}} from standard input and prints {site: "127.0.0.1:PORT"}. Serves until
standard input is closed, then prints the requests as JSON lines [seconds, site, path, status].
"""

import argparse
import asyncio
import json
import subprocess
import sys
import time
from collections.abc import Mapping
from hashlib import sha256
from html import escape
from pathlib import Path
from types import TracebackType
from typing import Self

FEED_PREFIX = "/feed-"
ENTRIES_PER_FEED = 500  # the most that spiders read


class OutletServer:
    """A context manager that runs the server process. `requests` is filled on exit."""

    def __init__(self, sites: Mapping[str, Mapping[str, str]]) -> None:
        self._sites = sites
        self.addresses: dict[str, str] = {}
        self.requests: list[tuple[float, str, str, int]] = []

    def __enter__(self) -> Self:
        self._process = subprocess.Popen(
            [sys.executable, "-m", "benchmarks.outlets"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        assert self._process.stdin
        assert self._process.stdout
        self._process.stdin.write(json.dumps(self._sites) + "\n")
        self._process.stdin.flush()
        self.addresses = json.loads(self._process.stdout.readline())
        return self

    def feeds(self, site: str) -> list[str]:
        """Return the URLs of an outlet's feeds."""
        return [
            f"http://{self.addresses[site]}{FEED_PREFIX}{start}"
            for start in range(0, len(self._sites[site]), ENTRIES_PER_FEED)
        ]

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        output, _ = self._process.communicate()
        self.requests = [tuple(json.loads(line)) for line in output.splitlines()]


class Outlet:
    """One outlet's pages and feeds. The feeds have no dates, so that dates must be extracted from the pages."""

    def __init__(self, name: str, pages: Mapping[str, str], log: list[tuple[float, str, str, int]]) -> None:
        self.name = name
        self.log = log
        self.bodies = {path: Path(file).read_bytes() for path, file in pages.items()}

    async def serve(self) -> str:
        server = await asyncio.start_server(self._handle_connection, "127.0.0.1", 0, limit=1 << 16)
        host, port = server.sockets[0].getsockname()[:2]
        items = [
            f"<item><link>http://{host}:{port}{escape(path)}</link><title>{number}</title></item>"
            for number, path in enumerate(self.bodies)
        ]
        for start in range(0, len(items), ENTRIES_PER_FEED):
            entries = "".join(items[start : start + ENTRIES_PER_FEED])
            feed = f'<rss version="2.0"><channel><title>{self.name}</title>{entries}</channel></rss>'
            self.bodies[f"{FEED_PREFIX}{start}"] = feed.encode()
        self.etags = {path: f'"{sha256(body).hexdigest()[:16]}"' for path, body in self.bodies.items()}
        return f"{host}:{port}"

    async def _handle_connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while head := await reader.readuntil(b"\r\n\r\n"):
                writer.write(self._respond(head.decode("latin-1")))
                await writer.drain()
        except asyncio.IncompleteReadError, ConnectionError:
            writer.close()

    def _respond(self, head: str) -> bytes:
        path = head.split(" ", 2)[1]
        body = self.bodies.get(path)
        if body is None:
            status = 404
        elif self.etags[path] in head:
            status = 304
        else:
            status = 200
        self.log.append((time.time(), self.name, path, status))
        payload = (body or b"") if status == 200 else b""
        content_type = "application/rss+xml" if path.startswith(FEED_PREFIX) else "text/html"
        etag = self.etags.get(path, "")
        return (
            f"HTTP/1.1 {status} X\r\nContent-Type: {content_type}\r\nETag: {etag}\r\n"
            f"Content-Length: {len(payload)}\r\n\r\n"
        ).encode() + payload


async def _serve() -> None:
    log: list[tuple[float, str, str, int]] = []
    sites = [Outlet(name, pages, log) for name, pages in json.loads(sys.stdin.readline()).items()]
    print(json.dumps({site.name: await site.serve() for site in sites}), flush=True)
    await asyncio.to_thread(sys.stdin.read)
    for request in log:
        print(json.dumps(request))


if __name__ == "__main__":
    argparse.ArgumentParser(description=__doc__).parse_args()
    asyncio.run(_serve())
