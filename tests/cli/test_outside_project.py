from pathlib import Path

import pytest

from tests.support.cli import CliRunner

WARNING = "is not in a project"


@pytest.mark.parametrize("command", ["watch check", "job digest", "export", "search ferry", "crawl no-such-site"])
def test_a_command_outside_a_project_warns_once(
    run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / command}")  # a process warns once per index
    assert run(*command.split()).stderr.count(WARNING) == 1


def test_a_job_with_stories_in_its_index_needs_no_project(
    run: CliRunner, populated_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert WARNING not in run("watch", "check").stderr
