"""Limits the rate of requests of each client and each key, and that of failed sign-ins."""

import ipaddress
import threading
import time
from collections.abc import Callable
from typing import NamedTuple, Self

from cachetools import LRUCache
from starlette.types import ASGIApp, Receive, Scope, Send

from aggregator.web.requests.problem import Problem

BURST_S = 10.0  # a bucket holds this many seconds of requests: a page with its style sheet and a few clicks
MAX_CLIENTS = 10_000  # the least recently seen client is forgotten first
IPV6_PREFIX_BITS = 64  # one customer has at least a whole network of this size
KEY_RATE_SHARE = 0.1  # of WEB_RATE that one key may use: validating a change to the gazetteer takes a second
SLOW_WORK_COST = 5  # requests, for a section of a report, a timeline or a digest; each is about 0.3 s of CPU time
MAX_FAILURES = 5  # sign-ins of one client in a row; after that, one attempt a minute


class TokenBuckets:
    """One token bucket for each client. Thread-safe. capacity: the size of a bucket; by default BURST_S of requests."""

    def __init__(self, per_second: float, clock: Callable[[], float] = time.monotonic, capacity: float = 0) -> None:
        self._per_second, self._clock = per_second, clock
        self._capacity = capacity or max(1.0, per_second * BURST_S)
        self._lock = threading.Lock()
        self._buckets = LRUCache[str, tuple[float, float]](MAX_CLIENTS)  # tokens, time of the last request

    def wait_s(self, client: str, cost: float = 1.0) -> float:
        """Take *cost* tokens and return 0, or return the seconds until the client has them."""
        now, capacity = self._clock(), self._capacity
        with self._lock:
            tokens, last_seen = self._buckets.get(client, (capacity, now))
            tokens = min(capacity, tokens + (now - last_seen) * self._per_second)
            is_allowed = tokens >= cost
            self._buckets[client] = (tokens - cost if is_allowed else tokens, now)
        return 0.0 if is_allowed else (cost - tokens) / self._per_second

    def raise_cost(self, client: str, cost: float) -> float:
        """Make a request that has taken its token cost so many in all, but no more than a bucket holds.

        Return 0, or the seconds until the client has enough tokens to send the request again.
        """
        wait_s = self.wait_s(client, min(cost, self._capacity) - 1.0)
        return wait_s + 1.0 / self._per_second if wait_s else 0.0

    def refund(self, client: str) -> None:
        """Give back the token of a request that should not count."""
        with self._lock:
            if client in self._buckets:
                tokens, last_seen = self._buckets[client]
                self._buckets[client] = (tokens + 1.0, last_seen)


class RateLimitMiddleware:
    """Responds with 429 to clients that send too many requests."""

    def __init__(self, app: ASGIApp, rate: TokenBuckets) -> None:
        self._app, self._buckets = app, rate

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        wait_s = self._buckets.wait_s(client_key(scope)) if scope["type"] == "http" else 0
        if not wait_s:
            await self._app(scope, receive, send)
            return
        seconds = int(wait_s) + 1
        problem = Problem(429, "Too many requests", f"Try again in {seconds} s.")
        await problem.response({"Retry-After": f"{seconds}"})(scope, receive, send)


def client_key(scope: Scope) -> str:
    """Return the key under which a client is rate-limited: its IP address or, for IPv6, its network."""
    host = (scope.get("client") or ("",))[0]
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return str(host)[:100]
    return str(ipaddress.ip_network((address, IPV6_PREFIX_BITS), strict=False)) if address.version == 6 else host


class Limits(NamedTuple):
    """requests: by client. keys: the requests that need an API key, by its name. sign_ins: failed ones, by client."""

    requests: TokenBuckets
    keys: TokenBuckets
    sign_ins: TokenBuckets

    @classmethod
    def of(cls, web_rate: float) -> Self:
        """Return the limits for this value of the setting WEB_RATE."""
        sign_ins = TokenBuckets(1 / 60, capacity=MAX_FAILURES)
        return cls(TokenBuckets(web_rate), TokenBuckets(KEY_RATE_SHARE * web_rate), sign_ins)
