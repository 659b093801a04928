"""A plain HTTP client for the hostile server, built on the standard library."""

import http.client
import socket

from tests.support.exchange import STORY_HTML
from tests.support.hostile_server import HostileServer
from tests.support.waiting import WAIT_LIMIT_S

STORY_BYTES = STORY_HTML.encode()


def fetch(
    server: HostileServer,
    path: str,
    headers: dict[str, str] | None = None,
    timeout_s: float = WAIT_LIMIT_S,
    method: str = "GET",
) -> tuple[http.client.HTTPResponse, bytes]:
    """Send one request on a new connection, and return the response and its body."""
    connection = http.client.HTTPConnection(server.address, timeout=timeout_s)
    try:
        connection.request(method, path, headers=headers or {})
        response = connection.getresponse()
        return response, response.read()
    finally:
        connection.close()


def fetch_raw(server: HostileServer, path: str) -> bytes:
    """Return all bytes that the server sends until it closes the connection."""
    host, port = server.address.split(":")
    with socket.create_connection((host, int(port)), timeout=WAIT_LIMIT_S) as connection:
        connection.sendall(f"GET {path} HTTP/1.1\r\nHost: {server.address}\r\n\r\n".encode())
        return b"".join(iter(lambda: connection.recv(65536), b""))


def fetch_status(server: HostileServer, path: str) -> int:
    return fetch(server, path)[0].status
