"""Takedowns that were cut off, and the temporary files of other work that was."""

import re
import shlex
import sys
from contextlib import closing
from datetime import UTC, datetime

import pytest

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.index.takedowns import Takedown, lift_takedown, load_takedowns, save_takedown
from aggregator.index.unfinished_takedowns import save_unfinished
from aggregator.operations.takedown.forget import take_down
from aggregator.operations.takedown.unfinished import list_abandoned
from aggregator.utils.files import replace_file
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import LeaseManager
from aggregator.utils.urls import canonical

pytestmark = pytest.mark.usefixtures("small_gazetteer")
URL = canonical("https://www.quaystreet.example/celebrity/bakery")
THEN = datetime(2026, 11, 21, tzinfo=UTC)
STORY = Takedown(URL, False, THEN, "ada", "a request")
SITE = Takedown("harbourpost", True, THEN, "ada", "a request")


@pytest.fixture
def index(populated_dir):
    with closing(open_configured_index(Config.load())) as index:
        yield index


@pytest.fixture
def leftover(populated_dir):
    path = populated_dir / "digests" / "written" / ".2026-11-20.json.0123456789ab.part"
    path.parent.mkdir(parents=True)
    path.write_text(URL)
    return path


def cut_off(index, takedown):
    with pytest.raises(SystemExit):
        take_down(Config.load(), index, takedown, on_index_cleaned=sys.exit)


@pytest.mark.parametrize("takedown", [STORY, SITE])
def test_the_listed_command_finishes_a_takedown_and_keeps_its_record(run, index, takedown):
    cut_off(index, takedown)
    run("forget", takedown.what, "--dry-run")
    (command,) = re.findall("unfinished; run `aggregator (.*)`", run("forget", "--list").stdout)
    assert run(*shlex.split(command)).returncode == 0
    assert "unfinished" not in run("forget", "--list").stdout
    assert [(each.at, each.by, each.reason) for each in load_takedowns(index)] == [(THEN, "ada", "a request")]


def test_the_doctor_warns_of_an_unfinished_takedown(run, index):
    cut_off(index, STORY)
    assert re.search(f"(?m)^warn +takedown .*`aggregator forget {URL} --yes`", run("doctor").stdout)


def test_a_running_takedown_is_not_reported_and_need_not_wait_for_an_old_lease(index):
    LeaseManager(index, LeaseHolder("before the power cut")).acquire(f"takedown {STORY.key}")
    reports = []
    take_down(Config.load(), index, STORY, on_index_cleaned=lambda _: reports.append(list_abandoned(index, THEN)))
    assert reports == [[]]


def test_a_lifted_takedown_is_not_reported(index):
    cut_off(index, STORY)
    lift_takedown(index, URL, THEN, "bo", "")
    assert list_abandoned(index, THEN) == []


def test_a_takedown_that_is_lifted_while_it_runs_stays_lifted(index):
    take_down(Config.load(), index, STORY, on_index_cleaned=lambda _: lift_takedown(index, URL, THEN, "bo", ""))
    assert load_takedowns(index)[0].lifted


def test_a_takedown_of_an_earlier_release_is_unfinished_only_if_its_stories_are_on_record(index):
    save_takedown(index, STORY)
    save_takedown(index, SITE)
    assert list_abandoned(index, THEN) == []
    save_unfinished(index, SITE.what, ["1"])
    assert list_abandoned(index, THEN) == [SITE]


@pytest.mark.parametrize("command", [("forget", URL, "--yes"), ("job", "retention")])
def test_an_abandoned_file_is_deleted(run, leftover, command):
    run("forget", URL, "--dry-run")
    assert leftover.exists()
    assert run(*command).returncode == 0
    assert not leftover.exists()


def test_a_backup_has_none_of_our_temporary_files(run, leftover, tmp_path):
    leftover.with_name("mine.part").touch()
    run("backup", str(tmp_path / "backups"))
    assert [path.name for path in (tmp_path / "backups").rglob("*.part")] == ["mine.part"]


@pytest.mark.parametrize(("text", "fails"), [(URL, True), ("", True), ("https://pier.example/other", False)])
def test_a_takedown_fails_while_a_file_that_is_being_written_may_have_the_story(run, populated_dir, text, fails):
    with replace_file(populated_dir / "digests" / "digest.html") as temporary:
        temporary.write_text(text)
        result = run("forget", URL, "--yes")
    assert bool(result.returncode) == fails
    assert (temporary.name in result.stderr) == fails
    assert ("unfinished" in run("forget", "--list").stdout) == fails


@pytest.mark.parametrize(("text", "status"), [(URL, 1), ("my notes", 0)])
def test_the_temporary_file_of_another_program_is_kept(run, leftover, text, status):
    foreign = leftover.with_name("upload.html.part")
    foreign.write_text(text)
    assert run("forget", URL, "--yes").returncode == status
    assert foreign.read_text() == text
