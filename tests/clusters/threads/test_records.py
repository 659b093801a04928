"""The stored merges of threads, and the events that an editor has placed."""

import pytest

from aggregator.clusters.threads.records import MERGES, PINS, current_thread_id, forget_merge, read_pins


def test_merges_are_followed_to_the_last_thread(index):
    MERGES.put(index, "first", "second")
    MERGES.put(index, "second", "third")
    assert current_thread_id(index, "first") == "third"


@pytest.mark.parametrize("thread", ["", "x" * 5_000], ids=["empty", "too long"])
def test_an_invalid_thread_id_is_returned_unchanged(index, thread):
    assert current_thread_id(index, thread) == thread


def test_a_merge_is_forgotten_only_if_its_target_matches(index):
    MERGES.put(index, "small", "large")
    forget_merge(index, "small", into="another")
    assert current_thread_id(index, "small") == "large"
    for _ in range(2):
        forget_merge(index, "small", into="large")
        assert current_thread_id(index, "small") == "small"


def test_a_pin_follows_the_merge_of_its_thread(index):
    PINS.put(index, "placed", "small")
    PINS.put(index, "taken-out", None)
    MERGES.put(index, "small", "large")
    assert read_pins(index) == {"placed": "large", "taken-out": None}
