"""A command that was cut off never looks finished, and repeating it finishes it."""

import json
import os
import re
import shutil
import signal

import pytest

from aggregator.operations import doctor
from aggregator.pipeline.archive import runs
from tests.support import forked
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import make_archived_page, make_long_text
from tests.support.killed import WRITE_MARK, WRITE_VARIABLE

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("small_gazetteer_in_commands")]
KILLS = 3  # of each command, spread evenly over its writes
NAMES = ("boat", "jury", "album")
URLS = [f"https://news.example/{name}" for name in NAMES]
DAY = ("--date", "2026-11-23")
HIDE = ("correct", "--query", "site:news", "--hide", "--yes")
READERS = ("ada", "bo")
PARTS = ("index", "archive", "digests", "sent")


def prepare_forget(run, folder):
    return "forget", *URLS, "--yes"


def prepare_correction(run, folder):
    return HIDE


def prepare_undo(run, folder):
    return "correct", "--undo", run(*HIDE).stdout.strip()


def prepare_replay(run, folder):
    shutil.rmtree(folder / "index")
    return "replay", "--all"


def prepare_sending(run, folder):
    return "digest", "send", *DAY, *(f"--to=file:{folder / 'sent' / reader}" for reader in READERS)


@pytest.fixture
def folder(run, data_dir, monkeypatch):
    """A project with three stories, their pages in three archive files, and the file of their digest."""
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    monkeypatch.setattr(doctor, "CHECKS", [check for check in doctor.CHECKS if check[0] == "index"])
    for number, name in enumerate(NAMES):
        page = make_archived_page(name, make_long_text(number), minutes=number)
        write_past_run(data_dir / "archive", page)
    assert run("replay", "--all").returncode == 0
    assert run("digest", *DAY).returncode == 0
    return data_dir


def count_messages(path):
    """Count the different messages in a channel's file. One that is repeated after a crash has the same id."""
    return len({json.loads(line)["id"] for line in path.read_text(encoding="utf-8").splitlines()})


def observe(run, folder):
    """Return what readers can find, what the archive and the digest's file have, and which messages have arrived."""
    digest = (folder / "digests" / f"digest-{DAY[1]}.html").read_text(encoding="utf-8")
    return {
        "index": {story["url"] for story in run("export").records},
        "archive": {page.url for path in runs.walk_files(folder / "archive") for page in runs.read_pages(path)},
        "digest": {url for url in URLS if url in digest},
        "sent": {path.parent.name: count_messages(path) for path in folder.glob("sent/*/*.jsonl")},
    }


def list_reports(run, command):
    """Return for `doctor`, and for the command's list if it has one, whether it speaks of unfinished work."""
    reports = [run("doctor").stdout]
    if command[0] in ("forget", "correct"):
        reports.append(run(command[0], "--list").stdout)
    return [bool(re.search(r"(?i)[ (]unfinished", report)) for report in reports]


def copy_project(source, target):
    for part in PARTS:
        shutil.rmtree(target / part, ignore_errors=True)
        if (source / part).exists():
            shutil.copytree(source / part, target / part)


def run_until_write(number, command, folder):
    environment = os.environ | {"PYTHONPATH": forked.make_python_path(), WRITE_VARIABLE: str(number)}
    return forked.run(command, folder, environment, program="tests.support.killed")


@pytest.mark.parametrize("prepare", [prepare_forget, prepare_correction, prepare_undo, prepare_replay, prepare_sending])
def test_a_killed_command_never_looks_finished_and_a_repeat_finishes_it(run, folder, prepare):
    command = prepare(run, folder)
    copy_project(folder, folder / "saved")
    before = observe(run, folder)
    copy_project(folder / "saved", folder)
    whole_run = run_until_write(0, command, folder)
    assert whole_run.returncode == 0, whole_run.stderr
    after = observe(run, folder)
    writes = whole_run.stdout.count(WRITE_MARK)

    was_half_done = False
    for step in range(1, KILLS + 1):
        number = writes * step // (KILLS + 1) + 1
        copy_project(folder / "saved", folder)
        assert run_until_write(number, command, folder).returncode == -signal.SIGKILL
        state = observe(run, folder)
        if state not in (before, after):
            was_half_done = True
            is_listed = command[0] != "digest"  # only the repeat speaks of a cut-off delivery
            assert not is_listed or all(list_reports(run, command)), (number, state)

        repeat = run(*command)
        assert state == after or "already" not in repeat.stderr, number
        assert (repeat.returncode, observe(run, folder)) == (0, after), (number, repeat.stderr)
        assert not any(list_reports(run, command)), number
    assert was_half_done
