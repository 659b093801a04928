"""A packed day has the same pages, in the same order, whatever goes wrong."""

import errno
import gzip
import os
import random
import resource
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from io import BytesIO
from itertools import count
from pathlib import Path
from unittest.mock import Mock

import pytest
from warcio.archiveiterator import ArchiveIterator

from aggregator.errors import ArchiveFull
from aggregator.model import Page
from aggregator.pipeline.archive import compaction, packed, runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.foreign import DamagedArchive, ForeignReader
from aggregator.pipeline.archive.lookup import find_pages
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import DONE
from aggregator.utils.file_locks import open_exclusive
from tests.support.archive_runs import FETCHED, make_numbered_page, write_past_run
from tests.support.memory import allocating_less_than
from tests.support.waiting import WAIT_LIMIT_S

LATER = FETCHED + timedelta(days=10)
both_ways = pytest.mark.parametrize("pack", [False, True], ids=["merged", "packed"])


@pytest.fixture(autouse=True)
def small_frames(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(packed, "MAX_FRAME_BYTES", 5000)
    monkeypatch.setattr(packed, "MAX_SORT_BYTES", 9000)


def write_day(folder: Path, seed: int = 0, day: int = 0) -> list[Page]:
    """Four runs of a few sites and URLs. Their pages are not quite in the order of time, and some exceed a frame."""
    rng, pages = random.Random(seed), []
    for hour in range(4):
        run = [
            make_numbered_page(
                rng.randrange(6),
                site=rng.choice("abc"),
                body=rng.randbytes(rng.choice((0, 300, 900, 6000))) + rng.choice((b"", b"\r\n\r\n", packed.MAGIC)),
                fetched=FETCHED + timedelta(days=day, hours=hour, seconds=rng.randrange(5)),
                status=rng.choice((200, 404)),
            )
            for _ in range(rng.randint(2, 8))
        ]
        write_past_run(folder, *run)
        pages += run
    return pages


def read_all(folder: Path) -> list[Page]:
    return [page for path in runs.list_files(folder, DONE) for page in runs.read_pages(path)]


def list_suffixes(folder: Path) -> list[str]:
    return [path.suffix for path in sorted((folder / DONE).iterdir())]


@pytest.mark.parametrize("seed", range(10))
def test_packed_pages_are_read_found_and_removed_like_others(tmp_path: Path, seed: int) -> None:
    pages = write_day(tmp_path, seed)
    run_names = [record.run for path in runs.list_files(tmp_path, DONE) for record in runs.read_records(path)]
    assert compact(tmp_path, LATER, pack=True) == (4, 1)
    (path,) = (tmp_path / DONE).iterdir()
    assert [record.run for record in runs.read_records(path)] == run_names
    while pages:
        assert read_all(tmp_path) == pages
        url, fetched = pages[-1].url, pages[-1].fetched
        assert list(find_pages(tmp_path, fetched)) == [page for page in pages if page.fetched == fetched]
        assert url.encode() in packed.zstd.decompress(path.read_bytes())
        remaining = [page for page in pages if page.url != url]
        assert remove_pages(path, lambda record, url=url: record.page.url == url) == len(pages) - len(remaining)
        assert not remaining or url.encode() not in packed.zstd.decompress(path.read_bytes())
        pages = remaining
    assert list_suffixes(tmp_path) == []


def test_plain_zstd_gives_the_original_records_by_site_and_url(tmp_path: Path) -> None:
    pages = write_day(tmp_path)
    original = b"".join(gzip.decompress(path.read_bytes()) for path in runs.list_files(tmp_path, DONE))
    compact(tmp_path, LATER, pack=True)
    plain = packed.zstd.decompress(runs.list_files(tmp_path, DONE)[0].read_bytes())
    assert sorted(plain.split(b"WARC/1.1")) == sorted(original.split(b"WARC/1.1"))
    heads = [record.rec_headers for record in ArchiveIterator(BytesIO(plain))]
    assert [(head["X-Aggregator-Site"], head["WARC-Target-URI"]) for head in heads] == sorted(
        (page.site, page.url) for page in pages
    )


def test_the_bytes_that_pages_share_are_stored_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()
    script = random.Random(1).randbytes(400_000)
    write_past_run(tmp_path, *(make_numbered_page(number, body=b"%d" % number + script) for number in range(10)))
    compact(tmp_path, LATER, pack=True)
    assert runs.size_bytes(tmp_path) < 1.1 * len(script)


def test_merged_days_are_packed_and_recent_ones_are_not(tmp_path: Path) -> None:
    pages = write_day(tmp_path) + write_day(tmp_path, day=8)
    compact(tmp_path, LATER)
    assert compact(tmp_path, LATER, pack=True) == (1, 1)
    assert compact(tmp_path, LATER, pack=True) == compact(tmp_path, LATER) == (0, 0)
    assert list_suffixes(tmp_path) == [".zst", *[".gz"] * 4]
    assert read_all(tmp_path) == pages


def test_a_late_file_never_replaces_the_packed_one_of_its_name(tmp_path: Path) -> None:
    pages = write_day(tmp_path)
    first = runs.list_files(tmp_path, DONE)[0]
    compact(tmp_path, LATER, pack=True)
    write_past_run(tmp_path, make_numbered_page(9)).rename(first)
    compact(tmp_path, LATER, pack=True)
    assert read_all(tmp_path) == [*pages, make_numbered_page(9)]


@pytest.mark.parametrize(("call", "number"), [("fsync", 0), ("fsync", 1), *(("unlink", n) for n in range(4))])
def test_interrupted_packing_is_finished_without_lost_or_repeated_pages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, call: str, number: int
) -> None:
    pages, calls, original = write_day(tmp_path), count(), getattr(os, call)

    def interrupt(argument: object, **options: object) -> None:
        if next(calls) == number:
            raise KeyboardInterrupt
        original(argument, **options)

    monkeypatch.setattr(os, call, interrupt)
    with pytest.raises(KeyboardInterrupt):
        compact(tmp_path, LATER, pack=True)
    compact(tmp_path, LATER, pack=True)
    assert read_all(tmp_path) == pages
    assert list_suffixes(tmp_path) == [".zst"]


def test_the_sources_stay_if_the_packed_file_lacks_a_page(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_day(tmp_path)
    write_records = packed.write_records
    monkeypatch.setattr(packed, "write_records", lambda file, records: write_records(file, list(records)[1:]))
    with pytest.raises(ArchiveFull, match="differs from its sources"):
        compact(tmp_path, LATER, pack=True)
    assert list_suffixes(tmp_path) == [".gz"] * 4


@both_ways
def test_a_day_that_fails_does_not_block_the_next(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, pack: bool) -> None:
    pages, calls = write_day(tmp_path) + write_day(tmp_path, day=1), count()

    def fail_once(descriptor: int) -> None:
        if not next(calls):
            raise OSError(errno.ENOSPC, "No space left")

    monkeypatch.setattr(os, "fsync", fail_once)
    with pytest.raises(ArchiveFull, match=r"20261123 \(No space left\)"):
        compact(tmp_path, LATER, pack=pack)
    assert list_suffixes(tmp_path) == [*[".gz"] * 4, ".zst" if pack else ".gz"]
    assert read_all(tmp_path) == pages


@both_ways
def test_a_damaged_file_is_left_alone_and_hides_no_other(tmp_path: Path, pack: bool) -> None:
    write_day(tmp_path)
    damaged = runs.list_files(tmp_path, DONE)[1]
    damaged.write_bytes(content := damaged.read_bytes()[:-20])
    pages = read_all(tmp_path)
    compact(tmp_path, LATER, pack=pack)
    assert read_all(tmp_path) == pages
    assert damaged.read_bytes() == content
    assert len(list_suffixes(tmp_path)) == 3


@both_ways
def test_a_day_may_have_more_files_than_a_process_can_open(tmp_path: Path, pack: bool) -> None:
    for number in range(50):
        write_past_run(tmp_path, make_numbered_page(number))
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (len(os.listdir("/dev/fd")) + 20, limits[1]))
    try:
        assert compact(tmp_path, LATER, pack=pack) == (50, 1)
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)


def test_a_large_day_becomes_several_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pages = write_day(tmp_path)
    monkeypatch.setattr(compaction, "MAX_FILE_BYTES", runs.size_bytes(tmp_path) - 1)
    assert compact(tmp_path, LATER, pack=True) == (4, 2)
    assert read_all(tmp_path) == pages


def test_damage_to_a_packed_file_is_reported_and_alters_no_page(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    pages, rng = write_day(tmp_path), random.Random(1)
    compact(tmp_path, LATER, pack=True)
    (path,) = runs.list_files(tmp_path, DONE)
    content = path.read_bytes()
    for offset in (*range(1, 20), *rng.sample(range(len(content)), 40)):
        for rest in (b"", bytes([content[offset] ^ 0x55]) + content[offset + 1 :]):
            path.write_bytes(content[:offset] + rest)
            caplog.clear()
            readable = read_all(tmp_path)
            assert all(page in pages for page in readable)
            assert readable == pages or "archive damaged" in caplog.text


def test_abandoned_temporary_files_are_deleted(tmp_path: Path) -> None:
    write_day(tmp_path, day=9)
    busy, idle, *_ = runs.list_files(tmp_path, DONE)
    for name in (f"{busy.name}.part", f"{idle.name}.part", "gone.warc.gz.part", "gone.warc.joining"):
        (tmp_path / DONE / name).touch()
    with open_exclusive(busy):
        compact(tmp_path, LATER)
    assert [path.name for path in (tmp_path / DONE).iterdir() if path.suffix != ".gz"] == [f"{busy.name}.part"]


def test_packing_waits_for_a_process_that_reads_all_files(tmp_path: Path) -> None:
    pages = write_day(tmp_path)
    with ThreadPoolExecutor(1) as pool:
        paths = runs.walk_files(tmp_path)
        seen = list(runs.read_pages(next(paths)))
        packing = pool.submit(compact, tmp_path, LATER, pack=True)
        with pytest.raises(TimeoutError):
            packing.result(timeout=0.3)
        seen += [page for path in paths for page in runs.read_pages(path)]
        assert packing.result(timeout=WAIT_LIMIT_S) == (4, 1)
    assert seen == pages


def test_an_import_says_how_to_read_a_packed_file(tmp_path: Path) -> None:
    write_day(tmp_path)
    compact(tmp_path, LATER, pack=True)
    with runs.list_files(tmp_path, DONE)[0].open("rb") as file, pytest.raises(DamagedArchive, match="replay"):
        next(ForeignReader(str, 1000, tmp_path).read(file))


def pack_records(count: int, size_bytes: int) -> BytesIO:
    file = BytesIO()
    records = ((packed.TableRow(number, "run", FETCHED, size_bytes), bytes(size_bytes)) for number in range(count))
    packed.write_records(file, records)
    return file


def test_a_packed_file_is_read_in_order_without_holding_all_its_records() -> None:
    reader = packed.PackedReader(pack_records(40, 100_000))
    with allocating_less_than(2_000_000):
        assert sum(1 for _ in reader.read_in_order(reader.rows)) == 40


def test_a_range_of_a_file_is_copied_in_pieces() -> None:
    target = Mock()
    packed.copy_range(BytesIO(bytes(12_000)), target, 0)
    assert [len(call.args[0]) for call in target.write.call_args_list] == [5000, 5000, 2000]


@pytest.mark.parametrize(
    ("table", "reason"),
    [(random.Random(1).randbytes(6000), "is missing"), (bytes(6000), "has the wrong size")],
    ids=["compressed", "unpacked"],
)
def test_an_oversized_table_of_contents_counts_as_damage(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, table: bytes, reason: str
) -> None:
    compressed = packed.zstd.compress(table)
    path = tmp_path / f"day{packed.SUFFIX}"
    path.write_bytes(packed.TABLE_HEAD.pack(packed.MAGIC, len(compressed)) + compressed)
    with path.open("rb") as file:
        assert packed.PackedReader(file).damage == [0]
    assert f"a table of contents {reason}" in caplog.text
