"""The record of each job's last run."""

from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.crawl.schedule.timing.rhythm import Rhythm
from aggregator.index import Index
from tests.support.clock import NOON, FakeClock


def test_a_job_that_never_ran_has_no_record(index: Index) -> None:
    assert JobHistory(index).get("digest") is None


def test_a_run_counts_as_failed_until_it_ends(index: Index, clock: FakeClock) -> None:
    history = JobHistory(index)
    history.record_start("digest", NOON, "me", 1)
    assert history.get("digest") == JobRecord(NOON, NOON, "me", 1, failures=1, unfinished=1)
    clock.advance(minutes=1)
    history.record_end("digest", clock(), 1, "written", failed=False, rhythm=None)
    assert history.all() == {"digest": JobRecord(NOON, NOON, "me", 1, clock(), "written", succeeded=clock())}


def test_a_success_resets_the_failure_count(index: Index) -> None:
    history = JobHistory(index)
    failure_counts = []
    for token, failed in enumerate((True, True, False, True), 1):
        history.record_start("a", NOON, "me", token)
        history.record_end("a", NOON, token, "", failed=failed, rhythm=None)
        record = history.get("a")
        failure_counts.append(record.failures if record else None)
    assert failure_counts == [1, 2, 0, 1]


def test_a_run_that_lost_its_lease_does_not_overwrite_the_next_run(index: Index) -> None:
    history = JobHistory(index)
    history.record_start("a", NOON, "slow", 1)
    history.record_start("a", NOON, "successor", 2)
    history.record_end("a", NOON, 1, "of the slow one", failed=False, rhythm=None)
    record = history.get("a")
    assert record is not None
    assert record.by == "successor"
    assert record.ended is None
    assert record.account == ""


def test_a_run_without_a_rhythm_keeps_the_previous_one(index: Index) -> None:
    history = JobHistory(index)
    for token, rhythm in ((1, Rhythm(33.0)), (2, None)):
        history.record_start("crawl a", NOON, "me", token)
        history.record_end("crawl a", NOON, token, "", failed=False, rhythm=rhythm)
    record = history.get("crawl a")
    assert record is not None
    assert record.rhythm == Rhythm(33.0)


def test_a_rhythm_recorded_after_the_run_keeps_the_longest_interval(index: Index) -> None:
    history = JobHistory(index)
    history.record_start("crawl a", NOON, "one", 1)
    history.record_end("crawl a", NOON, 1, "", failed=False, rhythm=Rhythm(longest_s=600.0))
    history.record_rhythm("crawl a", 1, Rhythm(33.0))
    record = history.get("crawl a")
    assert record
    assert record.rhythm == Rhythm(33.0, longest_s=600.0)


def test_a_rhythm_is_ignored_once_the_next_run_has_started(index: Index) -> None:
    history = JobHistory(index)
    history.record_start("crawl a", NOON, "one", 1)
    history.record_end("crawl a", NOON, 1, "", failed=False, rhythm=Rhythm(8.0))
    history.record_start("crawl a", NOON, "other", 2)
    history.record_rhythm("crawl a", 1, Rhythm(33.0))
    record = history.get("crawl a")
    assert record
    assert record.rhythm == Rhythm(8.0)
