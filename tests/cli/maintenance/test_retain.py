"""`aggregator retain`."""

from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, make_full_story


def test_without_a_retention_period_the_settings_are_named(run: CliRunner) -> None:
    result = run("retain")
    assert result.returncode == 0
    assert "set ARCHIVE_DAYS or INDEX_MONTHS" in result.stderr


def test_a_dry_run_reports_what_would_be_deleted(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_INDEX_MONTHS", "1")
    old = NOON - timedelta(days=1000)
    fill_index(data_dir / "index", [make_full_story(published=old, fetched=old)])
    assert run("retain", "--dry-run").stderr == "would delete: 0 archive runs (0 bytes), 1 story\n"
    assert len(run("export").records) == 1
    assert run("retain").stderr.startswith("deleted: ")
    assert run("export").records == []
