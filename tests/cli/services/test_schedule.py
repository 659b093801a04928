"""`aggregator schedule`, `job`, `worker` and `beat`."""

from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.cli.crawling.crawl import _due_sites
from aggregator.config import Config
from aggregator.crawl import launch
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.fetch.host_pauses import save_pauses
from aggregator.index import open_index
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import LeaseManager
from tests.support.cli import CliRunner


@pytest.fixture(autouse=True)
def _two_jobs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_SPIDER_MODULES", "aggregator.demo.spiders")
    monkeypatch.setenv("AGGREGATOR_JOBS", '{"newcomers": "1d", "retention": "1h"}')


def test_the_schedule_shows_the_result_of_a_job(run: CliRunner, data_dir: Path) -> None:
    result = run("job", "newcomers")
    assert result.returncode == 0
    assert result.stdout == "0 names are waiting for review\n"
    rows = {row["job"]: row for row in run("schedule", "--format", "jsonl").records}
    assert rows["newcomers"]["account"] == "0 names are waiting for review"
    assert rows["newcomers"]["due"] > datetime.now(UTC).isoformat()
    assert rows["retention"]["began"] is None
    assert [job for job in rows if job.startswith("crawl ")] == [
        f"crawl {site}" for site in ("dispatch", "farandula", "glimmer", "scoopster")
    ]
    assert "newcomers" in run("schedule").stdout


def test_a_job_that_never_ran_is_due_now(run: CliRunner) -> None:
    output = [line.split() for line in run("schedule").stdout.splitlines()]
    assert ["retention", "now"] in output


def test_an_interrupted_job_is_shown_as_failed(run: CliRunner, data_dir: Path) -> None:
    index = open_index(f"embedded:{data_dir / 'index'}")
    JobHistory(index).record_start("newcomers", datetime(2026, 11, 5, tzinfo=UTC), "the night desk", token=1)
    index.close()
    (row,) = [line for line in run("schedule").stdout.splitlines() if line.startswith("newcomers")]
    assert row.rstrip().endswith("  failed 1 time")


def test_the_due_option_skips_a_job_that_is_not_due(run: CliRunner) -> None:
    assert run("job", "newcomers", "--due").stdout == "0 names are waiting for review\n"
    result = run("job", "newcomers", "--due")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "newcomers is not due\n"
    assert run("job", "newcomers").stdout == "0 names are waiting for review\n"


def test_the_due_option_without_a_name_runs_all_due_jobs(run: CliRunner) -> None:
    run("job", "newcomers")
    result = run("job", "--due")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == ""  # cron would send each line as a mail
    assert run("job", "retention", "--due").stderr == "retention is not due\n"
    assert "no job was given" in run("job").stderr


def test_a_job_leased_by_another_process_is_skipped(run: CliRunner, data_dir: Path) -> None:
    index = open_index(f"embedded:{data_dir / 'index'}")
    LeaseManager(index, LeaseHolder("the night desk")).acquire("newcomers")
    index.close()
    result = run("job", "newcomers")
    assert result.returncode == 0
    assert result.stdout == ""
    assert "newcomers: held by the night desk since" in result.stderr


def test_the_error_for_an_unknown_job_lists_the_valid_names(run: CliRunner) -> None:
    result = run("job", "lunch")
    assert result.returncode == 1
    assert "heat, alerts, digest" in result.stderr


def test_an_invalid_interval_is_reported_by_every_command(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_PACE_MIN", "5h")
    monkeypatch.setenv("AGGREGATOR_MAIL_PASSWORD", "hush-hush")
    output = run("schedule").stderr
    assert output.startswith("aggregator: PACE_MIN '5h' is longer than PACE_MAX '4h'; change one of them")
    assert "hush" not in output
    monkeypatch.setenv("AGGREGATOR_PACE_MIN", "soon")
    assert "PACE_MIN: 'soon' is not a valid duration; use a value such as 90s, 30m" in run("schedule").stderr


@pytest.mark.parametrize(
    ("setting", "value", "message"),
    [
        ("EVERY", '{"nowhere": "5m"}', "EVERY: unknown site 'nowhere'"),
        ("EVERY", '{"glimmer": "often"}', "EVERY: 'often' is not a valid duration"),
        ("JOBS", '{"lunch": "1d"}', "JOBS: unknown job 'lunch'"),
        ("QUIET_HOURS", "night", "QUIET_HOURS: 'night' is not a valid range of hours"),
    ],
)
def test_the_error_names_an_invalid_schedule_setting(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, setting: str, value: str, message: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{setting}", value)
    result = run("schedule")
    assert result.returncode == 1
    assert message in result.stderr


@pytest.mark.parametrize("command", ["worker", "beat"])
def test_worker_and_beat_require_a_broker(run: CliRunner, command: str) -> None:
    result = run(command)
    assert result.returncode == 1
    assert "BROKER is not a Redis URL" in result.stderr


def test_nothing_is_printed_if_no_job_is_due(run: CliRunner) -> None:
    run("job", "--due")
    result = run("job", "--due")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == ""


def record_earlier_run(data_dir: Path, job: str, age: timedelta) -> None:
    began = datetime.now(UTC) - age
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        JobHistory(index).record_start(job, began, "cron", token=0)
        JobHistory(index).record_end(job, began, 0, "", failed=False, rhythm=None)


@pytest.mark.parametrize(("minutes_left", "is_run"), [(2, True), (10, False)])
def test_the_due_option_runs_a_job_that_is_nearly_due(run, data_dir, minutes_left, is_run):
    record_earlier_run(data_dir, "newcomers", timedelta(days=1, minutes=-minutes_left))
    assert ("is not due" not in run("job", "newcomers", "--due").stderr) == is_run


@pytest.mark.parametrize(("paused_site", "expected"), [("glimmer", ()), ("dispatch", ("glimmer",))])
def test_a_site_that_has_asked_for_a_pause_is_not_crawled_early(run, data_dir, monkeypatch, paused_site, expected):
    monkeypatch.setattr(launch, "build_crawl_plan", lambda config: Plan(config, {"glimmer": "1h"}))
    record_earlier_run(data_dir, "crawl glimmer", timedelta(minutes=58))
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        throttles = Mock(requested_pauses_s=lambda: {"news.example:443": 120}, resting_hosts=set())
        throttles.get.return_value.waits_between_crawls = False
        save_pauses(index, throttles, paused_site)
    assert _due_sites(Config.load(), ["glimmer"], datetime.now(UTC), quiet=True) == expected
