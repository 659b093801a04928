"""Serves the demo's outlets over HTTP on 127.0.0.1.

The sources and story paths of each outlet, with its default port:

- glimmer (8901): feed /feed/ (RSS 2.0, the newest 10, links with trackers); sitemap /wp-sitemap.xml (an index);
  listing /category/celebrity/ (next: /category/celebrity/page/2/). Stories: /celebrity/SLUG/, AMP: the same + amp/.
- dispatch (8902): feed /atom.xml (Atom, the newest 12); sitemap /sitemap-index.xml (an index of /sitemaps/news.xml with
  the news extension and /sitemaps/archive.xml.gz, which also lists a gallery without text and a login wall);
  listing /celebrity (next: /celebrity?page=2). Stories: /news/SLUG-N, /live/SLUG-N, /gallery/SLUG-N.
- scoopster (8903): no feed, no sitemap; listing /showbiz/ (next: /showbiz/?page=2), which also links to a soft 404 and
  to a tag page. Stories: /showbiz/N/SLUG/.
- farandula (8904): feed /feed.json (JSON Feed, all stories, links with trackers); listing /famosos/
  (next: /famosos/pagina/2/); robots.txt asks for a Crawl-delay of 0.2 s. Spanish. Stories: /famosos/SLUG.html.
"""

import logging
import sys
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import format_datetime, parsedate_to_datetime
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Final, Self

from aggregator.demo import dispatch, farandula, glimmer, scoopster
from aggregator.demo.drafts import read_drafts
from aggregator.demo.rendering import OutletRenderer, Resource
from aggregator.errors import BadInput

log = logging.getLogger(__name__)

SITE_RENDERERS: Final[dict[str, Callable[[OutletRenderer], Iterator[Resource]]]] = {
    "glimmer": glimmer.render_site,
    "dispatch": dispatch.render_site,
    "scoopster": scoopster.render_site,
    "farandula": farandula.render_site,
}
FIRST_PORT: Final = 8901  # the port of glimmer; the others follow in the order above
IDLE_TIMEOUT_S = 30.0


@dataclass(frozen=True, slots=True)
class LoggedRequest:
    """A request in the log. path: with its query. at_s: `time.monotonic()` when it arrived."""

    outlet: str
    path: str
    status: int
    at_s: float
    method: str
    user_agent: str


class DemoOutlets:
    """A context manager that serves the outlets. Their stories are dated relative to `now`.

    now: aware; the same time gives the same bytes on the same ports. first_port: 0 chooses free ports. addresses:
    outlet → "127.0.0.1:PORT", set on entering. Entering raises BadInput if a port is in use.
    """

    def __init__(self, now: datetime | None = None, first_port: int = 0) -> None:
        self.addresses: dict[str, str] = {}
        self._now = now or datetime.now(UTC)
        self._first_port = first_port
        self._requests: list[LoggedRequest] = []
        self._servers: list[_Server] = []

    def url(self, outlet: str, path: str = "/") -> str:
        """Return the absolute URL of a path at an outlet."""
        return f"http://{self.addresses[outlet]}{path}"

    def requests(self, outlet: str | None = None) -> tuple[LoggedRequest, ...]:
        """Return the requests to one outlet, or to all, in the order in which they were answered."""
        return tuple(request for request in tuple(self._requests) if outlet in (None, request.outlet))

    def resources(self, outlet: str) -> tuple[Resource, ...]:
        """Return all resources that an outlet serves."""
        (server,) = (server for server in self._servers if server.outlet == outlet)
        return tuple(server.resources.values())

    def __enter__(self) -> Self:
        drafts = read_drafts(self._now)
        try:
            for offset, (name, render_site) in enumerate(SITE_RENDERERS.items()):
                port = self._first_port + offset if self._first_port else 0
                server = _bind_server(name, port, self._requests)
                self._servers.append(server)
                self.addresses[name] = f"127.0.0.1:{server.server_port}"
                outlet_drafts = tuple(draft for draft in drafts if draft.outlet == name)
                resources = render_site(OutletRenderer(name, self.url(name, ""), self._now, outlet_drafts))
                server.resources = {resource.path: resource for resource in resources}
                threading.Thread(target=server.serve_forever, args=(0.05,), name=name, daemon=True).start()
        except BaseException:
            self._close()
            raise
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._close()

    def _close(self) -> None:
        for server in self._servers:
            if server.resources:  # the server was started
                server.shutdown()
            server.server_close()


class _Server(ThreadingHTTPServer):
    daemon_threads = True
    block_on_close = False  # an idle connection must not delay the end
    request_queue_size = 128
    outlet: str
    resources: dict[str, Resource]
    requests: list[LoggedRequest]

    def handle_error(self, request: object, client_address: object) -> None:
        """Log the error, at debug level if the client merely disconnected."""
        level = logging.DEBUG if isinstance(sys.exception(), ConnectionError) else logging.WARNING
        log.log(level, "request to a demo outlet failed outlet=%s", self.outlet, exc_info=True)


def _bind_server(outlet: str, port: int, requests: list[LoggedRequest]) -> _Server:
    try:
        server = _Server(("127.0.0.1", port), _Handler)
    except OSError as error:
        raise BadInput(
            f"cannot listen on port {port} of 127.0.0.1 ({error.strerror}); choose another first port with --port"
        ) from error
    server.outlet, server.resources, server.requests = outlet, {}, requests
    return server


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server_version, sys_version = "nginx", ""
    timeout = IDLE_TIMEOUT_S
    wbufsize = -1  # send headers and body together; otherwise a delayed ACK holds the body back for 40 ms
    server: _Server

    def do_GET(self) -> None:
        at_s = time.monotonic()
        resource = self._find_resource()
        status = self._status(resource)
        self.server.requests.append(
            LoggedRequest(self.server.outlet, self.path, status, at_s, self.command, self.headers.get("User-Agent", ""))
        )
        body = b"<h1>404 Not Found</h1>" if resource is None else resource.body
        self.send_response(status)
        if resource is not None:
            self._send_resource_headers(resource)
        if status != HTTPStatus.NOT_MODIFIED:
            self.send_header("Content-Type", resource.content_type if resource else "text/html; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if status != HTTPStatus.NOT_MODIFIED and self.command != "HEAD":
            self.wfile.write(body)

    do_HEAD = do_GET

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing, because `DemoOutlets.requests` is the log."""

    def _find_resource(self) -> Resource | None:
        """Return the resource for the request's path and query, else for the path alone, or else None.

        This way tracking parameters are ignored.
        """
        return self.server.resources.get(self.path) or self.server.resources.get(self.path.partition("?")[0])

    def _status(self, resource: Resource | None) -> int:
        if resource is None:
            return HTTPStatus.NOT_FOUND
        client_etags = self.headers.get("If-None-Match")
        if client_etags is not None:
            is_cached = resource.etag in (tag.strip().removeprefix("W/") for tag in client_etags.split(","))
        else:
            is_cached = _is_unmodified_since(self.headers.get("If-Modified-Since", ""), resource.modified)
        if is_cached and not resource.location:
            return HTTPStatus.NOT_MODIFIED
        return resource.status

    def _send_resource_headers(self, resource: Resource) -> None:
        if resource.location:
            self.send_header("Location", resource.location)
            return
        self.send_header("ETag", resource.etag)
        self.send_header("Last-Modified", format_datetime(resource.modified.astimezone(UTC), usegmt=True))


def _is_unmodified_since(header: str, modified: datetime) -> bool:
    try:
        return parsedate_to_datetime(header) >= modified
    except ValueError, TypeError:  # ignore a date that is malformed or has no time zone
        return False
