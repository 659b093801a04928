"""Rate limits for each host and port: concurrency, delay between requests, pauses, and giving up on a host."""

import asyncio
import logging
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

from scrapy.exceptions import StopDownload

from aggregator.fetch.failures import CrawlerBlocked, FetchError, HostSkipped, OutOfTime, Stopped

log = logging.getLogger(__name__)

MAX_FAILURES = 30  # failed downloads in a row; at 30 s each and two at once, a dead host costs 7.5 minutes
MAX_BLOCKED = 3  # pages in a row with status 401, 402, 403 or 451
MAX_BUSY = 10  # responses in a row with status 429 or 503: three pages with all their retries
MAX_PAUSES = 3  # the total of the pauses that a host asks for, as a multiple of the longest one
STOP_CHECK_S = 0.5  # how often a waiting request checks whether the crawl was stopped
Clock = Callable[[], float]
Sleep = Callable[[float], Awaitable[None]]


class HostThrottle:
    """The rate limit of one host and port.

    Scrapy's download slots are not enough. With a delay of 0 they exceed CONCURRENT_REQUESTS_PER_DOMAIN (20 requests
    where 8 were allowed), they cannot pause, and AutoThrottle lowers their delay below the Crawl-delay of robots.txt.

    name: "host:port". limit: concurrent downloads. pause_max_s: the longest pause that the host may ask for.
    """

    def __init__(
        self,
        name: str,
        limit: int,
        pause_max_s: float,
        is_stopping: Callable[[], bool],
        clock: Clock = time.monotonic,
        sleep: Sleep = asyncio.sleep,
    ) -> None:
        self.name = name
        self.delay_s = 0.0  # between the starts of two requests, independent of Scrapy's own delay
        self._semaphore = asyncio.Semaphore(limit)
        self._pause_max_s = pause_max_s
        self._is_stopping = is_stopping
        self._clock = clock
        self._sleep = sleep
        self._paused_until = float("-inf")
        self._requested_until = float("-inf")
        self._last_start = float("-inf")
        self._deadline = float("inf")
        self.waits_between_crawls = False
        self._total_pause_s = 0.0
        self._failures_in_a_row = 0
        self._busy_in_a_row = 0
        self._blocked_in_a_row = 0
        self._skip_reason: str | None = None
        self._skip_error: type[HostSkipped] = HostSkipped

    @asynccontextmanager
    async def acquire(self) -> AsyncIterator[None]:
        """Wait until a request may start, and hold its slot inside the `with` block.

        Raises HostSkipped if the host was given up, and Stopped if the crawl ends during the wait.
        """
        async with self._semaphore:
            await self._wait()
            try:
                yield
            except FetchError, StopDownload:  # the host works, but we rejected its response
                self._failures_in_a_row = 0
                raise
            except Exception:
                self._failures_in_a_row += 1
                if self._failures_in_a_row >= MAX_FAILURES:
                    self.give_up(f"{self._failures_in_a_row} requests in a row have failed")
                raise
            self._failures_in_a_row = 0

    async def _wait(self) -> None:
        while True:
            if self.is_out_of_time:
                self.give_up(f"its Crawl-delay of {self.delay_s:g} s allows no more within CRAWL_LIMIT_S", OutOfTime)
            if self._skip_reason is not None:
                raise self._skip_error(f"{self.name} is skipped for this crawl: {self._skip_reason}. Try again later")
            remaining_s = max(self._paused_until, self._last_start + self.delay_s) - self._clock()
            if remaining_s <= 0:
                break
            if self._is_stopping():
                raise Stopped(f"No request was sent to {self.name}, because the crawl was stopped")
            await self._sleep(min(remaining_s, STOP_CHECK_S))
        self._last_start = self._clock()

    @property
    def is_given_up(self) -> bool:
        """Whether all further requests to the host fail without being sent."""
        return self._skip_reason is not None

    @property
    def is_out_of_time(self) -> bool:
        """Whether its delay allows no further request within the time of `limit_time`."""
        return max(self._clock(), self._last_start + self.delay_s) > self._deadline

    def wait_between_crawls(self) -> None:
        """Let the next request start at once. The delay after it becomes a pause, which later crawls obey."""
        self.waits_between_crawls = True
        self._last_start = float("-inf")

    def limit_time(self, left_s: float) -> None:
        """Give up the host as soon as its delay allows no further request within this time from now."""
        self._deadline = self._clock() + left_s

    def pause(self, pause_s: float) -> None:
        """Start no request for a while. If pauses overlap, the one that ends last counts."""
        self._paused_until = max(self._paused_until, self._clock() + pause_s)

    def obey_retry_after(self, pause_s: float) -> None:
        """Pause as the host asks, or give it up if it asks for too much."""
        now = self._clock()
        self._total_pause_s += max(0.0, now + pause_s - max(self._paused_until, now))
        if pause_s > self._pause_max_s or self._total_pause_s > MAX_PAUSES * self._pause_max_s:
            self.give_up(f"it asks to wait for {pause_s:.0f} s")
        self.pause(pause_s)
        self._requested_until = max(self._requested_until, now + pause_s)

    @property
    def requested_pause_s(self) -> float:
        """What is left of the pause that the host has asked for."""
        until = self._requested_until
        if self.waits_between_crawls:
            until = max(until, self._last_start + self.delay_s)
        return max(0.0, until - self._clock())

    def track_busy(self, is_busy: bool) -> None:
        """Call for each response. Gives up a host that keeps answering 429 or 503."""
        self._busy_in_a_row = self._busy_in_a_row + 1 if is_busy else 0
        if self._busy_in_a_row >= MAX_BUSY:
            self.give_up(f"it was too busy for {self._busy_in_a_row} requests in a row")

    def track_blocked(self, is_blocked: bool) -> None:
        """Call for each page. Gives up a host that blocks the crawler from several pages in a row."""
        self._blocked_in_a_row = self._blocked_in_a_row + 1 if is_blocked else 0
        if self._blocked_in_a_row >= MAX_BLOCKED:
            self.give_up(f"it has blocked {self._blocked_in_a_row} pages in a row", CrawlerBlocked)

    def give_up(self, reason: str, error: type[HostSkipped] = HostSkipped) -> None:
        """Fail all further requests with *error*. Only the first reason is kept and logged."""
        if self._skip_reason is None:
            log.warning("skipping a host: %s host=%s", reason, self.name)
            self._skip_reason = reason
            self._skip_error = error


class HostThrottles:
    """The throttles of all hosts of one crawl. is_stopping: returns whether the crawl has been stopped.

    may_wait_between_crawls: this is an ordinary crawl of a site, which restores and stores pauses.
    resting_hosts: those of `earlier_pauses` whose pause is their Crawl-delay.
    """

    def __init__(self, limit: int, pause_max_s: float, is_stopping: Callable[[], bool]) -> None:
        self.is_stopping = is_stopping
        self.earlier_pauses: dict[str, float] = {}  # by host, when they end, in seconds since 1970
        self.resting_hosts: set[str] = set()
        self.may_wait_between_crawls = False
        self._limit = max(1, limit)
        self._pause_max_s = pause_max_s
        self._throttles: dict[str, HostThrottle] = {}

    def get(self, slot: str) -> HostThrottle:
        """Return the throttle of a "host:port", creating it on first use."""
        if slot not in self._throttles:
            self._throttles[slot] = HostThrottle(slot, self._limit, self._pause_max_s, self.is_stopping)
            if slot in self.earlier_pauses:
                self._throttles[slot].obey_retry_after(self.earlier_pauses[slot] - time.time())
        return self._throttles[slot]

    @property
    def longest_delay_s(self) -> float:
        """The longest Crawl-delay of the hosts so far."""
        return max((host.delay_s for host in self._throttles.values()), default=0.0)

    @property
    def has_given_up(self) -> bool:
        """Whether any host was given up."""
        return any(host.is_given_up for host in self._throttles.values())

    @property
    def is_out_of_time(self) -> bool:
        """Whether the Crawl-delay of any host allows no further request in this crawl."""
        return any(host.is_out_of_time for host in self._throttles.values())

    def start_afresh(self) -> None:
        """Forget all but `earlier_pauses`, as a new crawl would. No request may be on its way."""
        self._throttles.clear()

    def requested_pauses_s(self) -> dict[str, float]:
        """Return the seconds that are left of the pause that each host has asked for, by "host:port"."""
        return {slot: host.requested_pause_s for slot, host in self._throttles.items() if host.requested_pause_s}
