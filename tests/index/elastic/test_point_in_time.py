"""Sharing points in time between searches, with a fake server."""

from typing import cast

import pytest

from aggregator.index.elastic.point_in_time import KEEP_ALIVE_S, SHARING_WINDOW_S, PointInTimePool
from aggregator.index.elastic.server import ElasticServer


class _Server:
    """Notes which states it keeps."""

    max_optional_points_in_time = None

    def __init__(self) -> None:
        self.made, self.kept = 0, set[str]()

    def open_point_in_time(self, index: str, keep_s: int) -> str:
        self.made += 1
        self.kept.add(f"{index}{self.made}")
        return f"{index}{self.made}"

    def close_point_in_time(self, state: str) -> None:
        self.kept.remove(state)


@pytest.fixture
def server() -> _Server:
    return _Server()


@pytest.fixture
def now() -> list[float]:
    return [100.0]


@pytest.fixture
def states(server: _Server, now: list[float]) -> PointInTimePool:
    return PointInTimePool(cast(ElasticServer, server), "s", lambda: now[0])


def test_searches_that_begin_together_share_a_state_until_the_last_has_ended(
    states: PointInTimePool, server: _Server
) -> None:
    assert [states.acquire(), states.acquire()] == ["s1", "s1"]
    states.release("s1")
    assert server.kept == {"s1"}
    states.release("s1")
    assert server.kept == set()
    assert states.acquire() == "s2"


def test_a_later_search_begins_in_a_state_of_its_own(
    states: PointInTimePool, server: _Server, now: list[float]
) -> None:
    states.acquire()
    now[0] += SHARING_WINDOW_S
    assert states.acquire() == "s2"
    assert server.kept == {"s1", "s2"}


def test_a_search_sees_what_this_process_refreshed_before_it(states: PointInTimePool) -> None:
    states.acquire()
    PointInTimePool.refresh_count += 1
    assert states.acquire() == "s2"


def test_the_state_of_another_process_is_not_taken_from_its_readers(states: PointInTimePool, server: _Server) -> None:
    server.open_point_in_time("other", KEEP_ALIVE_S)
    states.release("other1")
    assert server.kept == {"other1"}


def test_a_state_that_nobody_ends_is_forgotten_when_the_server_has_let_it_go(
    states: PointInTimePool, server: _Server, now: list[float]
) -> None:
    states.acquire()
    now[0] += KEEP_ALIVE_S
    states.acquire()
    states.release("s1")
    assert server.kept == {"s1", "s2"}


def test_a_point_in_time_can_be_shared_while_it_is_recent_and_in_use(states: PointInTimePool, now: list[float]) -> None:
    assert not states.can_share()
    first = states.acquire()
    assert states.can_share()
    states.release(first)
    assert not states.can_share()
    states.acquire()
    now[0] += 2 * SHARING_WINDOW_S
    assert not states.can_share()
