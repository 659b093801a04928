"""Retries and the Retry-After header."""

from unittest.mock import Mock

import pytest
from hypothesis import given
from hypothesis import strategies as st
from scrapy import Request

from aggregator.fetch.retry import BACKOFF_MAX_S, JITTER, Retry
from aggregator.utils.http_headers import retry_after_s
from tests.support.exchange import Exchange
from tests.support.fetcher import Fetcher
from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer

NOON_S = 1795694400.0  # Thu, 26 Nov 2026 12:00:00 GMT


@pytest.mark.parametrize(
    ("value", "wait_s"),
    [
        (b"0", 0.0),
        (b" 120 ", 120.0),
        (b"9" * 400, 999999999.0),
        (b"Thu, 26 Nov 2026 12:02:00 GMT", 120.0),
        (b"Thu, 26 Nov 2026 13:02:00 +0100", 120.0),
        (b"Thu, 26 Nov 2026 11:00:00 GMT", 0.0),
        (b"Thu Nov 26 12:02:00 2026", 120.0),
        (b"soon", None),
        (b"-5", None),
        (b"1.5", None),
        ("²".encode("latin-1"), None),
        (b"", None),
        (None, None),
    ],
)
def test_retry_after_is_read_as_seconds_or_as_a_date(value: bytes | None, wait_s: float | None) -> None:
    assert retry_after_s(value, NOON_S) == wait_s


@given(st.binary(max_size=60))
def test_any_retry_after_value_gives_none_or_a_non_negative_wait(value: bytes) -> None:
    wait_s = retry_after_s(value, NOON_S)
    assert wait_s is None or wait_s >= 0


@pytest.mark.parametrize("query", ["status=429&after=1", "status=503&after=1", "status=429&after=2&as=date"])
def test_retry_after_pauses_all_requests_to_the_host(fetcher: Fetcher, server: HostileServer, query: str) -> None:
    urls = [server.url(f"/retry-after?{query}"), server.url("/story?1"), server.url("/story?2")]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=1)
    assert [result.outcomes[url].reason for url in urls] == [None] * 3
    first, *later = [request for request in server.requests() if request.path != "/robots.txt"]
    assert first.path == "/retry-after"
    assert len(later) == 3
    assert all(request.at_s - first.at_s > 0.9 for request in later)


def test_a_host_is_skipped_if_its_retry_after_exceeds_the_limit(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url("/retry-after?after=3600&times=9"), server.url("/story")]
    result = fetcher.fetch(
        *urls, ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=1, RETRY_AFTER_MAX_S=60
    )
    assert [result.outcomes[url].reason for url in urls] == ["http 429", "left alone"]
    assert server.hits("/retry-after") == 1
    assert server.hits("/story") == 0
    assert [line for line in result.warnings if server.address in line and "3600 s" in line]


def test_a_host_is_skipped_after_ten_429_responses(fetcher: Fetcher, server: HostileServer) -> None:
    urls = [server.url(f"/status/429?{number}") for number in range(30)]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], CONCURRENT_REQUESTS_PER_DOMAIN=1)
    assert {result.outcomes[url].reason for url in urls} == {"http 429", "left alone"}
    assert server.hits("/status/429") == 10


def test_an_error_without_retry_after_is_retried_with_backoff(fetcher: Fetcher, server: HostileServer) -> None:
    url = server.url("/status/502")
    result = fetcher.fetch(url, ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_DELAY=0.1, DOWNLOAD_DELAY_JITTER=0)
    assert result.outcomes[url].reason == "http 502"
    first, second, third = (request.at_s for request in server.requests("/status/502"))
    assert second - first >= 0.1  # 0.2 s, up to half of it less
    assert third - second >= 0.2  # 0.4 s, up to half of it less


@pytest.mark.parametrize("path", ["/hang/headers/once", "/hang/body/once", "/reset/once", "/reset/body/once"])
def test_a_single_timeout_or_reset_is_retried(fetcher: Fetcher, server: HostileServer, path: str) -> None:
    timeout = 0.4 if "hang" in path else 10
    result = fetcher.fetch(server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=timeout)
    assert result.outcomes[server.url(path)].reason is None
    assert b"Wilma Castellane" in result.outcomes[server.url(path)].body
    assert server.hits(path) == 2


@pytest.mark.parametrize(
    ("path", "reason"),
    [
        ("/hang/headers", "timeout"),
        ("/hang/body", "timeout"),
        ("/reset", "reset"),
        ("/reset/body", "cut off"),
        ("/cut/length", "cut off"),
        ("/cut/chunked", "cut off"),
        ("/status/500", "http 500"),
    ],
)
def test_a_persistent_failure_is_reported_after_three_attempts(
    fetcher: Fetcher, server: HostileServer, path: str, reason: str
) -> None:
    timeout = 0.2 if "hang" in path else 10
    result = fetcher.fetch(
        server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=timeout, ROBOTSTXT_OBEY=False
    )
    assert result.outcomes[server.url(path)].reason == reason
    assert server.hits(path) == 3


def test_a_304_response_to_an_unconditional_request_is_retried(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def handler(exchange: Exchange) -> None:
        await (exchange.head(304, []) if server.hits("/odd") == 1 else exchange.page())

    monkeypatch.setitem(ROUTES, "/odd", handler)
    result = fetcher.fetch(server.url("/odd"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/odd")].reason is None


def test_a_page_that_is_short_twice_but_ends_with_a_tag_is_accepted(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    body = b"<!doctype html><title>Tea</title><p>Wilma opened a bakery.</p>"

    async def handler(exchange: Exchange) -> None:
        await exchange.head(200, [("Content-Type", "text/html"), ("Content-Length", "9000")])
        await exchange.send(body)

    monkeypatch.setitem(ROUTES, "/long", handler)
    result = fetcher.fetch(server.url("/long"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/long")].body == body
    assert server.hits("/long") == 2


def test_retries_can_be_switched_off(fetcher: Fetcher, server: HostileServer) -> None:
    url = server.url("/reset/once")
    result = fetcher.fetch(url, ALLOWED_PRIVATE_HOSTS=[server.address], RETRY_ENABLED=False)
    assert result.outcomes[url].reason == "reset"


def test_the_pause_before_a_retry_is_limited() -> None:
    middleware = Mock(_delay_s=1.0)
    Retry._back_off(middleware, Request("https://news.example/", meta={"retry_times": 10}))
    (pause_s,) = middleware._throttle.return_value.pause.call_args.args
    assert pause_s == pytest.approx(BACKOFF_MAX_S, rel=JITTER)
