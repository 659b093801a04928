"""Lists the files of a period of CC-NEWS, Common Crawl's news archive, and remembers which have been imported."""

import re
from calendar import monthrange
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from hashlib import sha256
from io import BufferedReader
from typing import TypedDict, cast

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.fetch.download import FileDownload, RetryPolicy
from aggregator.fetch.transfer.decompress import inflate
from aggregator.utils.days import days_between
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

SERVER = "https://data.commoncrawl.org"
FIRST_MONTH = "2016-08"
MAX_LIST_BYTES = 1 << 20  # a month has about 600 files
# Common Crawl answers "503 Slow Down" for hours when it is busy. With the default DOWNLOAD_DELAY, this waits a day.
RETRIES = RetryPolicy(max_attempts=150, max_pause_s=600.0, is_host_known=True)
_MONTH = re.compile(r"\d{4}-(?:0[1-9]|1[0-2])")
_PATH = re.compile(r"crawl-data/CC-NEWS/\d{4}/\d\d/[\w.-]+\.warc\.gz", re.ASCII)


class MonthProgress(TypedDict):
    """How far an import has come.

    last_file: it was imported with all earlier files of its month. files: the names of the other imported ones.
    """

    last_file: str
    files: list[str]


_NO_PROGRESS = MonthProgress(last_file="", files=[])
PROGRESS = EntryTable[MonthProgress]("cc-news", lambda stored: cast("MonthProgress", {**_NO_PROGRESS, **stored}), dict)


class CcNewsMonth:
    """The import of one month, such as "2026-11". Raises BadInput if that is not a month of CC-NEWS.

    scope: the names of the sites whose pages are kept. Each scope has its own progress, so an import of other sites
        reads all files again.
    """

    def __init__(self, config: Config, month: str, scope: Sequence[str], server: str = SERVER) -> None:
        if not _MONTH.fullmatch(month) or month < FIRST_MONTH:
            raise BadInput(f"--cc-news {month!r} is not a month since {FIRST_MONTH}; write it as YYYY-MM")
        self._config = config
        self._month = month
        self._server = server.rstrip("/")
        sites = " ".join(sorted(scope))
        scope_hash = sha256(sites.encode()).hexdigest()[:12]
        self._key = f"{month} {scope_hash}"

    def list_files(self) -> list[str]:
        """Return the URLs of the month's files, oldest first. Raises DownloadFailed or BadInput."""
        url = f"{self._server}/crawl-data/CC-NEWS/{self._month.replace('-', '/')}/warc.paths.gz"
        retries = replace(RETRIES, is_host_known=False)  # this is the first request, and --mirror may be mistyped
        with BufferedReader(FileDownload(url, self._config, retries)) as file:
            compressed = file.read(MAX_LIST_BYTES)
        text = inflate(compressed, MAX_LIST_BYTES).decode("utf-8", "replace")
        paths = {line for line in text.split() if _PATH.fullmatch(line)}
        if not paths:
            raise BadInput(f"{url} lists no WARC files; check the month and --mirror")
        return [f"{self._server}/{path}" for path in sorted(paths)]

    def remaining(self, store: KeyValueStore, urls: Sequence[str]) -> list[str]:
        """Return those of the URLs whose files have not been imported."""
        progress = PROGRESS.get(store, self._key) or _NO_PROGRESS
        imported = set(progress["files"])
        # The names of the files sort by the time of their crawl.
        later_urls = [url for url in urls if _file_name(url) > progress["last_file"]]
        return [url for url in later_urls if _file_name(url) not in imported]

    def estimate_bytes(self, urls: Sequence[str]) -> int | None:
        """Estimate the total size of the files, or return None if the server doesn't tell a size.

        Only the first file is asked for, because Common Crawl closes each file at the same size.
        """
        with FileDownload(urls[0], self._config, RETRIES) as first:
            if first.size_bytes is None:
                return None
            return first.size_bytes * len(urls)

    def mark_file_imported(self, store: KeyValueStore, url: str) -> None:
        """Record that this one file need not be read again."""

        def add_file(progress: MonthProgress) -> MonthProgress:
            return {**progress, "files": sorted({*progress["files"], _file_name(url)})}

        PROGRESS.update(store, self._key, add_file, _NO_PROGRESS)


class CcNewsPeriod:
    """The import of a month, a day, or a range such as "2026-11-20..2026-12-05". Raises BadInput.

    Days are in UTC. Periods with the same scope share their progress, so no file is imported twice.
    """

    def __init__(self, config: Config, period: str, scope: Sequence[str], server: str = SERVER) -> None:
        self._first, self._last = _parse_period(period)
        days = days_between(self._first, self._last)
        months = dict.fromkeys(f"{day:%Y-%m}" for day in days)  # each month once, in order
        self._months = [CcNewsMonth(config, month, scope, server) for month in months]

    def list_files(self) -> dict[str, CcNewsMonth]:
        """Return the URLs of the files that were begun in the period, newest first, each with its month.

        Raises DownloadFailed or BadInput.
        """
        files = {}
        for month in reversed(self._months):
            for url in reversed(month.list_files()):
                if self._is_in_period(url):
                    files[url] = month
        if not files:
            raise BadInput(f"CC-NEWS has no files from {self._first} to {self._last}; choose other days")
        return files

    def remaining(self, store: KeyValueStore, files: Mapping[str, CcNewsMonth]) -> list[str]:
        """Return the URLs that have not been imported, newest first. files: the result of `list_files`."""
        remaining = []
        for month in reversed(self._months):
            urls = [url for url in files if files[url] is month]
            remaining += month.remaining(store, urls)
        return remaining

    def _is_in_period(self, url: str) -> bool:
        """Return whether a file was begun in the period. Its name says when, as in CC-NEWS-20261120….warc.gz."""
        first_prefix = f"CC-NEWS-{self._first:%Y%m%d}"
        last_prefix = f"CC-NEWS-{self._last:%Y%m%d}"
        prefix = _file_name(url)[: len(first_prefix)]
        return first_prefix <= prefix <= last_prefix


def _parse_period(text: str) -> tuple[date, date]:
    """Return the first and the last day of a month, a day or a range. Raises BadInput."""
    start, separator, end = text.partition("..")
    try:
        first, _ = _parse_days(start)
        _, last = _parse_days(end if separator else start)
    except ValueError:
        raise BadInput(f"invalid --cc-news {text!r}; write YYYY-MM, YYYY-MM-DD or YYYY-MM-DD..YYYY-MM-DD") from None
    if first > last:
        raise BadInput(f"--cc-news {text!r} ends before it starts; write the earlier day first")
    return first, last


def _parse_days(text: str) -> tuple[date, date]:
    """Return the first and the last day of a month, or a single day as both. Raises ValueError."""
    if not _MONTH.fullmatch(text):
        day = date.fromisoformat(text)
        return day, day
    first = date.fromisoformat(f"{text}-01")
    _, days_in_month = monthrange(first.year, first.month)
    return first, first.replace(day=days_in_month)


def _file_name(url: str) -> str:
    return url.rpartition("/")[2]
