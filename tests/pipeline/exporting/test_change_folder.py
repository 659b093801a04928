"""The folder of `export --changes` stays right through kills, failures and damage."""

import errno
import os

import pytest

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index.query.nodes import Everything
from aggregator.pipeline.exporting.change_folder import LOCK_FILE, STATE_FILE, write_changes
from tests.support.power_cuts import FlushedDisk
from tests.support.stories import make_story
from tests.support.story_copy import export_all, export_changes, list_killed_exports, load_changes


@pytest.fixture
def folder(index, tmp_path):
    """A folder with one file of three stories."""
    index.load([make_story(id, f"The {id}") for id in ("boat", "album", "prize")])
    export_changes(index, tmp_path / "changes")
    return tmp_path / "changes"


def read_files(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@pytest.mark.parametrize("is_first_run", [True, False])
@pytest.mark.parametrize("is_undone", [True, False])
def test_a_run_may_be_killed_between_any_two_writes(index, tmp_path, is_first_run, is_undone):
    """Undone changes show a state that is behind the files, and lasting ones a state that is ahead of them."""
    folder, copy = tmp_path / "changes", {}
    stories = [make_story("boat", "A boat"), make_story("album", "An album")]
    index.load(stories)
    if not is_first_run:
        export_changes(index, folder)
        load_changes(folder, copy)
    index.load([make_story("boat", "Another boat"), make_story("jury", "A jury")])
    index.delete(["album"])
    killed_folders = list_killed_exports(index, folder)
    if is_undone:
        index.load(stories)
        index.delete(["jury"])

    for killed_folder in killed_folders:
        rows = dict(copy)
        load_changes(killed_folder, rows)
        export_changes(index, killed_folder)
        load_changes(killed_folder, rows)
        assert rows == export_all(index)
        assert read_files(killed_folder).keys() == {STATE_FILE, LOCK_FILE}
    assert len(killed_folders) == 6


def test_a_finished_run_survives_a_power_cut(index, folder, monkeypatch):
    index.delete(["boat"])
    disk = FlushedDisk(folder, monkeypatch)
    export_changes(index, folder)
    assert set(disk.find_losses(folder)) <= {folder / LOCK_FILE}


@pytest.mark.parametrize("failing_rename", [1, 2, 3])
def test_the_run_after_a_full_disk_brings_the_changes(index, folder, failing_rename):
    index.delete(["boat"])
    index.refresh()
    rename, targets = os.replace, []

    def rename_or_fail(source, target):
        targets.append(target)
        if len(targets) == failing_rename:
            raise OSError(errno.ENOSPC, "No space left on device")
        rename(source, target)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "replace", rename_or_fail)
        with pytest.raises(BadInput, match="No space left"):
            export_changes(index, folder)
    export_changes(index, folder)
    copy = {}
    load_changes(folder, copy)
    assert copy == export_all(index)


def test_a_scan_that_breaks_off_deletes_nothing(index, folder, monkeypatch):
    def scan_one(query):
        yield make_story("boat", "Another boat")
        raise IndexUnavailable("the server is gone")

    before = read_files(folder)
    monkeypatch.setattr(index, "scan", scan_one)
    with pytest.raises(IndexUnavailable):
        export_changes(index, folder)
    assert read_files(folder) == before


def test_what_a_crawl_writes_during_a_run_comes_with_the_next(index, folder):
    scan = index.scan

    def scan_and_write(query):
        for story in scan(query):
            index.load([make_story(f"after-{story.id}", at=-1), make_story("prize", f"A prize after {story.id}")])
            index.delete(["boat"])
            yield story

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(index, "scan", scan_and_write)
        write_changes(index, Everything(), folder, "jsonl", pytest.fail)
    export_changes(index, folder)
    copy = {}
    load_changes(folder, copy)
    assert copy == export_all(index)


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda content: b"", id="empty"),
        pytest.param(lambda content: b"{}", id="foreign"),
        pytest.param(lambda content: content[:-20], id="cut off"),
        pytest.param(lambda content: content.replace(b"boat", b"goat"), id="one letter"),
    ],
)
def test_a_damaged_state_is_refused(index, folder, damage):
    (folder / STATE_FILE).write_bytes(damage((folder / STATE_FILE).read_bytes()))
    before = read_files(folder)
    with pytest.raises(BadInput, match="is damaged; to start again"):
        export_changes(index, folder)
    assert read_files(folder) == before


@pytest.mark.parametrize("also_deleted", ["00000001.jsonl", LOCK_FILE])
def test_a_missing_state_is_refused(index, folder, also_deleted):
    (folder / STATE_FILE).unlink()
    (folder / also_deleted).unlink()
    with pytest.raises(BadInput, match="is missing"):
        export_changes(index, folder)


def test_an_older_state_is_refused_even_after_the_files_were_loaded(index, folder):
    old_state = (folder / STATE_FILE).read_bytes()
    export_changes(index, folder)
    load_changes(folder, {})
    (folder / STATE_FILE).write_bytes(old_state)
    with pytest.raises(BadInput, match=r"older than the file 00000002\.jsonl"):
        export_changes(index, folder)


def test_a_second_run_at_the_same_time_is_refused(index, folder):
    def run_again(question):
        with pytest.raises(BadInput, match="another export is running"):
            export_changes(index, folder)

    index.delete(["boat", "album"])
    index.refresh()
    assert write_changes(index, Everything(), folder, "jsonl", run_again).path.name == "00000002.jsonl"


def test_a_folder_keeps_its_format(index, folder):
    with pytest.raises(BadInput, match="use --format jsonl"):
        export_changes(index, folder, "csv")
