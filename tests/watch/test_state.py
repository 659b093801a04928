"""The claim that lets only one process check a watch, and the state that it guards."""

import pytest

from aggregator.watch.bulletin import OutgoingBulletin
from aggregator.watch.state import (
    CLAIM_TIMEOUT,
    MAX_CLAIM_AHEAD,
    ChannelFailure,
    ClaimedWatch,
    ClaimLost,
    WatchState,
    load_bulletins,
    load_state,
    suspended_channels,
)
from tests.support.bulletins import BULLETIN
from tests.support.durations import MINUTE
from tests.support.newsroom import NOON

EXPIRY = NOON + CLAIM_TIMEOUT


@pytest.mark.parametrize(
    ("now", "is_free"),
    [
        (EXPIRY - MINUTE, False),
        (EXPIRY, True),
        (EXPIRY - MAX_CLAIM_AHEAD, False),
        (EXPIRY - MAX_CLAIM_AHEAD - MINUTE, True),
    ],
    ids=["held", "expired", "slightly ahead", "from a wrong clock"],
)
def test_a_claim_blocks_other_processes_until_it_expires(index, now, is_free):
    ClaimedWatch.claim(index, "harbour", NOON)
    assert (ClaimedWatch.claim(index, "harbour", now) is not None) is is_free


def test_a_process_that_loses_the_race_for_a_claim_gets_none(index, monkeypatch):
    monkeypatch.setattr(index, "put_entry", lambda *_: None)
    assert ClaimedWatch.claim(index, "harbour", NOON) is None


def test_a_claim_that_was_taken_over_cannot_be_renewed(index):
    expired = ClaimedWatch.claim(index, "harbour", NOON)
    ClaimedWatch.claim(index, "harbour", EXPIRY)
    with pytest.raises(ClaimLost):
        expired.renew(EXPIRY)


def test_an_update_that_conflicts_with_another_write_is_retried(index, monkeypatch):
    claimed = ClaimedWatch.claim(index, "harbour", NOON)
    monkeypatch.setattr(index, "put_entry", lambda *_: monkeypatch.undo())
    claimed.release()
    assert load_state(index, "harbour").holder == ""


def test_failures_are_recorded_per_channel():
    first, second = (ChannelFailure(channel, 1, NOON, NOON, "timeout") for channel in "ab")
    state = WatchState().with_failure("a", first).with_failure("b", second)
    assert state.failure_of("b") == second
    assert state.with_failure("a", None).health == (second,)


def test_a_rechecked_cluster_moves_to_the_end_of_the_fingerprints():
    state = WatchState(states={"a": "1", "b": "1"}).with_fingerprints({"a": "2"})
    assert list(state.states.items()) == [("b", "1"), ("a", "2")]


def test_suspended_channels_can_be_listed_for_named_watches(subscriber):
    failure = ChannelFailure("mail:ada@example.org", 8, NOON, NOON, "timeout", parked=NOON)
    for name in ("first", "second"):
        subscriber.watch(name)
        claimed = ClaimedWatch.claim(subscriber.index, name, NOON)
        claimed.update_state(lambda state: state.with_failure(failure.channel, failure))
    assert len(list(suspended_channels(subscriber.index))) == 2
    assert list(suspended_channels(subscriber.index, ["second"])) == ["second mail:ada@example.org: timeout"]


def test_no_bulletin_is_stored_for_a_watch_that_was_removed(index):
    claimed = ClaimedWatch.claim(index, "harbour", NOON)
    with pytest.raises(ClaimLost, match="was removed"):
        claimed.add(OutgoingBulletin(BULLETIN, ()))
    assert load_bulletins(index, "harbour") == []
