"""What was done when."""

from aggregator.index import Index
from aggregator.schedule.timing.history import JobHistory, JobRecord
from aggregator.schedule.timing.rhythm import Rhythm
from tests.schedule.conftest import NOON, Hand


def test_a_job_that_was_never_begun_has_no_past(index: Index) -> None:
    assert JobHistory(index).get("digest") is None


def test_a_turn_counts_as_cut_off_until_it_ends(index: Index, clock: Hand) -> None:
    pasts = JobHistory(index)
    pasts.record_start("digest", NOON, "me", 1)
    assert pasts.get("digest") == JobRecord(NOON, NOON, "me", 1, failures=1)
    clock.pass_(minutes=1)
    pasts.record_end("digest", clock(), 1, "written", failed=False, rhythm=None)
    assert pasts.all() == {"digest": JobRecord(NOON, NOON, "me", 1, clock(), "written")}


def test_failures_are_counted_until_one_succeeds(index: Index) -> None:
    pasts = JobHistory(index)
    counted = []
    for token, failed in enumerate((True, True, False, True), 1):
        pasts.record_start("a", NOON, "me", token)
        pasts.record_end("a", NOON, token, "", failed=failed, rhythm=None)
        past = pasts.get("a")
        counted.append(past.failures if past else None)
    assert counted == [1, 2, 0, 1]


def test_who_has_lost_the_lease_writes_nothing_over_its_successor(index: Index) -> None:
    pasts = JobHistory(index)
    pasts.record_start("a", NOON, "slow", 1)
    pasts.record_start("a", NOON, "successor", 2)
    pasts.record_end("a", NOON, 1, "of the slow one", failed=False, rhythm=None)
    past = pasts.get("a")
    assert past is not None
    assert past.by == "successor"
    assert past.ended is None
    assert past.account == ""


def test_a_rhythm_is_kept_by_a_turn_that_learns_none(index: Index) -> None:
    pasts = JobHistory(index)
    for token, rhythm in ((1, Rhythm(33.0)), (2, None)):
        pasts.record_start("crawl a", NOON, "me", token)
        pasts.record_end("crawl a", NOON, token, "", failed=False, rhythm=rhythm)
    past = pasts.get("crawl a")
    assert past is not None
    assert past.rhythm == Rhythm(33.0)


def test_a_rhythm_learnt_after_the_turn_is_kept_with_the_longest_pause(index: Index) -> None:
    pasts = JobHistory(index)
    pasts.record_start("crawl a", NOON, "one", 1)
    pasts.record_end("crawl a", NOON, 1, "", failed=False, rhythm=Rhythm(longest_s=600.0))
    pasts.record_rhythm("crawl a", 1, Rhythm(33.0))
    past = pasts.get("crawl a")
    assert past
    assert past.rhythm == Rhythm(33.0, longest_s=600.0)


def test_a_rhythm_learnt_during_the_next_turn_is_left_to_that_turn(index: Index) -> None:
    pasts = JobHistory(index)
    pasts.record_start("crawl a", NOON, "one", 1)
    pasts.record_end("crawl a", NOON, 1, "", failed=False, rhythm=Rhythm(8.0))
    pasts.record_start("crawl a", NOON, "other", 2)
    pasts.record_rhythm("crawl a", 1, Rhythm(33.0))
    past = pasts.get("crawl a")
    assert past
    assert past.rhythm == Rhythm(8.0)
