from itertools import count

from aggregator.service.cache import MAX_ENTRIES, ResultCache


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
