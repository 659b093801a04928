"""The cache of full-text snapshots that paging uses."""

from pathlib import Path

import pytest

from aggregator.index.embedded.fulltext import FulltextIndex, FulltextSnapshot
from aggregator.index.embedded.search import KEEP_ALIVE_S, MAX_SNAPSHOTS, SnapshotCache


@pytest.fixture
def fulltext(tmp_path: Path) -> FulltextIndex:
    return FulltextIndex(tmp_path)


def test_a_snapshot_expires_unless_it_is_renewed(fulltext: FulltextIndex) -> None:
    now = [0.0]
    cache, renewed, unused = SnapshotCache(lambda: now[0]), fulltext.snapshot(), fulltext.snapshot()
    cache.keep(renewed)
    cache.keep(unused)
    now[0] = KEEP_ALIVE_S - 1
    cache.keep(renewed)
    assert cache.get(renewed.id) == renewed
    assert cache.get(unused.id) == unused
    assert cache.get("") is None
    now[0] = KEEP_ALIVE_S
    assert cache.get(renewed.id) == renewed
    assert cache.get(unused.id) is None
    now[0] = 2 * KEEP_ALIVE_S
    assert cache.get(renewed.id) is None


def test_the_oldest_snapshot_is_dropped_when_the_cache_is_full(fulltext: FulltextIndex) -> None:
    cache = SnapshotCache(lambda: 0.0)
    snapshots: list[FulltextSnapshot] = [fulltext.snapshot() for _ in range(MAX_SNAPSHOTS + 1)]
    for snapshot in snapshots:
        cache.keep(snapshot)
    assert [cache.get(snapshot.id) for snapshot in snapshots] == [None, *snapshots[1:]]
