from pathlib import Path

import pytest

from aggregator.index.embedded.fulltext import FulltextIndex, FulltextSnapshot
from aggregator.index.embedded.snapshots import KEEP_ALIVE_S, MAX_SNAPSHOTS, SnapshotCache


@pytest.fixture
def fulltext(tmp_path: Path) -> FulltextIndex:
    return FulltextIndex(tmp_path)


def test_a_state_is_kept_for_its_time_after_each_page(fulltext: FulltextIndex) -> None:
    now = [0.0]
    snapshots, one, other = SnapshotCache(lambda: now[0]), fulltext.snapshot(), fulltext.snapshot()
    snapshots.keep(one)
    snapshots.keep(other)
    now[0] = KEEP_ALIVE_S - 1
    snapshots.keep(one)
    assert snapshots.get(one.id) == one
    assert snapshots.get(other.id) == other
    assert snapshots.get("") is None
    now[0] = KEEP_ALIVE_S
    assert snapshots.get(one.id) == one
    assert snapshots.get(other.id) is None
    now[0] = 2 * KEEP_ALIVE_S
    assert snapshots.get(one.id) is None


def test_no_more_states_are_kept_than_fit(fulltext: FulltextIndex) -> None:
    snapshots = SnapshotCache(lambda: 0.0)
    made: list[FulltextSnapshot] = [fulltext.snapshot() for _ in range(MAX_SNAPSHOTS + 1)]
    for one in made:
        snapshots.keep(one)
    assert [snapshots.get(one.id) for one in made] == [None, *made[1:]]
