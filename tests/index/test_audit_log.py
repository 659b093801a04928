"""The log of changes."""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.index.audit_log import LOGGED_CHANGES, load_changes, log_change

NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)


@pytest.fixture
def store(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        yield index


def test_the_newest_change_comes_first(store: Index) -> None:
    later = log_change(store, NOW + timedelta(seconds=1), "ana", "watch", "Paused a watch")
    earlier = log_change(store, NOW, "ben", "watch", "Added a watch", details={"watch": "clients"})
    assert load_changes(store) == [later, earlier]
    assert LOGGED_CHANGES.get(store, earlier.id) == earlier


@pytest.mark.parametrize(("viewer", "count"), [("ana", 1), ("ben", 0), ("", 0), (None, 1)])
def test_only_the_owner_and_the_operator_see_a_private_change(store: Index, viewer: str | None, count: int) -> None:
    log_change(store, NOW, "ana", "watch", "Added a watch", owner="ana")
    assert len(load_changes(store, viewer)) == count
