"""The hostile server that other tests crawl."""

import http.client
import socket
import ssl
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer, RobotsMode
from tests.support.http_client import STORY_BYTES, fetch, fetch_status
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture
def server() -> Iterator[HostileServer]:
    with HostileServer() as server:
        yield server


def test_a_route_also_serves_the_paths_below_it(server: HostileServer) -> None:
    response, body = fetch(server, "/story/17")
    assert response.status == 200
    assert body == STORY_BYTES


def test_an_unknown_path_is_not_found(server: HostileServer) -> None:
    assert fetch_status(server, "/nowhere/at/all") == 404
    assert fetch_status(server, "/") == 404


def test_a_head_request_gets_no_body(server: HostileServer) -> None:
    response, body = fetch(server, "/story", method="HEAD")
    assert response.headers["Content-Length"] == str(len(STORY_BYTES))
    assert body == b""
    assert fetch(server, "/huge", method="HEAD")[1] == b""


def test_requests_are_recorded_with_time_and_headers(server: HostileServer) -> None:
    before_s = time.monotonic()
    fetch(server, "/story/1?a=b", {"User-Agent": "Tester"})
    fetch(server, "/story/2")
    (request,) = server.requests("/story/1")
    assert request.method == "GET"
    assert request.query == "a=b"
    assert request.headers["user-agent"] == "Tester"
    assert before_s <= request.at_s <= time.monotonic()
    assert [request.path for request in server.requests()] == ["/story/1", "/story/2"]
    assert server.hits("/story/3") == 0


def test_routes_are_absolute_paths_from_six_modules() -> None:
    assert all(path.startswith("/") and not path.endswith("/") for path in ROUTES)
    modules = {handler.__module__ for handler in ROUTES.values()}
    assert len(modules) == 6


@pytest.mark.parametrize(
    ("robots", "expected", "text"),
    [
        ("missing", 404, b""),
        ("error", 500, b""),
        ("allow", 200, b"Allow: /"),
        ("forbid", 200, b"Disallow: /"),
        ("delay", 200, b"Crawl-delay: 2.5"),
        ("html", 200, b"Welcome"),
    ],
)
def test_robots_txt_follows_the_configured_mode(robots: RobotsMode, expected: int, text: bytes) -> None:
    with HostileServer(robots=robots, crawl_delay=2.5) as server:
        response, body = fetch(server, "/robots.txt")
    assert response.status == expected
    assert text in body


def test_robots_txt_can_be_huge_or_hang() -> None:
    with HostileServer(robots="huge") as server:
        assert len(fetch(server, "/robots.txt")[1]) > 3_000_000
        server.robots = "hang"
        with pytest.raises(TimeoutError):
            fetch(server, "/robots.txt", timeout_s=0.2)


def test_concurrent_requests_are_counted(server: HostileServer) -> None:
    for _ in range(3):
        fetch(server, "/story")
    assert server.max_concurrent == 1
    with ThreadPoolExecutor(4) as pool:
        statuses = list(pool.map(lambda _: fetch_status(server, "/slow?seconds=0.5"), range(4)))
    assert statuses == [200] * 4
    assert server.max_concurrent == 4


def test_a_truncated_or_invalid_request_does_not_stop_the_server(server: HostileServer) -> None:
    host, port = server.address.split(":")
    for data in (b"GET /story", b"\x16\x03\x01\r\n\r\n"):
        with socket.create_connection((host, int(port)), timeout=WAIT_LIMIT_S) as connection:
            connection.sendall(data)
            connection.shutdown(socket.SHUT_WR)
            assert connection.recv(100) == b""
    assert fetch_status(server, "/story") == 200


def test_the_server_stops_even_if_a_response_hangs() -> None:
    with HostileServer() as server, pytest.raises(TimeoutError):
        fetch(server, "/hang/headers", timeout_s=0.1)
    with pytest.raises(ConnectionError):
        fetch(server, "/story")


def test_tls_uses_an_untrusted_certificate() -> None:
    with HostileServer(tls=True) as server:
        host, port = server.address.split(":")
        assert server.url("/story") == f"https://{server.address}/story"
        with pytest.raises(ssl.SSLCertVerificationError):
            http.client.HTTPSConnection(host, int(port), timeout=WAIT_LIMIT_S).request("GET", "/story")
        unverified = ssl._create_unverified_context()  # shows that only the certificate was at fault
        connection = http.client.HTTPSConnection(host, int(port), timeout=WAIT_LIMIT_S, context=unverified)
        connection.request("GET", "/story")
        assert connection.getresponse().read() == STORY_BYTES
        connection.close()
        assert server.hits("/story") == 1
