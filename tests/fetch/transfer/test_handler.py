"""The download handler: limits on time, size and concurrency, redirects, errors and TLS."""

import asyncio
import socket
import ssl
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import aiohttp
import pytest
from aiohttp.client_reqrep import ConnectionKey
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from aggregator.fetch.failures import FetchError
from aggregator.fetch.reasons import REASONS, failure_reason
from aggregator.fetch.transfer import handler
from aggregator.fetch.transfer.handler import translate_errors
from tests.support.exchange import STORY_HTML, Exchange
from tests.support.fetcher import Fetcher
from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer


def test_concurrent_requests_never_exceed_the_limit(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots = "allow"
    urls = [server.url(f"/slow?seconds=0.02&n={number}") for number in range(40)]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=3)
    assert len(result.outcomes) == 40
    assert server.max_concurrent == 3


def test_time_in_the_queue_does_not_count_towards_the_timeout(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url(f"/slow?seconds=0.1&n={number}") for number in range(60)]
    settings: dict[str, Any] = {"CONCURRENT_REQUESTS_PER_DOMAIN": 1, "DOWNLOAD_TIMEOUT": 5}
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], **settings)
    assert {outcome.reason for outcome in result.outcomes.values()} == {None}


def test_a_very_slow_response_times_out(fetcher: Fetcher, server: HostileServer) -> None:
    settings: dict[str, Any] = {"RETRY_TIMES": 0, "DOWNLOAD_TIMEOUT": 0.5, "ROBOTSTXT_OBEY": False}
    result = fetcher.fetch(server.url("/drip?interval=0.02"), ALLOWED_PRIVATE_HOSTS=[server.address], **settings)
    assert result.outcomes[server.url("/drip?interval=0.02")].reason == "timeout"


@pytest.mark.parametrize("path", ["/huge?mb=50", "/huge/declared?mb=50", "/feed/huge?mb=50"])
def test_a_body_of_50_mb_is_too_large(fetcher: Fetcher, server: HostileServer, path: str) -> None:
    result = fetcher.fetch(server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=200)
    assert result.outcomes[server.url(path)].reason == "too large"
    assert server.hits(path.partition("?")[0]) == 1


@pytest.mark.parametrize("path", ["/long-length", "/no-content-type", "/headers/bare-newlines", "/empty", "/binary"])
def test_an_unusual_but_complete_response_succeeds(fetcher: Fetcher, server: HostileServer, path: str) -> None:
    result = fetcher.fetch(server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url(path)].reason is None
    assert server.hits(path) == 1


def test_a_complete_page_shorter_than_its_content_length_is_accepted(fetcher: Fetcher, server: HostileServer) -> None:
    result = fetcher.fetch(server.url("/long-length"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/long-length")].body == STORY_HTML.encode()
    assert result.outcomes[server.url("/long-length")].flags == ("dataloss",)


def test_a_body_longer_than_its_content_length_is_read_in_full(fetcher: Fetcher, server: HostileServer) -> None:
    result = fetcher.fetch(server.url("/short-length"), ALLOWED_PRIVATE_HOSTS=[server.address])
    outcome = result.outcomes[server.url("/short-length")]
    assert outcome.body == STORY_HTML.encode()
    assert outcome.headers["content-length"] == str(len(STORY_HTML.encode()) // 2)


def test_a_response_succeeds_if_the_server_ignores_its_own_connection_close(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def respond_and_keep_open(exchange: Exchange) -> None:
        await exchange.page()
        await exchange.hang()

    monkeypatch.setitem(ROUTES, "/lingering", respond_and_keep_open)
    result = fetcher.fetch(server.url("/lingering"), ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=200)
    assert result.outcomes[server.url("/lingering")].body == STORY_HTML.encode()
    assert float(result.stats["elapsed_time_seconds"]) < 90


@pytest.mark.parametrize("status", [204, 304])
def test_content_length_is_ignored_for_204_and_304(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch, status: int
) -> None:
    async def respond_without_body(exchange: Exchange) -> None:
        await exchange.head(status, [("Content-Length", "1052")])
        await exchange.hang()

    monkeypatch.setitem(ROUTES, "/bodiless", respond_without_body)
    result = fetcher.fetch(server.url("/bodiless"), ALLOWED_PRIVATE_HOSTS=[server.address], HTTPERROR_ALLOW_ALL=True)
    assert result.outcomes[server.url("/bodiless")].reason is None
    assert result.outcomes[server.url("/bodiless")].body == b""


@pytest.mark.parametrize("path", ["/no-status-line", "/headers/long", "/headers/many"])
def test_an_invalid_http_response_is_not_retried(fetcher: Fetcher, server: HostileServer, path: str) -> None:
    result = fetcher.fetch(server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url(path)].reason == "not http"
    assert server.hits(path) == 1


def test_header_lines_of_10_kb_are_read(fetcher: Fetcher, server: HostileServer) -> None:
    url = server.url("/headers/long?mb=0.01")
    result = fetcher.fetch(url, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[url].reason is None
    assert len(result.outcomes[url].headers["x-padding"]) > 10_000


def test_at_most_ten_redirects_are_followed(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [
        server.url(path) for path in ("/redirect/chain/10", "/redirect/chain/11", "/redirect/loop", "/redirect/self")
    ]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert [result.outcomes[url].reason for url in urls] == [None, "redirect loop", "redirect loop", "redirect loop"]
    assert result.outcomes[urls[0]].url == server.url("/story")


def test_a_redirect_to_an_invalid_url_fails(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [
        server.url(f"/redirect/to?url={target}") for target in ("http://[bad/", "http://", "%ff%fe", "http://h:99999/")
    ]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert all(result.outcomes[url].reason for url in urls)


def test_cookies_are_not_stored(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url("/headers/cookies?lines=10"), server.url("/headers/cookies?lines=11")]
    fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=1)
    assert [request.headers.get("cookie") for request in server.requests("/headers/cookies")] == [None, None]


def test_every_request_has_the_user_agent_with_the_contact(fetcher: Fetcher, server: HostileServer) -> None:
    fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address], CONTACT="editor@news.example")
    agents = {request.headers["user-agent"] for request in server.requests()}
    assert len(agents) == 1
    assert agents.pop().endswith(" (editor@news.example)")


def test_a_closed_port_fails_as_refused(fetcher: Fetcher) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        address = f"127.0.0.1:{listener.getsockname()[1]}"
    result = fetcher.fetch(f"http://{address}/", ALLOWED_PRIVATE_HOSTS=[address], ROBOTSTXT_OBEY=False)
    assert result.outcomes[f"http://{address}/"].reason == "refused"


EXPECTED_ERRORS: tuple[type[BaseException], ...] = (
    FetchError,
    ZeroDivisionError,
    *(error_class for error_class, _ in REASONS),
)
CONNECTION_KEY = ConnectionKey("news.example", 443, True, True, None, None, None)


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (TimeoutError(), "timeout"),
        (aiohttp.ServerTimeoutError(), "timeout"),
        (aiohttp.ClientConnectorDNSError(CONNECTION_KEY, OSError(-2, "unknown")), "dns"),
        (aiohttp.ClientConnectorError(CONNECTION_KEY, OSError(111, "refused")), "refused"),
        (aiohttp.ClientConnectorSSLError(CONNECTION_KEY, OSError(1, "no shared cipher")), "tls"),
        (aiohttp.InvalidURL("http://x"), "forbidden address"),
        (aiohttp.ServerDisconnectedError(), "reset"),
        (aiohttp.ClientOSError(104, "reset"), "reset"),
        (ZeroDivisionError(), "error ZeroDivisionError"),
    ],
)
def test_each_transport_error_maps_to_a_reason(error: Exception, expected: str) -> None:
    with pytest.raises(EXPECTED_ERRORS) as excinfo, translate_errors("https://news.example/"):
        raise error
    assert failure_reason(excinfo.value) == expected


def test_a_stopped_crawl_does_not_wait_for_a_long_pause(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url("/retry-after?after=100"), server.url("/story")]
    result = fetcher.fetch(
        *urls, stop_at="/retry-after", ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=1
    )
    assert result.outcomes[urls[1]].reason == "stopped"
    assert float(result.stats["elapsed_time_seconds"]) < 90


@pytest.mark.slow
def test_a_stopped_crawl_does_not_wait_the_delay_of_each_request(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url(f"/story?number={number}") for number in range(100)]
    settings = {"ALLOWED_PRIVATE_HOSTS": [server.address], "DOWNLOAD_DELAY": 1, "CONCURRENT_REQUESTS": 200}
    result = fetcher.fetch(*urls, stop_at="/story", **settings)
    stopped_count = sum(outcome.reason == "stopped" for outcome in result.outcomes.values())
    assert float(result.stats["elapsed_time_seconds"]) < stopped_count


class HelloHandler(BaseHTTPRequestHandler):
    """Serves a one-line page."""

    def do_GET(self) -> None:
        self.send_response(404 if self.path == "/robots.txt" else 200)
        self.end_headers()
        self.wfile.write(b"<html>hello</html>")

    def log_message(self, format: str, *args: object) -> None:
        """Don't log to stderr."""


@pytest.fixture
def self_signed_host(tmp_path: Path) -> Iterator[str]:
    """The host:port of an HTTPS server with a self-signed certificate."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "localhost")])
    now = datetime.now(UTC)
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([x509.DNSName("localhost")]), critical=False)
        .sign(key, hashes.SHA256())
    )
    pem = tmp_path / "server.pem"
    key_format = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    pem.write_bytes(key.private_bytes(*key_format) + certificate.public_bytes(serialization.Encoding.PEM))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)
    httpd = HTTPServer(("127.0.0.1", 0), HelloHandler)
    httpd.socket = context.wrap_socket(httpd.socket, server_side=True)
    thread = threading.Thread(target=httpd.serve_forever, kwargs={"poll_interval": 0.05})
    thread.start()
    yield f"localhost:{httpd.server_address[1]}"
    httpd.shutdown()
    thread.join()
    httpd.server_close()


def test_a_self_signed_certificate_is_rejected(fetcher: Fetcher, self_signed_host: str) -> None:
    result = fetcher.fetch(f"https://{self_signed_host}/", ALLOWED_PRIVATE_HOSTS=[self_signed_host])
    assert result.outcomes[f"https://{self_signed_host}/"].reason == "tls"


def test_certificate_verification_can_be_disabled(fetcher: Fetcher, self_signed_host: str) -> None:
    url = f"https://{self_signed_host}/"
    result = fetcher.fetch(url, ALLOWED_PRIVATE_HOSTS=[self_signed_host], DOWNLOAD_VERIFY_CERTIFICATES=False)
    assert result.outcomes[url].body == b"<html>hello</html>"


def test_a_long_body_is_not_read_beyond_the_chunk_that_exceeds_the_limit() -> None:
    stream = AsyncMock()
    stream.readany.side_effect = [bytes(100)] * 50 + [b""]
    body, _ = asyncio.run(handler._read_stream(stream, None, 250, lambda chunk: True))
    assert len(body) == 300


def test_a_body_that_is_announced_as_too_large_is_not_awaited(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def announce_and_hang(exchange: Exchange) -> None:
        await exchange.head(200, [("Content-Length", "50000000")])
        await exchange.hang()

    monkeypatch.setitem(ROUTES, "/announced", announce_and_hang)
    result = fetcher.fetch(server.url("/announced"), ALLOWED_PRIVATE_HOSTS=[server.address], RETRY_TIMES=0)
    assert result.outcomes[server.url("/announced")].reason == "too large"
