"""Writing and reading the WARC files of the page archive."""

import errno
import logging
import os
import signal
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.errors import ArchiveFull, BadInput
from aggregator.model import Headline
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE, ArchiveWriter
from tests.support.archive_runs import make_numbered_page, write_archive


def test_folders_are_not_listed_as_archive_files(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 1)
    (tmp_path / DONE / "folder.warc.gz").mkdir()
    (tmp_path / INCOMING / "folder.warc.gz").mkdir(parents=True)
    assert runs.list_files(tmp_path, DONE) == (path,)
    assert runs.unfinished_files(tmp_path) == ()


def test_a_page_is_read_back_unchanged(tmp_path: Path) -> None:
    page = make_numbered_page(
        url="https://news.example/é?a=1",
        body=b"\x00\xff binary \r\n\r\n",
        status=404,
        headers={"content-type": "text/html", "etag": '"abc"'},
        requested="https://news.example/short",
        listed=datetime(2026, 11, 22, tzinfo=UTC),
        headline=Headline("A loaf\r\nfor 5 €", "<p>Été</p>", datetime(2026, 11, 22, tzinfo=UTC), ("Ada",)),
    )
    with ArchiveWriter(tmp_path) as writer:
        writer.write(page)
    assert list(runs.read_pages(runs.list_files(tmp_path, DONE)[0])) == [page]


def test_pages_are_read_in_the_order_they_were_written(tmp_path: Path) -> None:
    urls = [page.url for page in runs.read_pages(write_archive(tmp_path, 20))]
    assert urls == [f"https://news.example/{number}" for number in range(20)]


def test_a_newline_in_a_header_cannot_forge_another_header(tmp_path: Path) -> None:
    with ArchiveWriter(tmp_path) as writer:
        writer.write(make_numbered_page(headers={"x": "a\r\nEtag: forged"}))
    (page,) = runs.read_pages(runs.list_files(tmp_path, DONE)[0])
    assert "etag" not in page.headers


@pytest.mark.parametrize("lost_bytes", [1, 5, 60])
def test_a_truncated_file_loses_only_the_last_page(
    tmp_path: Path, lost_bytes: int, caplog: pytest.LogCaptureFixture
) -> None:
    path = write_archive(tmp_path, 5)
    path.write_bytes(path.read_bytes()[:-lost_bytes])
    with caplog.at_level(logging.WARNING):
        assert len(list(runs.read_pages(path))) == 4
    assert "archive damaged" in caplog.text
    assert str(path) in caplog.text


@pytest.mark.parametrize("tail", [b"no gzip at all", b"\x1f\x8b\x08\x00", b"\x00" * 100])
def test_trailing_garbage_loses_no_page(tmp_path: Path, tail: bytes) -> None:
    path = write_archive(tmp_path, 5)
    path.write_bytes(path.read_bytes() + tail)
    assert len(list(runs.read_pages(path))) == 5


def test_a_run_without_a_page_leaves_no_file(tmp_path: Path) -> None:
    with ArchiveWriter(tmp_path):
        pass
    assert runs.list_files(tmp_path, INCOMING, DONE) == ()


def test_an_unfinished_run_stays_in_incoming(tmp_path: Path) -> None:
    writer = ArchiveWriter(tmp_path)
    writer.write(make_numbered_page())
    assert runs.unfinished_files(tmp_path) == ()  # it is being written
    writer.close(is_done=False)
    writer.close(is_done=True)  # closing twice changes nothing
    assert [path.parent.name for path in runs.unfinished_files(tmp_path)] == [INCOMING]


def test_the_file_of_a_killed_run_is_listed_as_unfinished_and_readable(tmp_path: Path) -> None:
    code = (
        "import sys, time; from datetime import datetime, UTC; from pathlib import Path\n"
        "from aggregator.pipeline.archive import ArchiveWriter; from aggregator.model import Page\n"
        "run = ArchiveWriter(Path(sys.argv[1]))\n"
        "run.write(Page('https://news.example/1', b'x' * 9999, 'news', datetime.now(UTC)))\n"
        "print('written', flush=True); time.sleep(60)"
    )
    child = subprocess.Popen([sys.executable, "-c", code, str(tmp_path)], stdout=subprocess.PIPE)
    assert child.stdout is not None
    assert child.stdout.readline() == b"written\n"
    assert runs.unfinished_files(tmp_path) == ()
    os.kill(child.pid, signal.SIGKILL)
    child.wait()
    child.stdout.close()
    (leftover,) = runs.unfinished_files(tmp_path)
    assert [page.url for page in runs.read_pages(leftover)] == ["https://news.example/1"]


def test_a_full_disk_raises_and_leaves_only_complete_records(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    writer = ArchiveWriter(tmp_path)
    writer.write(make_numbered_page(1))

    class FullDiskFile:
        """Wraps the real file, on a disk that has room for ten more bytes."""

        def __init__(self) -> None:
            self.real = writer._file

        def write(self, content: bytes) -> int:
            self.real.write(content[:10])
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

        def __getattr__(self, name: str) -> object:
            return getattr(self.real, name)

    with monkeypatch.context() as patch:
        patch.setattr(writer, "_file", FullDiskFile())
        with pytest.raises(ArchiveFull, match=r"ARCHIVE_DIR.*No space left.*Free some disk space"):
            writer.write(make_numbered_page(2))
    writer.write(make_numbered_page(3))  # the disk has space again
    writer.close(is_done=True)
    urls = [page.url for page in runs.read_pages(runs.list_files(tmp_path, DONE)[0])]
    assert urls == ["https://news.example/1", "https://news.example/3"]


def test_a_short_write_is_reported_as_a_full_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with ArchiveWriter(tmp_path) as writer:
        with monkeypatch.context() as patch:
            real = writer._file

            class ShortWriteFile:
                def write(self, content: bytes) -> int:
                    return real.write(content[:7])

                def __getattr__(self, name: str) -> object:
                    return getattr(real, name)

            patch.setattr(writer, "_file", ShortWriteFile())
            with pytest.raises(ArchiveFull, match="only 7 of"):
                writer.write(make_numbered_page())
        writer.write(make_numbered_page(9))
    assert [page.url for page in runs.read_pages(runs.list_files(tmp_path, DONE)[0])] == ["https://news.example/9"]


def test_the_error_for_an_unwritable_archive_names_the_folder(tmp_path: Path) -> None:
    (tmp_path / "archive").write_text("a file")
    with pytest.raises(ArchiveFull, match=r"ARCHIVE_DIR: .*archive"):
        ArchiveWriter(tmp_path / "archive")


def test_runs_are_found_by_name(tmp_path: Path) -> None:
    path = write_archive(tmp_path, 1)
    assert runs.find_runs(tmp_path, (runs.run_name(path),)) == (path,)
    with pytest.raises(BadInput, match="'nowhere' is not in the archive"):
        runs.find_runs(tmp_path, ("nowhere",))


def test_quarantined_pages_are_stored_separately(tmp_path: Path) -> None:
    writer = ArchiveWriter(tmp_path, QUARANTINE)
    writer.write(make_numbered_page(), error="reading failed\nbadly")
    writer.close(is_done=False)
    (path,) = runs.unlocked_files(tmp_path, QUARANTINE)
    assert [page.url for page in runs.read_pages(path)] == ["https://news.example/1"]
    assert runs.size_bytes(tmp_path) == path.stat().st_size


def test_run_names_sort_by_start_time(tmp_path: Path) -> None:
    names = []
    for _ in range(20):  # in less than a second
        writer = ArchiveWriter(tmp_path)
        names.append(writer.run)
        writer.close(is_done=True)
    assert names == sorted(names)
