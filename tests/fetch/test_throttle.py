"""Per-host throttling, tested with a fake clock."""

import asyncio
import time
from collections.abc import Callable
from unittest.mock import Mock

import pytest

from aggregator.fetch import host_pauses
from aggregator.fetch.failures import HostSkipped, Stopped, TooLarge
from aggregator.fetch.throttle import MAX_BLOCKED, MAX_BUSY, MAX_FAILURES, HostThrottle, HostThrottles
from aggregator.index import Index


class FakeClock:
    """A clock that advances only in `sleep`."""

    def __init__(self) -> None:
        self.now_s = 1000.0

    def __call__(self) -> float:
        return self.now_s

    async def sleep(self, time_s: float) -> None:
        until = self.now_s + time_s
        await asyncio.sleep(0)
        self.now_s = max(self.now_s, until)


def make_throttle(
    clock: FakeClock, limit: int = 2, pause_max_s: float = 100.0, is_stopping: Callable[[], bool] = lambda: False
) -> HostThrottle:
    return HostThrottle("news.example:80", limit, pause_max_s, is_stopping, clock, clock.sleep)


async def measure_start_times(throttle: HostThrottle, clock: FakeClock, count: int) -> list[float]:
    """Make concurrent requests, and return when each was allowed to start, in seconds from now."""
    start_s, start_times = clock.now_s, list[float]()

    async def request() -> None:
        async with throttle.acquire():
            start_times.append(clock.now_s - start_s)

    await asyncio.gather(*(request() for _ in range(count)))
    return start_times


def test_concurrent_requests_never_exceed_the_limit() -> None:
    async def check() -> None:
        throttle, active, max_active = make_throttle(FakeClock(), limit=3), 0, 0

        async def request() -> None:
            nonlocal active, max_active
            async with throttle.acquire():
                active += 1
                max_active = max(max_active, active)
                for _ in range(5):
                    await asyncio.sleep(0)
                active -= 1

        await asyncio.gather(*(request() for _ in range(20)))
        assert max_active == 3

    asyncio.run(check())


def test_requests_start_immediately_without_a_delay() -> None:
    async def check() -> None:
        clock = FakeClock()
        assert await measure_start_times(make_throttle(clock), clock, 5) == [0.0] * 5

    asyncio.run(check())


def test_the_delay_applies_between_all_requests() -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock, limit=4)
        throttle.delay_s = 2.0
        assert await measure_start_times(throttle, clock, 4) == [0.0, 2.0, 4.0, 6.0]

    asyncio.run(check())


def test_the_longest_pause_delays_all_requests() -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock)
        throttle.obey_retry_after(7.0)
        throttle.pause(3.0)
        assert await measure_start_times(throttle, clock, 3) == [7.0] * 3

    asyncio.run(check())


def test_a_new_pause_extends_the_wait_of_a_pending_request() -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock)
        throttle.pause(2.0)
        waiting = asyncio.ensure_future(measure_start_times(throttle, clock, 1))
        await asyncio.sleep(0)
        throttle.pause(9.0)
        assert await waiting == [9.0]

    asyncio.run(check())


def test_a_host_is_skipped_if_its_retry_after_exceeds_the_limit(caplog: pytest.LogCaptureFixture) -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock, pause_max_s=100.0)
        throttle.obey_retry_after(101.0)
        throttle.give_up("something else")
        for _ in range(2):
            with pytest.raises(HostSkipped, match="asks to wait for 101 s"):
                await measure_start_times(throttle, clock, 1)

    asyncio.run(check())
    assert [record.levelname for record in caplog.records] == ["WARNING"]
    assert "news.example:80" in caplog.text


def test_a_host_is_skipped_after_repeated_maximum_pauses() -> None:
    throttle = make_throttle(clock := FakeClock(), pause_max_s=100.0)
    is_usable = []
    for _ in range(4):
        throttle.obey_retry_after(100.0)
        is_usable.append(not throttle.is_given_up)
        clock.now_s += 100.0
    assert is_usable == [True, True, True, False]


def test_simultaneous_retry_after_responses_count_as_one_pause() -> None:
    throttle = make_throttle(FakeClock(), pause_max_s=100.0)
    for _ in range(20):
        throttle.obey_retry_after(90.0)
    assert not throttle.is_given_up


def test_waiting_requests_fail_when_the_crawl_stops() -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock, is_stopping=lambda: clock.now_s > 1005.0)
        throttle.pause(100.0)
        with pytest.raises(Stopped, match="stopped"):
            await measure_start_times(throttle, clock, 1)
        assert clock.now_s < 1007.0

    asyncio.run(check())


def test_a_request_that_need_not_wait_still_starts_while_the_crawl_stops() -> None:
    async def check() -> None:
        clock = FakeClock()
        assert await measure_start_times(make_throttle(clock, is_stopping=lambda: True), clock, 1) == [0.0]

    asyncio.run(check())


async def fail_request(throttle: HostThrottle, error: Exception) -> None:
    with pytest.raises(type(error)):
        async with throttle.acquire():
            raise error


def test_a_host_is_skipped_after_consecutive_failures() -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock)
        for _ in range(MAX_FAILURES):
            await fail_request(throttle, OSError("gone"))
        with pytest.raises(HostSkipped, match="in a row"):
            await measure_start_times(throttle, clock, 1)

    asyncio.run(check())


@pytest.mark.parametrize("is_too_large", [True, False])
def test_any_response_resets_the_failure_count(is_too_large: bool) -> None:
    async def check() -> None:
        clock = FakeClock()
        throttle = make_throttle(clock)
        for _ in range(3):
            for _ in range(MAX_FAILURES - 1):
                await fail_request(throttle, OSError("gone"))
            if is_too_large:
                await fail_request(throttle, TooLarge("too large"))
            else:
                await measure_start_times(throttle, clock, 1)
        assert await measure_start_times(throttle, clock, 1) == [0.0]

    asyncio.run(check())


def test_a_host_is_skipped_after_consecutive_busy_responses() -> None:
    throttle = make_throttle(FakeClock())
    for is_busy in [True] * (MAX_BUSY - 1) + [False] + [True] * (MAX_BUSY - 1):
        throttle.track_busy(is_busy)
    assert not throttle.is_given_up
    throttle.track_busy(is_busy=True)
    assert throttle.is_given_up


def test_each_host_and_port_has_its_own_throttle() -> None:
    throttles = HostThrottles(0, 10.0, lambda: False)
    assert throttles.get("a:80") is throttles.get("a:80")
    assert throttles.get("a:80") is not throttles.get("a:81")


def test_a_host_is_skipped_after_it_has_blocked_several_pages_in_a_row() -> None:
    throttle = make_throttle(FakeClock())
    for _ in range(MAX_BLOCKED):
        assert not throttle.is_given_up
        throttle.track_blocked(True)
    assert throttle.is_given_up


def test_a_stored_pause_that_ends_impossibly_late_is_deleted(index: Index) -> None:
    until_s = time.time() + 2 * host_pauses.MAX_PAUSE_S
    index.put_entry(host_pauses.KIND, "news.example:80", {"until": until_s}, None)
    throttles = Mock(earlier_pauses={})
    host_pauses.restore_pauses(index, throttles)
    assert throttles.earlier_pauses == {}
    assert not index.list_entries(host_pauses.KIND)


def test_blocked_pages_count_only_if_they_come_in_a_row() -> None:
    throttles = HostThrottles(2, 100.0, lambda: False)
    for _ in range(2):
        for _ in range(MAX_BLOCKED - 1):
            throttles.get("a:80").track_blocked(True)
        throttles.get("a:80").track_blocked(False)
    assert not throttles.has_given_up


def test_the_rest_of_the_longest_retry_after_is_kept_for_the_next_crawl() -> None:
    throttle = make_throttle(clock := FakeClock())
    throttle.obey_retry_after(60.0)
    throttle.obey_retry_after(5.0)
    clock.now_s += 20.0
    assert throttle.requested_pause_s == 40.0


def test_a_pause_from_an_earlier_crawl_counts_only_until_it_ends() -> None:
    throttles = HostThrottles(2, 100.0, lambda: False)
    throttles.earlier_pauses = {"ended:80": time.time() - 1, "lasting:80": time.time() + 3600}
    assert not throttles.get("ended:80").is_given_up
    assert throttles.get("lasting:80").is_given_up


def test_a_limit_of_one_request_at_a_time_is_kept() -> None:
    throttle = HostThrottles(1, 100.0, lambda: False).get("a:80")
    steps = []

    async def request() -> None:
        async with throttle.acquire():
            steps.append("start")
            await asyncio.sleep(0)
            steps.append("end")

    async def request_twice() -> None:
        await asyncio.gather(request(), request())

    asyncio.run(request_twice())
    assert steps == ["start", "end", "start", "end"]
