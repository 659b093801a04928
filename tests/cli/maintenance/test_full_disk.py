"""Commands tell when the disk will be full, and free space even if the index can't be opened."""

import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.support.archive_runs import make_numbered_page, write_past_run
from tests.support.cli import CliRunner

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def files(run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[Path]:
    """An expired archive file and a recent one."""
    for name, value in {"ARCHIVE_DIR": tmp_path, "ARCHIVE_DAYS": 10, "INDEX": f"embedded:{tmp_path / 'db'}"}.items():
        monkeypatch.setenv(f"AGGREGATOR_{name}", str(value))
    times = (datetime.now(UTC) - timedelta(days=days) for days in (20, 2))
    return [write_past_run(tmp_path, make_numbered_page(fetched=time)) for time in times]


@pytest.fixture
def disk(monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    for name in [name for name in sys.modules if name.partition(".")[0] == "settings"]:
        monkeypatch.setitem(sys.modules, name, sys.modules[name])  # restores them after a reload
    usage = SimpleNamespace(total=40 << 30, free=0)
    monkeypatch.setattr("shutil.disk_usage", lambda _: usage)
    return usage


@pytest.mark.usefixtures("files", "disk")
@pytest.mark.parametrize("command", ["stats", "doctor", "health --format json"])
def test_the_days_left_are_shown(run: CliRunner, command: str) -> None:
    assert "0 days left" in run(*command.split()).stdout


@pytest.mark.usefixtures("disk")
@pytest.mark.parametrize("command", ["retain", "job retention", "job --due", "run --metrics 9100"])
def test_expired_pages_are_deleted_without_the_index(
    run: CliRunner, files: list[Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    monkeypatch.setattr("signal.signal", lambda *_: None)
    monkeypatch.setattr("aggregator.cli.terminal.log.start_dated", lambda _: None)
    (tmp_path / "db").touch()
    assert "INDEX" in run(*command.split()).stderr
    assert [path.exists() for path in files] == [False, True]


@pytest.mark.usefixtures("disk")
def test_a_limit_that_is_no_longer_in_the_settings_deletes_nothing(
    run: CliRunner, files: list[Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("AGGREGATOR_ARCHIVE_DAYS")
    monkeypatch.setattr("settings.ARCHIVE_DAYS", 10)
    (tmp_path / "db").touch()
    assert run("job", "--due").returncode == 1
    assert all(path.exists() for path in files)


def test_another_failure_of_the_index_deletes_nothing(
    run: CliRunner, files: list[Path], disk: SimpleNamespace, tmp_path: Path
) -> None:
    disk.free = 20 << 30
    (tmp_path / "db").touch()
    assert run("job", "--due").returncode == 1
    assert all(path.exists() for path in files)


@pytest.mark.usefixtures("files")
def test_the_job_counts_the_files_that_it_deleted_first(run: CliRunner) -> None:
    assert run("job", "retention").stdout == "1 run and 0 stories removed\n"
