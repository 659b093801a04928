"""Leases that are renewed."""

from collections.abc import Iterator

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.store.holder import LeaseHolder
from aggregator.store.keeper import RENEW_AFTER, SAFETY_MARGIN, LeaseKeeper
from aggregator.store.lease import LEASE_DURATION, LeaseHeld, LeaseLost, LeaseManager
from tests.schedule.conftest import Hand

NEVER_S = 3600.0  # its own thread does not look while a test lasts


class Away:
    """An index that may be away."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self.is_away = False

    def __getattr__(self, name: str) -> object:
        if self.is_away:
            raise IndexUnavailable("the index is away; try later")
        return getattr(self._index, name)


@pytest.fixture
def away(index: Index) -> Away:
    """The index, which can be taken away."""
    return Away(index)


@pytest.fixture
def lost() -> list[LeaseLost]:
    """What was lost."""
    return []


@pytest.fixture
def keeper(away: Away, clock: Hand, lost: list[LeaseLost]) -> Iterator[LeaseKeeper]:
    """It looks when it is told to."""
    kept = LeaseKeeper(LeaseManager(away, LeaseHolder("first"), clock), lost.append, NEVER_S)  # type: ignore[arg-type]
    yield kept
    away.is_away = False
    kept.close()


def test_what_is_held_stays_held(keeper: LeaseKeeper, index: Index, clock: Hand, lost: list[LeaseLost]) -> None:
    keeper.acquire("a")
    for _ in range(20):
        clock.pass_(seconds=RENEW_AFTER.total_seconds())
        keeper.renew_due()
    with pytest.raises(LeaseHeld):
        LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    assert not lost


def test_an_index_that_is_away_for_a_moment_is_asked_again(
    keeper: LeaseKeeper, away: Away, clock: Hand, lost: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    away.is_away = True
    clock.pass_(seconds=RENEW_AFTER.total_seconds())
    keeper.renew_due()
    away.is_away = False
    clock.pass_(seconds=10)
    keeper.renew_due()
    held = keeper.held("a")
    assert held is not None
    assert held.until == clock() + LEASE_DURATION
    assert lost == []


def test_who_cannot_renew_stops_before_another_may_begin(
    keeper: LeaseKeeper, away: Away, index: Index, clock: Hand, lost: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    away.is_away = True
    while not lost:
        clock.pass_(seconds=5)
        keeper.renew_due()
    with pytest.raises(LeaseHeld):
        LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    clock.pass_(seconds=SAFETY_MARGIN.total_seconds())
    assert LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    assert keeper.held("a") is None


def test_a_holder_that_slept_too_long_notices_that_another_has_it(
    keeper: LeaseKeeper, index: Index, clock: Hand, lost: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    clock.pass_(hours=8)
    LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    keeper.renew_due()
    assert ["second" in str(error) for error in lost] == [True]


def test_a_holder_that_slept_and_was_not_missed_goes_on(
    keeper: LeaseKeeper, clock: Hand, lost: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    clock.pass_(hours=8)
    keeper.renew_due()
    assert keeper.held("a")
    assert not lost


def test_one_process_does_not_begin_the_same_twice(keeper: LeaseKeeper) -> None:
    keeper.acquire("a")
    with pytest.raises(LeaseHeld, match="this process"):
        keeper.acquire("a")


def test_all_is_released_at_the_end(keeper: LeaseKeeper, index: Index, clock: Hand) -> None:
    keeper.acquire("a")
    keeper.acquire("b")
    keeper.close()
    second = LeaseManager(index, LeaseHolder("second"), clock)
    assert {second.acquire(key).holder.name for key in "ab"} == {"second"}


def test_a_release_while_the_index_is_away_is_no_error(keeper: LeaseKeeper, away: Away) -> None:
    keeper.acquire("a")
    away.is_away = True
    keeper.release("a")
    assert keeper.held("a") is None
