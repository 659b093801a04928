"""Listing the CC-NEWS files of a period."""

import gzip
from collections.abc import Iterator
from contextlib import closing

import pytest

from aggregator.config import Config
from aggregator.crawl.web_archives.cc_news import MAX_LIST_BYTES, PROGRESS, CcNewsMonth, CcNewsPeriod
from aggregator.errors import BadInput
from aggregator.fetch.download import MAX_ATTEMPTS
from aggregator.fetch.failures import TooLarge
from aggregator.index import Index, open_index
from tests.support.file_server import FileServer

DAYS = {"11": ("01", "29", "30"), "12": ("01", "02")}


@pytest.fixture
def mirror_url(file_server: FileServer) -> str:
    for month, days in DAYS.items():
        folder = f"crawl-data/CC-NEWS/2026/{month}"
        paths = "\n".join(f"{folder}/CC-NEWS-2026{month}{day}235959-00001.warc.gz" for day in days)
        file_server.files[f"/{folder}/warc.paths.gz"] = gzip.compress(paths.encode())
    return f"http://{file_server.address}"


@pytest.fixture
def store(config: Config) -> Iterator[Index]:
    with closing(open_index(config.index)) as index:
        yield index


def list_remaining_days(config: Config, mirror_url: str, store: Index, text: str) -> list[str]:
    period = CcNewsPeriod(config, text, (), mirror_url)
    return [url.rpartition("CC-NEWS-2026")[2][:4] for url in period.remaining(store, period.list_files())]


@pytest.mark.parametrize(
    ("period", "days"),
    [
        ("2026-11-29..2026-12-01", ["1201", "1130", "1129"]),
        ("2026-11-30..2026-12", ["1202", "1201", "1130"]),
        ("2026-11", ["1130", "1129", "1101"]),
        ("2026-11-29", ["1129"]),
    ],
)
def test_a_period_lists_its_files_newest_first(
    config: Config, mirror_url: str, store: Index, period: str, days: list[str]
) -> None:
    assert list_remaining_days(config, mirror_url, store, period) == days


def test_a_longer_period_skips_files_that_are_already_imported(config: Config, mirror_url: str, store: Index) -> None:
    month = CcNewsMonth(config, "2026-11", (), mirror_url)
    first, _, last = month.list_files()
    progress = {"last_file": first.rpartition("/")[2]}  # as earlier releases stored it
    store.put_entry(PROGRESS.kind, month._key, progress, None)
    month.mark_file_imported(store, last)
    assert list_remaining_days(config, mirror_url, store, "2026-11..2026-12") == ["1202", "1201", "1129"]


@pytest.mark.parametrize("period", ["2026-11-31", "2026-11-02..", "2026-12..2026-11", "2016-07-31", "2026-11-05", ""])
def test_an_invalid_or_empty_period_is_rejected(config: Config, mirror_url: str, period: str) -> None:
    with pytest.raises(BadInput, match=r"write |choose other days"):
        CcNewsPeriod(config, period, (), mirror_url).list_files()


def test_a_busy_server_is_retried_more_often_than_for_other_downloads(
    config: Config, mirror_url: str, file_server: FileServer
) -> None:
    file_server.faults["/crawl-data/CC-NEWS/2026/12/warc.paths.gz"] = ["busy"] * 3 * MAX_ATTEMPTS
    assert len(CcNewsPeriod(config, "2026-12", (), mirror_url).list_files()) == 2


def test_a_list_of_files_that_is_too_large_when_unpacked_is_refused(
    config: Config, mirror_url: str, file_server: FileServer
) -> None:
    file_server.files["/crawl-data/CC-NEWS/2026/12/warc.paths.gz"] = gzip.compress(bytes(MAX_LIST_BYTES + 1))
    with pytest.raises(TooLarge):
        CcNewsPeriod(config, "2026-12", (), mirror_url).list_files()


def test_only_the_start_of_an_oversized_list_of_files_is_downloaded(
    config: Config, mirror_url: str, file_server: FileServer
) -> None:
    file_server.files["/crawl-data/CC-NEWS/2026/12/warc.paths.gz"] = bytes(2 * MAX_LIST_BYTES)
    with pytest.raises(BadInput, match="lists no WARC files"):  # more than the limit would raise TooLarge
        CcNewsPeriod(config, "2026-12", (), mirror_url).list_files()
