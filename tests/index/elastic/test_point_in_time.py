"""Sharing points in time between searches, with a fake server."""

from typing import cast

import pytest

from aggregator.index.elastic.point_in_time import KEEP_ALIVE_S, SHARING_WINDOW_S, PointInTimePool
from aggregator.index.elastic.server import ElasticServer


class FakeServer:
    """Records which points in time are open."""

    max_optional_points_in_time = None

    def __init__(self) -> None:
        self.opened_count = 0
        self.open_ids: set[str] = set()

    def open_point_in_time(self, index: str, keep_s: int) -> str:
        self.opened_count += 1
        self.open_ids.add(f"{index}{self.opened_count}")
        return f"{index}{self.opened_count}"

    def close_point_in_time(self, point_in_time_id: str) -> None:
        self.open_ids.remove(point_in_time_id)


@pytest.fixture
def server() -> FakeServer:
    return FakeServer()


@pytest.fixture
def now() -> list[float]:
    return [100.0]


@pytest.fixture
def pool(server: FakeServer, now: list[float]) -> PointInTimePool:
    return PointInTimePool(cast(ElasticServer, server), "s", lambda: now[0])


def test_simultaneous_searches_share_a_point_in_time_until_the_last_one_ends(
    pool: PointInTimePool, server: FakeServer
) -> None:
    assert [pool.acquire(), pool.acquire()] == ["s1", "s1"]
    pool.release("s1")
    assert server.open_ids == {"s1"}
    pool.release("s1")
    assert server.open_ids == set()
    assert pool.acquire() == "s2"


def test_a_later_search_gets_a_new_point_in_time(pool: PointInTimePool, server: FakeServer, now: list[float]) -> None:
    pool.acquire()
    now[0] += SHARING_WINDOW_S
    assert pool.acquire() == "s2"
    assert server.open_ids == {"s1", "s2"}


def test_a_search_after_a_refresh_gets_a_new_point_in_time(pool: PointInTimePool) -> None:
    pool.acquire()
    PointInTimePool.refresh_count += 1
    assert pool.acquire() == "s2"


def test_a_search_after_a_change_by_another_process_gets_a_new_point_in_time(pool: PointInTimePool) -> None:
    pool.acquire()
    pool.stop_sharing()
    assert pool.acquire() == "s2"


def test_the_point_in_time_of_another_process_is_not_closed(pool: PointInTimePool, server: FakeServer) -> None:
    server.open_point_in_time("other", KEEP_ALIVE_S)
    pool.release("other1")
    assert server.open_ids == {"other1"}


def test_an_expired_point_in_time_is_forgotten(pool: PointInTimePool, server: FakeServer, now: list[float]) -> None:
    pool.acquire()
    now[0] += KEEP_ALIVE_S
    pool.acquire()
    pool.release("s1")
    assert server.open_ids == {"s1", "s2"}


def test_a_point_in_time_can_be_shared_while_it_is_recent_and_in_use(pool: PointInTimePool, now: list[float]) -> None:
    assert not pool.can_share()
    first = pool.acquire()
    assert pool.can_share()
    pool.release(first)
    assert not pool.can_share()
    pool.acquire()
    now[0] += 2 * SHARING_WINDOW_S
    assert not pool.can_share()
