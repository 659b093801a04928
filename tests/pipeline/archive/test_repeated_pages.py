"""Of a record that the archive has twice, the copy in the compacted file stays."""

import shutil
from datetime import UTC, datetime
from functools import partial

import pytest

from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.record_format import with_spider_values
from aggregator.pipeline.archive.repeated_pages import remove_repeated_pages
from aggregator.pipeline.archive.rewriting import rewrite_records
from aggregator.pipeline.archive.runs import DONE, INCOMING, ArchiveWriter

NOW = datetime(2026, 11, 25, 12, tzinfo=UTC)
PAGE = Page("https://isle.example/1", b"<p>Nova Vale left the island.</p>", "isle", NOW, spider_values={"body": "old"})


@pytest.fixture
def folder(tmp_path):
    """An archive with three runs of one day. Each has a record of its own for the same page."""
    for number in range(3):
        with ArchiveWriter(tmp_path / "archive") as writer:
            writer.write(PAGE)
        writer.path.rename(writer.path.with_name(f"20261120T10000{number}Z-0.warc.gz"))
    return tmp_path / "archive"


def repair(folder):
    edit = partial(with_spider_values, values={"body": "new"})
    for path in runs.list_files(folder, DONE):
        with path.open("rb") as file:
            rewrite_records(path, file, {(record.start, record.end): edit for record in runs.read_records(path)})


def list_bodies(folder):
    return [page.spider_values["body"] for path in runs.walk_files(folder) for page in runs.read_pages(path)]


@pytest.mark.parametrize("pack", [False, True])
def test_a_compaction_after_a_restore_keeps_the_repaired_copies(folder, tmp_path, pack):
    restored = shutil.copytree(folder, tmp_path / "restored")
    repair(folder)
    compact(folder, NOW, pack=pack)
    shutil.copytree(folder, restored, dirs_exist_ok=True)
    compact(restored, NOW, pack=pack)
    assert list_bodies(restored) == ["new"] * 3


def test_a_run_that_was_unfinished_in_the_backup_gives_way_to_the_finished_one(folder):
    finished = runs.list_files(folder, DONE)
    shutil.copy(finished[0], folder / INCOMING)
    repair(folder)
    assert remove_repeated_pages(folder, runs.list_files(folder, INCOMING, DONE)) == list(finished)
    assert list_bodies(folder) == ["new"] * 3


def test_the_rest_of_an_unfinished_run_does_not_replace_the_finished_one(folder):
    first, second, _ = runs.list_files(folder, DONE)
    unfinished = folder / INCOMING / first.name
    unfinished.write_bytes(first.read_bytes() + second.read_bytes())
    second.unlink()
    remove_repeated_pages(folder, runs.list_files(folder, INCOMING, DONE))
    runs.move_to_done(folder, unfinished)
    assert list_bodies(folder) == ["old"] * 3


def test_a_page_that_only_the_backup_has_stays(folder, tmp_path):
    restored = shutil.copytree(folder, tmp_path / "restored")
    compact(restored, NOW)
    runs.list_files(folder, DONE)[-1].unlink()
    repair(folder)
    compact(folder, NOW, pack=True)
    shutil.copytree(folder, restored, dirs_exist_ok=True)
    compact(restored, NOW, pack=True)
    assert list_bodies(restored) == ["new", "new", "old"]
