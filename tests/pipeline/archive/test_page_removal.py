"""Removing pages from an archive file, while the other pages keep their exact bytes."""

import gzip
import os
from pathlib import Path

import pytest

from aggregator.errors import ArchiveFull
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import DONE, ArchivedPage, ArchiveWriter
from tests.support.archive_runs import make_numbered_page, write_archive


def is_odd(record: ArchivedPage) -> bool:
    return int(record.page.url[-1]) % 2 == 1


def match_nothing(record: ArchivedPage) -> bool:
    return False


def test_the_remaining_pages_are_unchanged(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 6)
    before = [(record.page, record.error) for record in runs.read_records(path) if not is_odd(record)]
    assert remove_pages(path, is_odd) == 3
    assert [(record.page, record.error) for record in runs.read_records(path)] == before
    assert runs.list_files(tmp_path, DONE) == (path,)
    assert [file.name for file in path.parent.iterdir()] == [path.name]


def test_only_the_bytes_of_the_remaining_pages_are_in_the_file(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 4)
    expected = b"".join(
        path.read_bytes()[record.start : record.end] for record in runs.read_records(path) if not is_odd(record)
    )
    remove_pages(path, is_odd)
    assert path.read_bytes() == expected


def test_a_file_is_deleted_if_no_page_remains(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 3)
    assert remove_pages(path, lambda _: True) == 3
    assert runs.list_files(tmp_path, DONE) == ()


def test_a_file_without_matching_pages_is_not_rewritten(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 3)
    before = path.stat().st_ino
    assert remove_pages(path, match_nothing) == 0
    assert path.stat().st_ino == before


def test_a_missing_file_is_ignored(tmp_path: Path) -> None:
    assert remove_pages(tmp_path / "gone.warc.gz", is_odd) == 0


def test_a_last_page_that_is_cut_off_is_removed_like_others(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 4)
    path.write_bytes(path.read_bytes()[:-10])
    content, damage = path.read_bytes(), []
    assert (remove_pages(path, match_nothing, damage), damage, path.read_bytes()) == (0, [], content)
    assert remove_pages(path, is_odd) == 2
    assert [record.page.url[-1] for record in runs.read_records(path)] == ["0", "2"]


def test_a_full_disk_leaves_the_file_as_it_was(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def raise_disk_full(_: int) -> None:
        raise OSError(28, "No space left on device")

    path = write_archive(tmp_path, 4)
    before = path.read_bytes()
    monkeypatch.setattr(os, "fsync", raise_disk_full)
    with pytest.raises(ArchiveFull, match=r"cannot be rewritten \(No space left on device\)\. Free some disk space"):
        remove_pages(path, is_odd)
    assert path.read_bytes() == before
    assert [file.name for file in path.parent.iterdir()] == [path.name]


def test_a_remaining_page_keeps_its_error(tmp_path: Path) -> None:
    writer = ArchiveWriter(tmp_path)
    writer.write(make_numbered_page(1), "first\nerror")
    writer.write(make_numbered_page(2), "second error")
    writer.close(is_done=False)
    remove_pages(writer.path, is_odd)
    assert [record.error for record in runs.read_records(writer.path)] == ["second error"]


def test_the_leftover_of_a_killed_removal_is_deleted(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 3)
    leftover = path.with_name(f"{path.name}.part")
    leftover.write_bytes(path.read_bytes())
    assert remove_pages(path, match_nothing) == 0
    assert not leftover.exists()


def test_pages_that_are_compressed_as_one_stay_and_are_reported(tmp_path: Path) -> None:
    path, damage = write_archive(tmp_path, 3), []
    path.write_bytes(content := gzip.compress(gzip.decompress(path.read_bytes())))
    assert (remove_pages(path, is_odd, damage), damage, path.read_bytes()) == (0, [0], content)


def test_a_damaged_part_stays_and_is_reported_even_if_all_readable_pages_go(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 3)
    _, second, _ = runs.read_records(path)
    content = bytearray(path.read_bytes())
    content[second.start : second.start + 2] = b"??"
    path.write_bytes(content)
    damage: list[int] = []
    assert remove_pages(path, lambda _: True, damage) == 2
    assert damage == [second.start]
    assert content[second.start : second.end] in path.read_bytes()


def test_a_last_page_that_is_cut_off_does_not_hide_earlier_damage(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 3)
    path.write_bytes(b"??" + path.read_bytes()[2:-10])
    damage: list[int] = []
    remove_pages(path, match_nothing, damage)
    assert 0 in damage
