from pathlib import Path

import pytest

from aggregator.cli.commands import LazyCommands
from tests.support.cli import CliRunner
from tests.support.releases import walk_commands

WARNING = "is not in a project"
LONG_RUNNING = {"demo", "serve", "run", "worker", "beat", "mcp", "crawl", "people sync", "sites check"}
NEED_NO_PROJECT = {  # they read standard input, or show the shipped people, sites and settings
    *("init", "doctor", "sites export", "people check"),
    *("people tag", "attributions", "clusters assign", "urls same"),
}


@pytest.mark.parametrize("command", ["watch check", "job digest", "export", "search ferry", "crawl no-such-site"])
def test_a_command_outside_a_project_warns_once(
    run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / command}")  # a process warns once per index
    assert run(*command.split()).stderr.count(WARNING) == 1


def test_no_command_succeeds_in_silence_outside_a_project(
    run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    commands = {path: command for name, top in LazyCommands().items() for path, command in walk_commands(top, name)}
    silent = []
    for path in sorted(commands.keys() - LONG_RUNNING - NEED_NO_PROJECT):
        if not commands[path].no_args_is_help:
            monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / path}")
            result = run(*path.split())
            silent += [path] if result.returncode == 0 and WARNING not in result.stderr else []
    assert silent == []


def test_a_job_with_stories_in_its_index_needs_no_project(
    run: CliRunner, populated_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert WARNING not in run("watch", "check").stderr
