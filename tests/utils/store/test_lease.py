"""Acquiring, renewing and releasing leases."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.index import Index
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import LEASE_DURATION, LeaseHeld, LeaseLost, LeaseManager, active_leases
from tests.support.clock import NOON, FakeClock


def make_manager(index: Index, clock: FakeClock, name: str) -> LeaseManager:
    return LeaseManager(index, LeaseHolder(name), clock)


def test_the_error_for_a_held_lease_names_the_holder_and_the_start_time(index: Index, clock: FakeClock) -> None:
    make_manager(index, clock, "first").acquire("crawl quill")
    clock.advance(seconds=60)
    with pytest.raises(LeaseHeld, match="crawl quill: held by first since 2026-11-25 12:00:00 UTC"):
        make_manager(index, clock, "second").acquire("crawl quill")


def test_other_keys_are_free(index: Index, clock: FakeClock) -> None:
    first = make_manager(index, clock, "first")
    assert {first.acquire("a").key, make_manager(index, clock, "second").acquire("b").key} == active_leases(
        index, NOON
    ).keys()


def test_a_released_lease_can_be_acquired_at_once(index: Index, clock: FakeClock) -> None:
    first = make_manager(index, clock, "first")
    first.release(first.acquire("a"))
    assert make_manager(index, clock, "second").acquire("a").holder.name == "second"


def test_a_lease_that_is_not_renewed_expires(index: Index, clock: FakeClock) -> None:
    first, second = (make_manager(index, clock, name) for name in ("first", "second"))
    lease = first.acquire("a")
    clock.advance(seconds=LEASE_DURATION.total_seconds())
    second_lease = second.acquire("a")
    with pytest.raises(LeaseLost, match="held by second"):
        first.renew(lease)
    first.release(lease)
    assert active_leases(index, clock()) == {"a": second_lease}


def test_a_renewed_lease_stays_held(index: Index, clock: FakeClock) -> None:
    first = make_manager(index, clock, "first")
    lease = first.acquire("a")
    for _ in range(10):
        clock.advance(seconds=30)
        lease = first.renew(lease)
    with pytest.raises(LeaseHeld):
        make_manager(index, clock, "second").acquire("a")
    assert lease.since == NOON
    assert lease.until == NOON + timedelta(minutes=5) + LEASE_DURATION


def test_tokens_increase_across_renewals_releases_and_holders(index: Index, clock: FakeClock) -> None:
    first, second = (make_manager(index, clock, name) for name in ("first", "second"))
    original = first.acquire("a")
    renewed = first.renew(original)
    first.release(renewed)
    assert original.token < renewed.token < second.acquire("a").token


def test_a_renewal_can_be_repeated_after_a_lost_response(index: Index, clock: FakeClock) -> None:
    first = make_manager(index, clock, "first")
    original = first.acquire("a")
    renewed = first.renew(original)
    assert first.renew(original).token > renewed.token


def test_a_holder_can_acquire_its_own_lease_again(index: Index, clock: FakeClock) -> None:
    first = make_manager(index, clock, "first")
    original = first.acquire("beat")
    assert first.acquire("beat").token > original.token


def test_exactly_one_concurrent_caller_acquires_the_lease(index: Index, clock: FakeClock) -> None:
    def try_to_acquire(number: int) -> bool:
        try:
            make_manager(index, clock, f"holder {number}").acquire("a")
        except LeaseHeld:
            return False
        return True

    with ThreadPoolExecutor(8) as pool:
        assert sum(pool.map(try_to_acquire, range(40))) == 1


def test_the_lease_of_a_dead_process_on_this_machine_is_free(index: Index, clock: FakeClock) -> None:
    dead = replace(LeaseHolder.current(), name="dead", started="long ago")
    LeaseManager(index, dead, clock).acquire("a")
    assert not active_leases(index, clock())
    assert make_manager(index, clock, "second").acquire("a")


def test_a_lease_from_another_machine_is_held_regardless_of_local_pids(index: Index, clock: FakeClock) -> None:
    elsewhere = replace(LeaseHolder.current(), name="elsewhere", namespace="another boot", started="long ago")
    LeaseManager(index, elsewhere, clock).acquire("a")
    with pytest.raises(LeaseHeld, match="elsewhere"):
        make_manager(index, clock, "second").acquire("a")
