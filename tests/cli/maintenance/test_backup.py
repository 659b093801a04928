"""`aggregator backup` and `aggregator restore`."""

import json
import os
from pathlib import Path

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner, run_in_subprocess
from tests.support.cli_stories import make_cli_stories


def test_a_project_is_backed_up_and_restored_in_an_empty_folder(project: Path, tmp_path: Path) -> None:
    fill_index(project / "var" / "index", make_cli_stories())
    backup_result = run_in_subprocess(project, "backup", str(tmp_path / "backups"))
    assert backup_result.returncode == 0, backup_result.stderr
    path = Path(backup_result.stdout.strip())
    assert path.parent == tmp_path / "backups"

    empty_dir = tmp_path / "empty"
    empty_dir.mkdir()
    restore_result = run_in_subprocess(empty_dir, "restore", str(tmp_path / "backups"))
    assert restore_result.returncode == 0, restore_result.stderr
    assert "is intact" in restore_result.stderr
    exported = run_in_subprocess(empty_dir, "export").stdout
    assert len([json.loads(line) for line in exported.splitlines()]) == 5
    assert (empty_dir / "var" / "index" / "record.sqlite").exists()

    second_restore = run_in_subprocess(empty_dir, "restore", str(path))
    assert second_restore.returncode == 1
    assert "already exists" in second_restore.stderr


def test_a_restored_project_has_its_corrections(project: Path, tmp_path: Path) -> None:
    fill_index(project / "var" / "index", make_cli_stories())
    url = "https://www.harbourpost.example/celebrity/divorce"
    run_in_subprocess(project, "correct", url, "--hide")
    run_in_subprocess(project, "backup", str(tmp_path / "backups"))
    empty_dir = tmp_path / "empty"
    empty_dir.mkdir()
    run_in_subprocess(empty_dir, "restore", str(tmp_path / "backups"))
    assert len(run_in_subprocess(empty_dir, "export").stdout.splitlines()) == 4
    assert "undone: Hid a story" in run_in_subprocess(empty_dir, "correct", url, "--show").stdout


def test_the_check_option_detects_a_damaged_backup(run: CliRunner, populated_dir: Path, tmp_path: Path) -> None:
    assert run("backup", str(tmp_path / "backups")).returncode == 0
    assert run("restore", str(tmp_path / "backups"), "--check").returncode == 0
    (damaged,) = (tmp_path / "backups").glob("*/project/scrapy.cfg")
    damaged.write_text("else", encoding="utf-8")
    result = run("restore", str(tmp_path / "backups"), "--check")
    assert result.returncode == 1
    assert "is damaged: project/scrapy.cfg has 4 bytes instead of" in result.stderr


def test_restoring_from_a_folder_without_backups_is_an_error(run: CliRunner, tmp_path: Path) -> None:
    result = run("restore", str(tmp_path))
    assert result.returncode == 1
    assert "no backup found in" in result.stderr


def test_a_backup_outside_a_project_warns(run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(data_dir)
    result = run("backup", str(data_dir / "backups"))
    assert "is not in a project" in result.stderr


def test_a_backup_that_lacks_a_file_names_it_and_exits_with_3(project: Path, tmp_path: Path) -> None:
    (project / os.fsdecode(b"caf\xe9.py")).touch()
    result = run_in_subprocess(project, "backup", str(tmp_path / "backups"))
    assert result.returncode == 3
    assert ".py' is not in the backup" in result.stderr
    assert ".py' is not in the backup" in run_in_subprocess(project, "restore", result.stdout.strip(), "--check").stderr


def test_the_stories_of_an_embedded_index_cannot_be_left_out(run: CliRunner, data_dir: Path) -> None:
    assert "only for Elasticsearch" in run("backup", str(data_dir / "backups"), "--without-stories").stderr
