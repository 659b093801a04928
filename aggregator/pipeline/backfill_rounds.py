"""The turns in which a backfill fetches a site's past.

One long crawl would keep the site's news out for hours, and its pages out of reach of a takedown. So each turn takes
the site's lease and opens an archive file, and ends as a crawl does. Unlike a crawl, it records no run.
"""

import asyncio
import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from threading import RLock
from typing import Protocol

from aggregator.errors import AggregatorError
from aggregator.pipeline.archive.runs import ArchiveWriter
from aggregator.pipeline.run_pages import RunPages, RunParts
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.takedowns.gate import TakedownGate
from aggregator.pipeline.writing.site_details import SiteDetails

log = logging.getLogger(__name__)
MAX_SITES_AT_ONCE = 8  # each keeps a list in memory, and this many keep a core busy at one page a second


class SiteLeases(Protocol):
    """The leases of a run and its turns. `aggregator.crawl.schedule.crawl_leases.CrawlLeases` describes the methods."""

    def start_site(self, site: str) -> None: ...
    def finish_site(self, site: str, counts: CrawlCounts, *, is_complete: bool) -> None: ...
    def record_error(self, site: str, error: str) -> None: ...
    def hold_site(self, site: str) -> None: ...
    def release_site(self, site: str) -> None: ...
    def update_rhythms(self) -> None: ...
    def close(self) -> None: ...


class Turns:
    """Begins and ends the turns of a run. A site has one at a time. The methods block, so call them in a thread.

    pages: for each site that has a turn, what takes its pages to their outcome.
    slots: a backfill holds one of these from its start to its end.
    thread: the one for `end`. The allocator keeps the memory of grouping for each thread that has done it.
    """

    def __init__(self, run: RunParts, leases: SiteLeases, site_details: SiteDetails) -> None:
        self.pages: dict[str, RunPages] = {}
        self.slots = asyncio.Semaphore(MAX_SITES_AT_ONCE)
        self.thread = ThreadPoolExecutor(1, "turns")
        self._run = run
        self._leases = leases
        self._site_details = site_details
        self._on_end: dict[str, Callable[[], object]] = {}
        self._lock = RLock()  # Ctrl-C may end a turn that another thread is beginning or ending

    def begin(self, site: str, on_end: Callable[[], object]) -> None:
        """Begin a turn. Raises LeaseHeld, ArchiveFull, IndexUnavailable.

        on_end: is called when the turn's stories are stored, even if it was interrupted. It may use the index.
        """
        with self._lock:
            self._leases.hold_site(site)
            gate = TakedownGate(self._run.index, list_sites=self._run.list_site_domains)
            self.pages[site] = RunPages(self._run, ArchiveWriter(self._run.config.archive_dir), gate)
            self._on_end[site] = on_end

    def end(self, site: str) -> None:
        """End the site's turn, if it has one, and release its lease."""
        with self._lock:
            if pages := self.pages.pop(site, None):
                is_done = self._run.error is None and self._store_results(site, pages)
                pages.close_files(is_done=is_done)
                pages.moved_takedowns.complete()
            self._leases.release_site(site)

    def close(self) -> None:
        """End all turns."""
        self.thread.shutdown()
        with self._lock:
            for site in tuple(self.pages):
                self.end(site)

    def _store_results(self, site: str, pages: RunPages) -> bool:
        """Group the turn's stories, and return whether all its pages are fully processed."""
        self._site_details.save_pauses(site)
        try:
            self._run.signals.save(self._run.index)
            pages.group_stories()
            self._on_end[site]()
        except AggregatorError as error:
            log.warning("the next crawl will finish this turn of the backfill site=%s: %s", site, error)
            return False
        return not pages.page_log.unfinished
