"""Reading responses with a wrong Content-Length or malformed headers."""

import asyncio

import pytest

from aggregator.fetch.transfer.connection import ANNOUNCED_LENGTH
from tests.support.exchange import HTML, STORY_HTML, Exchange
from tests.support.fetcher import Fetcher, FetchResult
from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer

BODY = STORY_HTML.encode()
HALF = len(BODY) // 2


def fetch_raw_response(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch, *pieces: bytes
) -> FetchResult:
    """Request /raw once. The server responds with these pieces of raw bytes."""

    async def handler(exchange: Exchange) -> None:
        for piece in pieces:
            await exchange.send(piece)
            await asyncio.sleep(0)

    monkeypatch.setitem(ROUTES, "/raw", handler)
    return fetcher.fetch(server.url("/raw"), ALLOWED_PRIVATE_HOSTS=[server.address], RETRY_TIMES=0)


def make_head(*lines: str, end: str = "\r\n") -> bytes:
    return (end.join(("HTTP/1.1 200 OK", f"Content-Type: {HTML}", *lines)) + end * 2).encode()


@pytest.mark.parametrize("end", ["\r\n", "\n"])
@pytest.mark.parametrize("size", [1, 7, 100_000])
def test_a_short_content_length_is_ignored_however_the_response_is_split(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch, end: str, size: int
) -> None:
    data = make_head(f"content-length: {HALF}", "CONNECTION:close", end=end) + BODY
    pieces = [data[start : start + size] for start in range(0, len(data), size)]
    result = fetch_raw_response(fetcher, server, monkeypatch, *pieces)
    assert result.outcomes[server.url("/raw")].body == BODY


def test_content_length_is_used_on_a_keep_alive_connection(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    result = fetch_raw_response(fetcher, server, monkeypatch, make_head(f"Content-Length: {len(BODY)}") + BODY)
    assert result.outcomes[server.url("/raw")].body == BODY
    assert result.outcomes[server.url("/raw")].flags == ()


def test_a_chunked_response_needs_no_content_length(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    chunks = b"%x\r\n%b\r\n0\r\n\r\n" % (len(BODY), BODY)
    result = fetch_raw_response(
        fetcher, server, monkeypatch, make_head("Transfer-Encoding: chunked", "Connection: close") + chunks
    )
    assert result.outcomes[server.url("/raw")].body == BODY


def test_early_hints_are_skipped(fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch) -> None:
    hints = b"HTTP/1.1 103 Early Hints\r\nLink: </style.css>\r\n\r\n"
    response = make_head(f"Content-Length: {len(BODY)}", "Connection: close") + BODY
    result = fetch_raw_response(fetcher, server, monkeypatch, hints, response)
    assert result.outcomes[server.url("/raw")].body == BODY


@pytest.mark.parametrize(
    "lines",
    [
        ("Content-Length: 12abc", "Connection: close"),
        ("Content-Length: -1",),
        (f"Content-Length: {len(BODY)}", f"Content-Length: {len(BODY)}"),
        (f"Content-Length: {len(BODY)}, {len(BODY)}",),
        (f"Content-Length: {len(BODY)}", "X Powered By: a filter", "Warning without a colon"),
    ],
)
def test_malformed_headers_that_browsers_accept_are_tolerated(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch, lines: tuple[str, ...]
) -> None:
    result = fetch_raw_response(fetcher, server, monkeypatch, make_head(*lines) + BODY)
    assert result.outcomes[server.url("/raw")].body == BODY


def test_chunked_encoding_overrides_content_length(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    chunks = b"%x\r\n%b\r\n0\r\n\r\n" % (len(BODY), BODY)
    result = fetch_raw_response(
        fetcher, server, monkeypatch, make_head("Content-Length: 9", "Transfer-Encoding: chunked") + chunks
    )
    assert result.outcomes[server.url("/raw")].body == BODY


def test_a_header_that_is_not_utf_8_is_decoded(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    data = make_head(f"Content-Length: {len(BODY)}", "X-Title: caf?", "Connection: close").replace(b"?", b"\xe9")
    result = fetch_raw_response(fetcher, server, monkeypatch, data + BODY)
    assert result.outcomes[server.url("/raw")].headers["x-title"] == "café"


def test_endless_headers_fail_as_not_http(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    result = fetch_raw_response(
        fetcher, server, monkeypatch, b"HTTP/1.1 200 OK\r\n", *[b"X: " + b"y" * 1000 + b"\r\n"] * 600
    )
    assert result.outcomes[server.url("/raw")].reason == "not http"


def test_a_redirect_with_a_truncated_body_is_followed(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    data = b"HTTP/1.1 302 Found\r\nLocation: /story\r\nContent-Length: 500\r\nConnection: close\r\n\r\nMoved"
    result = fetch_raw_response(fetcher, server, monkeypatch, data)
    assert result.outcomes[server.url("/raw")].url == server.url("/story")


@pytest.mark.parametrize("value", ["abc", "9" * 5000, "-1", "\xb2"])
def test_a_forged_internal_header_is_ignored(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch, value: str
) -> None:
    result = fetch_raw_response(
        fetcher, server, monkeypatch, make_head("Connection: close", f"{ANNOUNCED_LENGTH}: {value}") + BODY
    )
    assert result.outcomes[server.url("/raw")].body == BODY
