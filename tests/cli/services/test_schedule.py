"""The commands of the schedule."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.schedule.timing.history import JobHistory
from aggregator.store.holder import LeaseHolder
from aggregator.store.lease import LeaseManager
from tests.cli.conftest import Command


@pytest.fixture(autouse=True)
def _two_jobs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_SPIDER_MODULES", "aggregator.demo.spiders")
    monkeypatch.setenv("AGGREGATOR_JOBS", '{"newcomers": "1d", "retention": "1h"}')


def test_a_job_is_done_and_shown_with_what_came_of_it(run: Command, home: Path) -> None:
    done = run("job", "newcomers")
    assert done.status == 0
    assert done.out == "0 names are waiting for review\n"
    rows = {row["job"]: row for row in run("schedule", "--format", "jsonl").records}
    assert rows["newcomers"]["account"] == "0 names are waiting for review"
    assert rows["newcomers"]["due"] > datetime.now(UTC).isoformat()
    assert rows["retention"]["began"] is None
    assert [job for job in rows if job.startswith("crawl ")] == [
        f"crawl {site}" for site in ("dispatch", "farandula", "glimmer", "scoopster")
    ]
    assert "newcomers" in run("schedule").out


def test_what_is_due_is_due_now(run: Command) -> None:
    output = [line.split() for line in run("schedule").out.splitlines()]
    assert ["retention", "now"] in output


def test_a_job_that_was_cut_off_once_is_reported_so(run: Command, home: Path) -> None:
    index = open_index(f"embedded:{home / 'index'}")
    JobHistory(index).record_start("newcomers", datetime(2026, 11, 5, tzinfo=UTC), "the night desk", token=1)
    index.close()
    (row,) = [line for line in run("schedule").out.splitlines() if line.startswith("newcomers")]
    assert row.rstrip().endswith("  failed 1 time")


def test_a_job_that_is_not_due_is_not_done(run: Command) -> None:
    assert run("job", "newcomers", "--due").out == "0 names are waiting for review\n"
    ended = run("job", "newcomers", "--due")
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == "newcomers is not due\n"
    assert run("job", "newcomers").out == "0 names are waiting for review\n"


def test_all_that_is_due_is_done(run: Command) -> None:
    run("job", "newcomers")
    ended = run("job", "--due")
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == ""  # cron would send each line as a mail
    assert run("job", "retention", "--due").err == "retention is not due\n"
    assert "no job was given" in run("job").err


def test_a_job_that_somebody_is_at_is_left_alone(run: Command, home: Path) -> None:
    index = open_index(f"embedded:{home / 'index'}")
    LeaseManager(index, LeaseHolder("the night desk")).acquire("newcomers")
    index.close()
    ended = run("job", "newcomers")
    assert ended.status == 0
    assert ended.out == ""
    assert "newcomers: held by the night desk since" in ended.err


def test_a_job_that_nobody_knows_is_answered_with_those_that_there_are(run: Command) -> None:
    ended = run("job", "lunch")
    assert ended.status == 1
    assert "heat, alerts, digest" in ended.err


def test_an_invalid_interval_is_reported_by_every_command(run: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_PACE_MIN", "5h")
    monkeypatch.setenv("AGGREGATOR_MAIL_PASSWORD", "hush-hush")
    output = run("schedule").err
    assert output.startswith("aggregator: PACE_MIN '5h' is longer than PACE_MAX '4h'; change one of them")
    assert "hush" not in output
    monkeypatch.setenv("AGGREGATOR_PACE_MIN", "soon")
    assert "PACE_MIN: 'soon' is not a valid duration; use a value such as 90s, 30m" in run("schedule").err


@pytest.mark.parametrize(
    ("setting", "value", "message"),
    [
        ("EVERY", '{"nowhere": "5m"}', "EVERY: unknown site 'nowhere'"),
        ("EVERY", '{"glimmer": "often"}', "EVERY: 'often' is not a valid duration"),
        ("JOBS", '{"lunch": "1d"}', "JOBS: unknown job 'lunch'"),
        ("QUIET_HOURS", "night", "QUIET_HOURS: 'night' is not a valid range of hours"),
    ],
)
def test_what_is_wrong_in_the_schedule_is_named(
    run: Command, monkeypatch: pytest.MonkeyPatch, setting: str, value: str, message: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{setting}", value)
    ended = run("schedule")
    assert ended.status == 1
    assert message in ended.err


@pytest.mark.parametrize("command", ["worker", "beat"])
def test_without_a_broker_there_is_no_queue(run: Command, command: str) -> None:
    ended = run(command)
    assert ended.status == 1
    assert "BROKER is not a Redis URL" in ended.err


def test_jobs_of_which_none_is_due_say_nothing_to_cron(run: Command) -> None:
    run("job", "--due")
    ended = run("job", "--due")
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == ""
