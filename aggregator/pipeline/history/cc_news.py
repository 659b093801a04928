"""Lists the files of a period of CC-NEWS, Common Crawl's news archive, and remembers which have been imported."""

import re
from calendar import monthrange
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from hashlib import sha256
from io import BufferedReader
from typing import Any

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.fetch.download import FileDownload, RetryPolicy
from aggregator.fetch.transfer.decompress import inflate
from aggregator.store.entries import KeyValueStore, StoreEntry, update_entry
from aggregator.text.days import days_between

SERVER = "https://data.commoncrawl.org"
FIRST_MONTH = "2016-08"
MAX_LIST_BYTES = 1 << 20  # a month has about 600 files
KIND = "cc-news"  # of the entries in the key-value store
# Common Crawl answers "503 Slow Down" for hours when it is busy. With the default DOWNLOAD_DELAY, this waits a day.
RETRIES = RetryPolicy(max_attempts=150, max_pause_s=600.0, is_host_known=True)
_MONTH = re.compile(r"\d{4}-(?:0[1-9]|1[0-2])")
_PATH = re.compile(r"crawl-data/CC-NEWS/\d{4}/\d\d/[\w.-]+\.warc\.gz", re.ASCII)


class CcNewsMonth:
    """The import of one month, such as "2026-11". Raises BadInput if that is not a month of CC-NEWS.

    scope: names the sites that are kept. An import with another scope starts from the first file.
    """

    def __init__(self, config: Config, month: str, scope: Sequence[str], server: str = SERVER) -> None:
        if not _MONTH.fullmatch(month) or month < FIRST_MONTH:
            raise BadInput(f"--cc-news {month!r} is not a month since {FIRST_MONTH}; write it as YYYY-MM")
        self._config = config
        self._month = month
        self._server = server.rstrip("/")
        self._key = f"{month} {sha256(' '.join(sorted(scope)).encode()).hexdigest()[:12]}"

    def list_files(self) -> list[str]:
        """The URLs of the month's files, oldest first. Raises DownloadFailed, BadInput."""
        url = f"{self._server}/crawl-data/CC-NEWS/{self._month.replace('-', '/')}/warc.paths.gz"
        with BufferedReader(FileDownload(url, self._config, replace(RETRIES, is_host_known=False))) as file:
            lines = inflate(file.read(MAX_LIST_BYTES), MAX_LIST_BYTES).decode("utf-8", "replace").split()
        paths = sorted(set(filter(_PATH.fullmatch, lines)))
        if not paths:
            raise BadInput(f"{url} lists no WARC files; check the month and --mirror")
        return [f"{self._server}/{path}" for path in paths]

    def remaining(self, store: KeyValueStore, urls: Sequence[str]) -> list[str]:
        """The files that have not been imported. Their names begin with the time of their crawl."""
        progress = _progress(store.get_entry(KIND, self._key))
        imported = set(progress["files"])
        return [url for url in urls if _file_name(url) > progress["last_file"] and _file_name(url) not in imported]

    def estimate_bytes(self, urls: Sequence[str]) -> int | None:
        """The size of the files, from that of the first: Common Crawl closes each at the same size."""
        with FileDownload(urls[0], self._config, RETRIES) as first:
            return first.size_bytes and first.size_bytes * len(urls)

    def mark_imported(self, store: KeyValueStore, url: str) -> None:
        """Deprecated: use `mark_file_imported`. Records that this file and those before it need not be read again."""
        update_entry(store, KIND, self._key, lambda entry: _progress(entry) | {"last_file": _file_name(url)})

    def mark_file_imported(self, store: KeyValueStore, url: str) -> None:
        """Record that this one file need not be read again."""

        def add_file(entry: StoreEntry | None) -> dict[str, Any]:
            progress = _progress(entry)
            return progress | {"files": sorted({*progress["files"], _file_name(url)})}

        update_entry(store, KIND, self._key, add_file)


class CcNewsPeriod:
    """The import of a month, a day, or a range such as "2026-11-20..2026-12-05". Raises BadInput.

    Days are in UTC. Periods with the same scope share their progress, so no file is imported twice.
    """

    def __init__(self, config: Config, period: str, scope: Sequence[str], server: str = SERVER) -> None:
        self._first, self._last = _parse_period(period)
        months = dict.fromkeys(f"{day:%Y-%m}" for day in days_between(self._first, self._last))
        self._months = [CcNewsMonth(config, month, scope, server) for month in months]

    def list_files(self) -> dict[str, CcNewsMonth]:
        """The URLs of the files that were begun in the period, newest first, each with its month.

        Raises DownloadFailed, BadInput.
        """
        first, last = f"CC-NEWS-{self._first:%Y%m%d}", f"CC-NEWS-{self._last:%Y%m%d}"
        files = {
            url: month
            for month in reversed(self._months)
            for url in reversed(month.list_files())
            if first <= _file_name(url)[: len(first)] <= last
        }
        if not files:
            raise BadInput(f"CC-NEWS has no files from {self._first} to {self._last}; choose other days")
        return files

    def remaining(self, store: KeyValueStore, files: Mapping[str, CcNewsMonth]) -> list[str]:
        """Those of the result of `list_files` that have not been imported, newest first."""
        return [
            url
            for month in reversed(self._months)
            for url in month.remaining(store, [url for url in files if files[url] is month])
        ]


def _parse_period(text: str) -> tuple[date, date]:
    """The first and the last day."""
    start, separator, end = text.partition("..")
    try:
        first, last = _parse_days(start)[0], _parse_days(end if separator else start)[1]
    except ValueError:
        raise BadInput(f"invalid --cc-news {text!r}; write YYYY-MM, YYYY-MM-DD or YYYY-MM-DD..YYYY-MM-DD") from None
    if first > last:
        raise BadInput(f"--cc-news {text!r} ends before it starts; write the earlier day first")
    return first, last


def _parse_days(text: str) -> tuple[date, date]:
    """The first and the last day of a month, or one day twice. Raises ValueError."""
    if not _MONTH.fullmatch(text):
        return date.fromisoformat(text), date.fromisoformat(text)
    first = date.fromisoformat(f"{text}-01")
    return first, first.replace(day=monthrange(first.year, first.month)[1])


def _progress(entry: StoreEntry | None) -> dict[str, Any]:
    """last_file: it and all earlier files are imported. files: the names of other imported ones."""
    return {"last_file": "", "files": [], **(entry.value if entry else {})}


def _file_name(url: str) -> str:
    return url.rpartition("/")[2]
