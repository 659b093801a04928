"""Jobs beside crawls, done once."""

from datetime import datetime, timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.schedule import queue
from aggregator.schedule.timing.history import JobHistory
from aggregator.schedule.work.maintenance import MAINTENANCE_JOBS, JobResult, run_job
from aggregator.store.holder import LeaseHolder
from aggregator.store.lease import LeaseHeld, LeaseManager, active_leases
from tests.newsroom import story
from tests.schedule.conftest import NOON, Hand


def well(index: Index, config: Config, now: datetime) -> str:
    return f"done at {now:%H:%M}"


def ill(index: Index, config: Config, now: datetime) -> str:
    raise BadInput("the letter box is full; empty it")


def test_what_was_done_is_noted_with_who_and_when(index: Index, config: Config, clock: Hand) -> None:
    queue.mark_queued(index, "well", clock())
    assert run_job("well", index, config, clock, jobs={"well": well}) == JobResult("done at 12:00")
    past = JobHistory(index).get("well")
    assert past is not None
    assert past.began == NOON
    assert past.ended == NOON
    assert past.account == "done at 12:00"
    assert past.failures == 0
    assert "process" in past.by
    assert not active_leases(index, clock())
    assert not queue.queued_jobs(index, clock())


def test_a_chore_that_fails_is_noted_as_failed(index: Index, config: Config, clock: Hand) -> None:
    assert run_job("ill", index, config, clock, jobs={"ill": ill}) == JobResult(
        "the letter box is full; empty it", True
    )
    past = JobHistory(index).get("ill")
    assert past is not None
    assert past.failures == 1


def test_nobody_begins_what_somebody_is_at(index: Index, config: Config, clock: Hand) -> None:
    LeaseManager(index, LeaseHolder("somebody"), clock).acquire("well")
    with pytest.raises(LeaseHeld, match="somebody"):
        run_job("well", index, config, clock, jobs={"well": well})


def test_what_somebody_else_has_done_meanwhile_is_not_done_again(index: Index, config: Config, clock: Hand) -> None:
    assert run_job("ill", index, config, clock, lambda _: False, {"ill": ill}) == JobResult(
        "already run by another process"
    )
    assert JobHistory(index).get("ill") is None


@pytest.mark.usefixtures("small_gazetteer")
def test_every_chore_can_be_done_with_an_empty_index_and_with_stories(index: Index, config: Config) -> None:
    for stories in ([], [story()]):
        index.put(stories)
        for chore in MAINTENANCE_JOBS.values():
            assert chore(index, config, NOON)


def test_missing_digests_of_the_last_days_are_written_once(index: Index, config: Config, clock: Hand) -> None:
    def files() -> list[str]:
        return sorted(path.name for path in Path(config.digest_dir).glob("*.html"))

    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert files() == ["digest-2026-11-24.html"]
    clock.pass_(days=3)
    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert files() == [f"digest-2026-11-{day}.html" for day in (24, 25, 26, 27)]
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == "all are written and sent"


def test_an_empty_digest_is_written_again_when_stories_of_its_day_have_come(
    index: Index, config: Config, clock: Hand
) -> None:
    file = Path(config.digest_dir, "digest-2026-11-24.html")
    MAINTENANCE_JOBS["digest"](index, config, clock())
    assert "No story from this day" in file.read_text(encoding="utf-8")
    index.put([story(published=clock() - timedelta(days=1), fetched=clock())])
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == file.name
    assert "No story from this day" not in file.read_text(encoding="utf-8")
    assert MAINTENANCE_JOBS["digest"](index, config, clock()) == "all are written and sent"
