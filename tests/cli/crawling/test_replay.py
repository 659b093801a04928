"""`aggregator replay`."""

import shutil
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.model import Page
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add
from aggregator.people.gazetteer.journal import Journal
from aggregator.pipeline.archive.runs import ArchiveWriter, run_name, unfinished_files
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.cli_stories import make_cli_stories
from tests.support.small_gazetteer_stage import get_gazetteer_dir

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)


@pytest.fixture
def unfinished_run(data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The archive file of an interrupted run with one page. The configured stage accepts that page."""
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    writer = ArchiveWriter(data_dir / "archive")
    writer.write(
        Page("https://news.example/quill", b"<html><body><p>Odalys wrote a book.</p></body></html>", "news", NOW)
    )
    writer.close(is_done=False)
    return writer.path


def test_without_unfinished_runs_there_is_nothing_to_replay(run: CliRunner) -> None:
    result = run("replay")
    assert result.returncode == 0
    assert "nothing to replay" in result.stderr


def test_an_interrupted_run_is_finished(run: CliRunner, data_dir: Path, unfinished_run: Path) -> None:
    result = run("replay")
    assert result.returncode == 0, result.stderr
    assert unfinished_files(data_dir / "archive") == ()
    assert [story["title"] for story in run("export").records] == ["quill"]


def test_one_run_or_the_whole_archive_can_be_replayed(run: CliRunner, unfinished_run: Path) -> None:
    assert run("replay", "--run", run_name(unfinished_run)).returncode == 0
    assert run("replay", "--all", "--verbose").returncode == 0
    assert len(run("export").records) == 1


def test_a_replay_does_not_undo_a_correction(run: CliRunner, unfinished_run: Path) -> None:
    run("replay")
    assert run("correct", "https://news.example/quill", "--hide").returncode == 0
    assert run("replay", "--all").returncode == 0
    assert run("export").stdout == ""


def test_an_unknown_run_is_an_error(run: CliRunner, unfinished_run: Path) -> None:
    result = run("replay", "--run", "yesterday")
    assert result.returncode == 1
    assert "run 'yesterday' is not in the archive" in result.stderr


def test_all_and_quarantined_are_mutually_exclusive(run: CliRunner) -> None:
    result = run("replay", "--all", "--quarantined")
    assert result.returncode == 1
    assert "mutually exclusive" in result.stderr


def test_an_empty_quarantine_has_nothing_to_replay(run: CliRunner, unfinished_run: Path) -> None:
    assert "nothing to replay" in run("replay", "--quarantined").stderr


def test_the_index_is_tagged_again_without_an_archive(
    run: CliRunner, data_dir: Path, small_gazetteer_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fill_index(data_dir / "index", make_cli_stories())
    gazetteer_dir = shutil.copytree(small_gazetteer_dir, get_gazetteer_dir(Config.load().people_file))
    monkeypatch.setattr(loading, "DATA", gazetteer_dir)
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.small_gazetteer_stage.SmallGazetteerPeople")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    run("replay", "--only", "people")
    Journal(Config.load().people_file).write(Add("Dr. Quillfeather"))  # unlike `people add`, it updates no story
    assert "5 stories, 2 changed, 0 could not be tagged" in run("replay", "--only", "people").stderr
    assert run("search", "-c", "dr quillfeather", "--all-copies", "--format", "json").json["total"] == 2
    assert "5 stories, 0 changed" in run("replay", "--only", "people").stderr


def test_all_and_only_are_mutually_exclusive(run: CliRunner) -> None:
    result = run("replay", "--all", "--only", "people")
    assert result.returncode == 1
    assert "mutually exclusive" in result.stderr
