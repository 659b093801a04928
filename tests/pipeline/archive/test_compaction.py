"""Merging the archive files of one day into one file."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.model import Page
from aggregator.pipeline.archive import compaction, runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import DONE, INCOMING, ArchiveWriter
from aggregator.utils.file_locks import open_exclusive
from tests.support.waiting import WAIT_LIMIT_S

NOW = datetime(2026, 11, 25, 12, tzinfo=UTC)


def write_run(folder: Path, name: str, *urls: str, part: str = DONE) -> None:
    """Write an archive file with that name and one page for each URL."""
    with ArchiveWriter(folder) as writer:
        for url in urls:
            writer.write(Page(url, b"<p>Nova Vale left the island.</p>", "isle", NOW))
    target = folder / part / f"{name}.warc.gz"
    target.parent.mkdir(exist_ok=True)
    (folder / DONE / writer.path.name).rename(target)


def list_urls(folder: Path, *parts: str) -> list[str]:
    return [page.url for path in runs.list_files(folder, *parts) for page in runs.read_pages(path)]


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """An archive with three runs of an old day, two of yesterday, and an unfinished run."""
    for number in range(3):
        write_run(tmp_path, f"20261120T10000{number}Z-aaaaaaaa", f"https://isle.example/{number}")
    for number in range(2):
        write_run(tmp_path, f"20261124T10000{number}Z-bbbbbbbb", f"https://isle.example/late/{number}")
    write_run(tmp_path, "20261120T090000Z-cccccccc", "https://isle.example/waits", part=INCOMING)
    return tmp_path


def test_the_runs_of_an_old_day_are_merged_with_all_their_pages(folder: Path) -> None:
    before = list_urls(folder, DONE)
    assert compact(folder, NOW) == (3, 1)
    assert [runs.run_name(path) for path in runs.list_files(folder, DONE)] == [
        "20261120T100000Z-aaaaaaaa",
        "20261124T100000Z-bbbbbbbb",
        "20261124T100001Z-bbbbbbbb",
    ]
    assert list_urls(folder, DONE) == before


def test_a_second_compaction_changes_nothing(folder: Path) -> None:
    compact(folder, NOW)
    assert compact(folder, NOW) == (0, 0)


def test_unfinished_runs_are_not_compacted(folder: Path) -> None:
    compact(folder, NOW)
    assert list_urls(folder, INCOMING) == ["https://isle.example/waits"]


def test_no_file_grows_beyond_its_limit(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    sizes = [path.stat().st_size for path in runs.list_files(folder, DONE)]  # they differ by a few bytes
    monkeypatch.setattr(compaction, "MAX_FILE_BYTES", 2 * max(sizes))
    before = list_urls(folder, DONE)
    assert compact(folder, NOW) == (2, 1)
    assert list_urls(folder, DONE) == before


def test_an_interrupted_compaction_loses_nothing(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = set(list_urls(folder, DONE))
    with monkeypatch.context() as patch:
        patch.setattr(Path, "unlink", interrupt)
        with pytest.raises(KeyboardInterrupt):
            compact(folder, NOW)
    assert set(list_urls(folder, DONE)) == before
    compact(folder, NOW)
    assert set(list_urls(folder, DONE)) == before
    assert len(runs.list_files(folder, DONE)) == 3


def interrupt(path: Path, missing_ok: bool = False) -> None:
    raise KeyboardInterrupt


def test_pages_removed_during_a_compaction_stay_removed(folder: Path) -> None:
    first = runs.list_files(folder, DONE)[0]
    with ThreadPoolExecutor(1) as pool:
        with open_exclusive(first):  # as a removal of pages does
            compacting = pool.submit(compact, folder, NOW)
            scratch = first.with_suffix(".scratch")
            pages = [*runs.read_records(runs.list_files(folder, DONE)[1])]
            scratch.write_bytes(runs.list_files(folder, DONE)[1].read_bytes()[pages[0].start : pages[0].end])
            scratch.rename(first)
        compacting.result(timeout=WAIT_LIMIT_S)
    assert "https://isle.example/0" not in list_urls(folder, DONE)


def test_files_are_not_merged_if_one_of_them_has_disappeared(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    paths = runs.list_files(folder, DONE)
    monkeypatch.setattr(runs, "list_files", lambda *_: (*paths[:2], folder / DONE / "20261120T110000Z-gone.warc.gz"))
    assert compact(folder, NOW) == (0, 0)
    assert sorted((folder / DONE).iterdir()) == list(paths)
