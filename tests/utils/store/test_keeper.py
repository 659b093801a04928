"""Renewing leases automatically."""

import threading
from collections.abc import Iterator

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.keeper import RENEW_AFTER, SAFETY_MARGIN, LeaseKeeper
from aggregator.utils.store.lease import LEASE_DURATION, LeaseHeld, LeaseLost, LeaseManager
from tests.support.clock import FakeClock
from tests.support.project import wait_until

NEVER_S = 3600.0  # an interval so long that the keeper's thread never renews during a test


class FlakyIndex:
    """Wraps an index, and fails every call while `is_down` is set."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self.is_down = False

    def __getattr__(self, name: str) -> object:
        if self.is_down:
            raise IndexUnavailable("the index is down; try later")
        return getattr(self._index, name)


@pytest.fixture
def flaky_index(index: Index) -> FlakyIndex:
    return FlakyIndex(index)


@pytest.fixture
def losses() -> list[LeaseLost]:
    """The errors for the leases that the keeper lost."""
    return []


@pytest.fixture
def keeper(flaky_index: FlakyIndex, clock: FakeClock, losses: list[LeaseLost]) -> Iterator[LeaseKeeper]:
    """A keeper that renews only when the test calls `renew_due`."""
    keeper = LeaseKeeper(LeaseManager(flaky_index, LeaseHolder("first"), clock), losses.append, NEVER_S)  # type: ignore[arg-type]
    yield keeper
    flaky_index.is_down = False
    keeper.close()


def test_a_lease_is_renewed_before_it_expires(
    keeper: LeaseKeeper, index: Index, clock: FakeClock, losses: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    for _ in range(20):
        clock.advance(seconds=RENEW_AFTER.total_seconds())
        keeper.renew_due()
    with pytest.raises(LeaseHeld):
        LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    assert not losses


def test_a_renewal_is_retried_after_a_short_outage(
    keeper: LeaseKeeper, flaky_index: FlakyIndex, clock: FakeClock, losses: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    flaky_index.is_down = True
    clock.advance(seconds=RENEW_AFTER.total_seconds())
    keeper.renew_due()
    flaky_index.is_down = False
    clock.advance(seconds=10)
    keeper.renew_due()
    lease = keeper.held("a")
    assert lease is not None
    assert lease.until == clock() + LEASE_DURATION
    assert losses == []


def test_a_holder_that_cannot_renew_gives_up_before_the_lease_expires(
    keeper: LeaseKeeper, flaky_index: FlakyIndex, index: Index, clock: FakeClock, losses: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    flaky_index.is_down = True
    while not losses:
        clock.advance(seconds=5)
        keeper.renew_due()
    with pytest.raises(LeaseHeld):
        LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    clock.advance(seconds=SAFETY_MARGIN.total_seconds())
    assert LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    assert keeper.held("a") is None


def test_a_suspended_holder_notices_that_another_took_the_lease(
    keeper: LeaseKeeper, index: Index, clock: FakeClock, losses: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    clock.advance(hours=8)
    LeaseManager(index, LeaseHolder("second"), clock).acquire("a")
    keeper.renew_due()
    (error,) = losses
    assert "second" in str(error)


def test_a_suspended_holder_keeps_a_lease_that_nobody_took(
    keeper: LeaseKeeper, clock: FakeClock, losses: list[LeaseLost]
) -> None:
    keeper.acquire("a")
    clock.advance(hours=8)
    keeper.renew_due()
    assert keeper.held("a")
    assert not losses


def test_a_process_cannot_acquire_the_same_lease_twice(keeper: LeaseKeeper) -> None:
    keeper.acquire("a")
    with pytest.raises(LeaseHeld, match="this process"):
        keeper.acquire("a")


def test_closing_releases_all_leases(keeper: LeaseKeeper, index: Index, clock: FakeClock) -> None:
    keeper.acquire("a")
    keeper.acquire("b")
    keeper.close()
    second = LeaseManager(index, LeaseHolder("second"), clock)
    assert {second.acquire(key).holder.name for key in "ab"} == {"second"}


def test_a_release_during_an_outage_does_not_raise(keeper: LeaseKeeper, flaky_index: FlakyIndex) -> None:
    keeper.acquire("a")
    flaky_index.is_down = True
    keeper.release("a")
    assert keeper.held("a") is None


@pytest.mark.parametrize("is_renewing", [False, True])
def test_closing_waits_for_a_silent_index_only_once(keeper, index, clock, monkeypatch, is_renewing):
    requests = []

    def time_out(*arguments):
        requests.append(arguments)
        if is_renewing:  # the keeper is closed while this request waits
            closer.start()
            wait_until(lambda: not thread.is_alive())
        raise IndexUnavailable("no answer")

    threads = set(threading.enumerate())
    for key in "abc":
        keeper.acquire(key)
    (thread,) = (each for each in set(threading.enumerate()) - threads if each.name == "leases")
    closer = threading.Thread(target=keeper.close)
    monkeypatch.setattr(index, "put_entry", time_out)
    monkeypatch.setattr(index, "delete_entry", time_out)
    if is_renewing:
        clock.advance(seconds=RENEW_AFTER.total_seconds())
        keeper.renew_due()
    else:
        closer.start()
    closer.join()
    assert len(requests) == 1
