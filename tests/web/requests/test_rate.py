import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.requests.rate import MAX_CLIENTS, TokenBuckets
from tests.support.web import make_app, make_client


class ManualTimer:
    """A monotonic clock that the test sets."""

    now = 0.0

    def __call__(self) -> float:
        return self.now


def test_a_burst_is_allowed_and_then_the_steady_rate() -> None:
    timer = ManualTimer()
    buckets = TokenBuckets(2.0, timer)
    assert [buckets.wait_s("a") for _ in range(20)] == [0.0] * 20
    assert buckets.wait_s("a") == 0.5
    assert buckets.wait_s("b") == 0.0
    timer.now = 0.5
    assert buckets.wait_s("a") == 0.0
    assert buckets.wait_s("a") == 0.5
    timer.now = 1000.0
    assert [buckets.wait_s("a") for _ in range(20)] == [0.0] * 20
    assert buckets.wait_s("a") > 0


def test_a_slow_rate_still_allows_the_first_request() -> None:
    buckets = TokenBuckets(0.01, ManualTimer())
    assert buckets.wait_s("a") == 0.0
    assert buckets.wait_s("a") == 100.0


def test_the_oldest_client_is_evicted_at_the_limit() -> None:
    buckets = TokenBuckets(0.1, ManualTimer())
    buckets.wait_s("first")
    for number in range(MAX_CLIENTS):
        buckets.wait_s(f"{number}")
    assert buckets.wait_s("first") == 0.0
    assert buckets.wait_s(f"{MAX_CLIENTS - 1}") > 0


@pytest.mark.usefixtures("frozen_rate_limits")
def test_too_many_requests_return_429_with_retry_after(sample_index: Index) -> None:
    client = make_client(make_app(sample_index, web_rate=0.1))
    assert client.get("/robots.txt").status_code == 200
    response = client.get("/robots.txt")
    assert response.status_code == 429
    assert response.headers["content-type"] == "application/problem+json"
    assert 1 <= int(response.headers["retry-after"]) <= 11
    assert response.headers["content-security-policy"]


@pytest.mark.usefixtures("frozen_rate_limits")
def test_addresses_in_the_same_ipv6_network_share_a_limit(sample_index: Index) -> None:
    app = make_app(sample_index, web_rate=0.1)
    addresses = ("2001:db8:0:1::1", "2001:db8:0:1:ffff::2")
    statuses = [TestClient(app, client=(address, 1)).get("/robots.txt").status_code for address in addresses]
    assert statuses == [200, 429]
