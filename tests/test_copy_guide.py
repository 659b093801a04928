"""Runs the code of docs/copy.md."""

import re
import runpy
import shutil
import sqlite3
import subprocess
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
import time_machine

from aggregator.index import open_index
from tests.support.backends import fill_index
from tests.support.cli import MODULE_COMMAND, CliResult, CliRunner
from tests.support.stories import day, make_story

GUIDE = (Path(__file__).parents[1] / "docs" / "copy.md").read_text(encoding="utf-8")
NOW = day(3.5)
YESTERDAY = str(NOW.date() - timedelta(days=1))


def find_code(language):
    (code,) = re.findall(rf"^```{language}\n(.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)
    return code


@pytest.fixture
def load(tmp_path, monkeypatch, small_gazetteer):
    """Runs the script with its commands in this process, given the complete days, and returns its status."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / 'index'}")
    fill_index(Path("index"), [make_story(id, f"The {id}") for id in ("boat", "album", "prize")])
    Path("load.py").write_text(find_code("python"), encoding="utf-8")

    def run_script(*complete_days):
        def run_command(command, **options):
            arguments = command[len(MODULE_COMMAND) :]
            if arguments[:2] == ["health", "--day"] and arguments[2] in complete_days:
                return CliResult(0, "", "")
            with pytest.MonkeyPatch.context() as streams:
                return CliRunner(streams)(*arguments)

        with pytest.MonkeyPatch.context() as patch, time_machine.travel(NOW):
            patch.setattr(subprocess, "run", run_command)
            patch.setattr("aggregator.cli.terminal.log.start", lambda *arguments: None)
            with pytest.raises(SystemExit) as end:
                runpy.run_path("load.py")
        return end.value.code

    return run_script


def select(query):
    with closing(sqlite3.connect("copy.sqlite")) as db:
        return db.execute(query).fetchall()


def change_stories():
    with closing(open_index("embedded:index")) as index:
        index.load([make_story("album", "The second album"), make_story("jury", "The jury", at=-2)])
        index.delete(["boat"])
        index.refresh()


@pytest.mark.parametrize("starts_again", [False, True])
def test_the_table_follows_the_stories_although_no_day_is_complete(load, capsys, starts_again):
    assert load() == 0
    change_stories()
    if starts_again:
        shutil.rmtree("var/changes")
    assert load() == 0
    assert sorted(row[1] for row in select(find_code("sql"))) == ["The jury", "The prize", "The second album"]
    assert select("SELECT day FROM complete_days") == []
    assert not list(Path("var/changes").glob("*.jsonl"))
    assert capsys.readouterr().err == ""


def test_a_complete_day_is_marked_once(load):
    assert (load(YESTERDAY), load(YESTERDAY)) == (0, 0)
    assert select("SELECT day FROM complete_days") == [(YESTERDAY,)]


def test_a_copy_that_starts_again_has_no_complete_day(load):
    load(YESTERDAY)
    shutil.rmtree("var/changes")
    assert load() == 0
    assert select("SELECT day FROM complete_days") == []


def test_no_day_is_marked_if_the_export_fails(load, capsys):
    load()
    Path("var/changes/.state").write_text("damaged")
    assert load(YESTERDAY) == 1
    assert select("SELECT day FROM complete_days") == []
    assert "is damaged" in capsys.readouterr().err


def test_a_deleted_story_leaves_no_text_in_the_file(load):
    assert load() == 0
    assert b"The boat" in Path("copy.sqlite").read_bytes()
    with closing(open_index("embedded:index")) as index:
        index.delete(["boat"])
        index.refresh()
    assert load() == 0
    assert b"The boat" not in Path("copy.sqlite").read_bytes()
