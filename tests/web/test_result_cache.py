from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count
from threading import Event, Semaphore

import pytest

from aggregator.web.result_cache import MAX_BYTES, MAX_ENTRIES, ResultCache
from tests.support.waiting import WAIT_LIMIT_S


@contextmanager
def computing(cache: ResultCache, key: str) -> Iterator[None]:
    """Keep another thread busy with the value of a key until the block ends. Its result is "first"."""
    started, may_finish = Event(), Event()

    def compute() -> str:
        started.set()
        assert may_finish.wait(WAIT_LIMIT_S)
        return "first"

    with ThreadPoolExecutor(1) as pool:
        result = pool.submit(cache.get_or_set, key, 10, compute)
        assert started.wait(WAIT_LIMIT_S)
        try:
            yield
        finally:
            may_finish.set()
        assert result.result() == "first"


def test_a_result_is_cached_until_it_expires() -> None:
    now = [0.0]
    cache, counter = ResultCache(lambda: now[0]), count()
    assert [cache.get_or_set("q", 10, lambda: next(counter)) for _ in range(3)] == [0, 0, 0]
    assert cache.get_or_set("other", 10, lambda: next(counter)) == 1
    now[0] = 10.0
    assert cache.get_or_set("q", 10, lambda: next(counter)) == 2


def test_the_oldest_entry_is_evicted_when_the_cache_is_full() -> None:
    cache, counter = ResultCache(lambda: 0.0), count()
    for key in range(MAX_ENTRIES + 1):
        cache.get_or_set(key, 10, lambda: next(counter))
    assert cache.get_or_set(MAX_ENTRIES, 10, lambda: -1) == MAX_ENTRIES
    assert cache.get_or_set(0, 10, lambda: -1) == -1


def test_clearing_removes_all_entries() -> None:
    cache, counter = ResultCache(lambda: 0.0), count()
    assert [cache.get_or_set("q", 10, lambda: next(counter)) for _ in range(2)] == [0, 0]
    cache.clear()
    assert cache.get_or_set("q", 10, lambda: next(counter)) == 1


def test_a_change_of_the_index_invalidates_entries_unless_stale_ones_are_allowed() -> None:
    cache, counter = ResultCache(lambda: 0.0), count()
    cache.set_index_state("one")
    assert [cache.get_or_set("q", 10, lambda: next(counter)) for _ in range(2)] == [0, 0]
    assert cache.get_or_set("slow", 10, lambda: next(counter), allow_stale=True) == 1
    cache.set_index_state("two")
    assert cache.get_or_set("q", 10, lambda: next(counter)) == 2
    assert cache.get_or_set("slow", 10, lambda: next(counter), allow_stale=True) == 1


def test_readers_who_miss_the_same_value_share_one_computation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.web.result_cache.MAX_WAIT_S", WAIT_LIMIT_S)
    now, lookups = [0.0], Semaphore(0)

    def clock() -> float:
        lookups.release()  # a reader who finds an entry checks its age
        return now[0]

    cache = ResultCache(clock)
    cache.get_or_set("q", 10, lambda: "expired")
    now[0] = 10.0
    with ThreadPoolExecutor(4) as pool, computing(cache, "q"):
        while lookups.acquire(blocking=False):
            pass
        results = [pool.submit(cache.get_or_set, "q", 10, lambda: "again") for _ in range(4)]
        assert all(lookups.acquire(timeout=WAIT_LIMIT_S) for _ in results)
    assert [result.result() for result in results] == ["first"] * 4


def test_a_computation_does_not_hold_up_other_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.web.result_cache.MAX_WAIT_S", 2 * WAIT_LIMIT_S)
    cache = ResultCache(lambda: 0.0)
    with computing(cache, "q"):
        assert cache.get_or_set("other", 10, lambda: "second") == "second"


def test_readers_stop_waiting_for_a_computation_that_hangs(monkeypatch: pytest.MonkeyPatch) -> None:
    cache = ResultCache(lambda: 0.0)
    with computing(cache, "q"):
        monkeypatch.setattr("aggregator.web.result_cache.MAX_WAIT_S", 0)
        assert cache.get_or_set("q", 10, lambda: "second") == "second"
        monkeypatch.setattr("aggregator.web.result_cache.MAX_WAIT_S", 2 * WAIT_LIMIT_S)
        cache.clear()
        assert cache.get_or_set("q", 10, lambda: "third") == "third"


def test_a_failed_computation_is_tried_again() -> None:
    cache = ResultCache(lambda: 0.0)
    with pytest.raises(ZeroDivisionError):
        cache.get_or_set("q", 10, lambda: 1 / 0)
    assert cache.get_or_set("q", 10, lambda: 1.0) == 1.0


def test_a_value_that_is_being_computed_does_not_outlive_clearing() -> None:
    cache = ResultCache(lambda: 0.0)
    with computing(cache, "q"):
        cache.clear()
    assert cache.get_or_set("q", 10, lambda: "second", allow_stale=True) == "second"


def test_large_values_evict_each_other() -> None:
    cache = ResultCache(lambda: 0.0)
    for key in "ab":
        cache.get_or_set(key, 10, lambda: ["x" * (MAX_BYTES // 2)])
    assert cache.get_or_set("a", 10, list) == []
