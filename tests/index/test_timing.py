"""Timing the calls of an index."""

from pathlib import Path

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Search, open_index
from aggregator.index.timing import with_timing
from tests.support.stories import make_story


def test_timed_calls_are_reported_and_return_their_results(tmp_path: Path) -> None:
    calls: list[tuple[str, bool]] = []
    index = with_timing(open_index(f"embedded:{tmp_path}"), lambda name, seconds, failed: calls.append((name, failed)))
    index.put([make_story("a", "Zora")])
    index.refresh()
    assert index.search(Search()).total == 1
    index.close()
    assert calls == [("put", False), ("search", False)]


def test_a_call_to_an_unavailable_index_is_reported_as_failed() -> None:
    class UnavailableIndex:
        def get(self, ids: object) -> None:
            raise IndexUnavailable("away")

    calls: list[tuple[str, bool]] = []
    index = with_timing(UnavailableIndex(), lambda name, seconds, failed: calls.append((name, failed)))  # type: ignore[arg-type]
    with pytest.raises(IndexUnavailable):
        index.get(["a"])
    assert calls == [("get", True)]
