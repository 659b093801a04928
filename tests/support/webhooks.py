"""An HTTP server on loopback that records the webhooks it receives."""

import json
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest


@dataclass
class WebhookReceiver:
    """Records the headers and body of each request. Responds with `statuses` in turn, and repeats the last."""

    port: int
    statuses: list[int] = field(default_factory=lambda: [204])
    requests: list[tuple[dict[str, str], bytes]] = field(default_factory=list)
    on_request: Callable[[], None] = lambda: None
    targets: list[str] = field(default_factory=list)  # the method and the path of each request

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}/hook?key=secret"

    @property
    def host(self) -> str:
        """The host and port, as ALLOWED_PRIVATE_HOSTS lists them."""
        return f"127.0.0.1:{self.port}"

    @property
    def bodies(self) -> list[Any]:
        """The decoded JSON body of each request."""
        return [json.loads(body) for _, body in self.requests]

    def handle(self, headers: dict[str, str], body: bytes) -> int:
        """Record a request and return the status of the response."""
        self.requests.append((headers, body))
        self.on_request()
        return self.statuses.pop(0) if len(self.statuses) > 1 else self.statuses[0]


@contextmanager
def run_webhook_server(tls: ssl.SSLContext | None = None) -> Iterator[WebhookReceiver]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            receiver.targets.append(f"{self.command} {self.path}")
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status = receiver.handle({name.lower(): value for name, value in self.headers.items()}, body)
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.send_header("Content-Length", "0")
            self.end_headers()

        def do_GET(self) -> None:
            self.do_POST()

        def log_message(self, format: str, *arguments: Any) -> None:
            """Don't log requests."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    receiver = WebhookReceiver(server.server_address[1])
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
    thread.start()
    try:
        yield receiver
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


@pytest.fixture
def hook() -> Iterator[WebhookReceiver]:
    with run_webhook_server() as receiver:
        yield receiver
