from dataclasses import replace

from aggregator.utils.sized_cache import SizedCache, measure_bytes
from tests.support.stories import make_story


def test_the_least_recently_used_values_make_room() -> None:
    cache = SizedCache[str](max_bytes=30)
    for key in "abc":
        cache.put(key, key, 10)
    cache.get("a")
    cache.put("d", "d", 20)
    assert [cache.get(key) for key in "abcd"] == ["a", None, None, "d"]


def test_a_replaced_value_no_longer_counts() -> None:
    cache = SizedCache[int](max_bytes=20)
    cache.put("other", 1, 10)
    for number in range(5):
        cache.put("key", number, 10)
    assert (cache.get("other"), cache.get("key")) == (1, 4)


def test_a_value_that_is_too_large_removes_only_its_predecessor() -> None:
    cache = SizedCache[str](max_bytes=20)
    cache.put("other", "small", 10)
    cache.put("key", "old", 10)
    cache.put("key", "huge", 21)
    assert (cache.get("other"), cache.get("key")) == ("small", None)


def test_a_value_is_measured_with_its_data_once_and_without_code() -> None:
    story = replace(make_story("one", "A regatta"), body="oar " * 25_000)
    value = [story, {"again": story}, make_story]
    value.append(value)
    assert 100_000 < measure_bytes(value) < 110_000
