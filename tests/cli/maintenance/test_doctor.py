import json
from collections import namedtuple
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.digest.sending.log import SENDING_TIMEOUT, DigestLog
from aggregator.errors import IndexBehind
from aggregator.fetch.identity import DEFAULT_CONTACT
from aggregator.index import open_configured_index
from aggregator.model import Page
from aggregator.operations import doctor
from aggregator.pipeline.archive.runs import INCOMING, QUARANTINE, ArchiveWriter
from tests.support.cli import CliRunner

Usage = namedtuple("Usage", "total used free")
PAGE = Page("https://www.quaystreet.example/a", b"<p>x</p>", "quaystreet", datetime(2026, 11, 20, tzinfo=UTC))


def parse_checks(output: str) -> dict[str, str]:
    """Return the lines of the output, keyed by the name of the check."""
    return {line.split()[1]: line for line in output.splitlines()}


def test_all_checks_pass_with_stories_and_a_contact(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_CONTACT", "mailto:desk@quaystreet.example")
    result = run("doctor")
    assert result.returncode == 0
    assert {line.split()[0] for line in result.stdout.splitlines() if "disk" not in line} == {"ok"}
    assert "5 stories of 2 sites" in parse_checks(result.stdout)["index"]


def test_a_new_project_gets_advice(run: CliRunner) -> None:
    result = run("doctor")
    checks = parse_checks(result.stdout)
    assert result.returncode == 0
    assert checks["contact"].startswith("warn")
    assert "set CONTACT" in checks["contact"]
    assert "run `aggregator crawl`" in checks["index"]


def test_the_old_default_contact_gets_a_warning(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_CONTACT", DEFAULT_CONTACT)
    assert parse_checks(run("doctor").stdout)["contact"].startswith("warn")


def test_unfinished_runs_and_quarantined_pages_are_reported_with_a_fix(run: CliRunner, data_dir: Path) -> None:
    for part in (INCOMING, QUARANTINE):
        archive = ArchiveWriter(data_dir / "archive", part)
        archive.write(PAGE)
        archive.close(is_done=False)
    checks = parse_checks(run("doctor").stdout)
    assert checks["archive"].endswith("1 run not fully indexed; run `aggregator replay`")
    assert checks["quarantine"].endswith("run `aggregator quarantine list`")


@pytest.mark.parametrize(
    ("name", "value", "check"),
    [
        ("INDEX", "https://127.0.0.1:1/x", "index"),
        ("CONTACT", "two\nlines", "contact"),
        ("TIMEZONE", "Mars/Olympus", "settings"),
        ("READ_STAGES", "nowhere.Nothing", "pipeline"),
        ("SPIDER_MODULES", "nowhere", "sites"),
    ],
)
def test_an_unusable_setting_fails_its_check_and_exits_with_status_1(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, name: str, value: str, check: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{name}", value)
    result = run("doctor")
    assert result.returncode == 1
    assert parse_checks(result.stdout)[check].startswith("bad")
    assert result.stderr == ""


def test_an_invalid_people_file_fails_its_check(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "people.toml").write_text("[[person\n", encoding="utf-8")
    assert parse_checks(run("doctor").stdout)["people"].startswith("bad")


@pytest.mark.parametrize(("free_mib", "status"), [(100, "bad"), (1000, "warn"), (10_000, "ok")])
def test_low_disk_space_is_reported(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, free_mib: int, status: str
) -> None:
    monkeypatch.setattr("shutil.disk_usage", lambda _: Usage(0, 0, free_mib * 1024**2))
    assert parse_checks(run("doctor").stdout)["disk"].startswith(status)


def test_a_project_without_sites_gets_a_hint_to_add_one(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_SPIDER_MODULES", "tests.digest")
    assert "run `aggregator sites add URL`" in parse_checks(run("doctor").stdout)["sites"]


@pytest.mark.parametrize(
    ("setting", "value", "check", "message"),
    [
        ("JOBS", '{"digset": "6h"}', "schedule", "unknown job 'digset'"),
        ("DIGEST_TO", "adaexample.org", "channels", "DIGEST_TO: "),
        ("DIGEST_TO", "mail:ada@example.org", "channels", "MAIL_SERVER and MAIL_FROM are not set"),
        ("HEALTH_CHANNEL", "https://hooks.example/x", "channels", "use mail:ADDRESS or file:DIR"),
    ],
)
def test_invalid_settings_of_scheduled_jobs_are_reported(
    run: CliRunner,
    populated_dir: Path,
    monkeypatch: pytest.MonkeyPatch,
    setting: str,
    value: str,
    check: str,
    message: str,
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{setting}", value)
    result = run("doctor")
    assert result.returncode == 1
    assert parse_checks(result.stdout)[check].startswith("bad")
    assert message in parse_checks(result.stdout)[check]


def test_a_rebuild_of_the_full_text_index_is_only_a_warning(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    def measure_quality(*arguments: object) -> None:
        raise IndexBehind("the full-text index is being rebuilt")

    monkeypatch.setattr(doctor, "measure_quality", measure_quality)
    result = run("doctor")
    assert result.returncode == 0
    assert parse_checks(result.stdout)["quality"].startswith("warn")


@pytest.mark.parametrize(
    ("jobs", "expected"),
    [
        ('{"digest": "0 7-23 * * *", "newcomers": ""}', "leaves them out: alerts, health, retention, compaction;"),
        (json.dumps(dict.fromkeys(("alerts", "digest", "newcomers", "health", "retention", "compaction"), "")), "ok"),
    ],
)
def test_jobs_that_are_off_only_because_they_are_left_out_are_named(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, jobs: str, expected: str
) -> None:
    monkeypatch.setenv("AGGREGATOR_JOBS", jobs)
    assert expected in " ".join(parse_checks(run("doctor").stdout)["schedule"].split())


def test_a_project_without_the_stage_for_labels_gets_a_warning(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", '["pipelines.extract.Extract", "pipelines.dedupe.Dedupe"]')
    line = parse_checks(run("doctor").stdout)["pipeline"]
    assert line.startswith("warn")
    assert "add pipelines.claims.Claims to READ_STAGES" in line


def test_a_digest_whose_sending_was_cut_off_is_reported_until_it_is_sent(run: CliRunner, data_dir: Path) -> None:
    day, started = PAGE.fetched.date(), datetime.now(UTC) - SENDING_TIMEOUT
    with closing(open_configured_index(Config.load())) as index:
        log = DigestLog(index, "digest", "mail:ada@example.org")
        log.record_start(day, "id", started, resend=False, ignore_backoff=False)
        assert "run `aggregator digest send --date 2026-11-20`" in parse_checks(run("doctor").stdout)["digest"]
        log.record_end(day, "delivered", started)
        assert "digest" not in parse_checks(run("doctor").stdout)
