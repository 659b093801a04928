"""Maintenance jobs: the scheduled jobs other than crawls."""

from datetime import datetime, timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.operations.jobs.maintenance import MAINTENANCE_JOBS, JobResult, run_job
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import LeaseHeld, LeaseManager, active_leases
from tests.support.clock import NOON, FakeClock
from tests.support.newsroom import make_full_story


def succeeding_job(index: Index, config: Config, now: datetime) -> str:
    return f"done at {now:%H:%M}"


def failing_job(index: Index, config: Config, now: datetime) -> str:
    raise BadInput("the letter box is full; empty it")


def test_a_run_is_recorded_with_its_process_and_time(index: Index, config: Config, clock: FakeClock) -> None:
    queue.mark_queued(index, "succeeding", clock())
    assert run_job("succeeding", index, config, clock, jobs={"succeeding": succeeding_job}) == JobResult(
        "done at 12:00"
    )
    record = JobHistory(index).get("succeeding")
    assert record is not None
    assert record.began == NOON
    assert record.ended == NOON
    assert record.account == "done at 12:00"
    assert record.failures == 0
    assert "process" in record.by
    assert not active_leases(index, clock())
    assert not queue.queued_jobs(index, clock())


def test_a_failed_run_is_recorded(index: Index, config: Config, clock: FakeClock) -> None:
    assert run_job("failing", index, config, clock, jobs={"failing": failing_job}) == JobResult(
        "the letter box is full; empty it", True
    )
    record = JobHistory(index).get("failing")
    assert record is not None
    assert record.failures == 1


def test_a_leased_job_is_not_started(index: Index, config: Config, clock: FakeClock) -> None:
    LeaseManager(index, LeaseHolder("somebody"), clock).acquire("succeeding")
    with pytest.raises(LeaseHeld, match="somebody"):
        run_job("succeeding", index, config, clock, jobs={"succeeding": succeeding_job})


def test_a_job_that_another_process_has_just_run_is_skipped(index: Index, config: Config, clock: FakeClock) -> None:
    assert run_job("failing", index, config, clock, lambda _: False, {"failing": failing_job}) == JobResult(
        "already run by another process"
    )
    assert JobHistory(index).get("failing") is None


@pytest.mark.usefixtures("small_gazetteer")
def test_every_job_runs_with_an_empty_index_and_with_stories(index: Index, config: Config) -> None:
    for stories in ([], [make_full_story()]):
        index.put(stories)
        for job in MAINTENANCE_JOBS.values():
            assert job(index, config, NOON)


def test_missing_digests_of_the_last_days_are_written_once(index: Index, config: Config, clock: FakeClock) -> None:
    def list_digest_files() -> list[str]:
        return sorted(path.name for path in Path(config.digest_dir).glob("*.html"))

    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert list_digest_files() == ["digest-2026-11-24.html"]
    clock.advance(days=3)
    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert list_digest_files() == [f"digest-2026-11-{day}.html" for day in (24, 25, 26, 27)]
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == "all are written; the general digest has no recipient"


def test_a_short_pause_skips_no_day(index: Index, config: Config, clock: FakeClock) -> None:
    MAINTENANCE_JOBS["digest"](index, config, clock())
    clock.advance(days=3)
    assert "skipped" not in MAINTENANCE_JOBS["digest"](index, config, clock())


def test_an_empty_digest_is_written_again_when_stories_of_its_day_have_come(
    index: Index, config: Config, clock: FakeClock
) -> None:
    file = Path(config.digest_dir, "digest-2026-11-24.html")
    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert "No story from this day" in file.read_text(encoding="utf-8")
    index.put([make_full_story(published=clock() - timedelta(days=1), fetched=clock())])
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == file.name
    assert "No story from this day" not in file.read_text(encoding="utf-8")
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == "all are written; the general digest has no recipient"
