"""Selects the archived pages of one site by the time of their fetch."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import MIN_AGE
from aggregator.revisions.removal import GONE_STATUSES
from aggregator.utils.file_locks import is_locked, lock_directory

MAX_FILE_SPAN = MIN_AGE + timedelta(days=1)  # from the time in a file's name to its last fetch; it may hold a day


@dataclass(frozen=True, slots=True)
class SitePeriod:
    """A site, and the period in which its pages were fetched. That includes `since`, but not `until`."""

    site: str
    since: datetime | None = None
    until: datetime | None = None

    def has_page(self, page: Page) -> bool:
        """Return whether a page belongs to the site and was fetched in the period."""
        is_earlier = self.since is not None and page.fetched < self.since
        is_later = self.until is not None and page.fetched >= self.until
        return page.site == self.site and not is_earlier and not is_later

    def make_filter(self) -> Callable[[Page], bool]:
        """Return a filter for the pages of the period, and for their later fetches. It must get the oldest first.

        A replay that stopped at the end of the period would leave a story and its record in the page log as they were
        at that time. A later 404 is left out, because only its whole crawl shows whether the site had an outage.
        """
        urls: set[str] = set()

        def is_selected(page: Page) -> bool:
            url = page.requested or page.url
            if self.has_page(page):
                urls.add(url)
                return True
            return page.site == self.site and url in urls and page.status not in GONE_STATUSES

        return is_selected

    def walk_files(self, folder: Path, *parts: str) -> Iterator[Path]:
        """Yield the files in these subfolders that may have such pages and that no crawl is writing, the oldest first.

        Compaction waits until the iteration has ended.
        """
        with lock_directory(folder / runs.DONE):
            for path in runs.list_files(folder, *parts):
                if self.may_be_in(path) and (path.parent.name == runs.DONE or not is_locked(path)):
                    yield path

    def may_be_in(self, path: Path) -> bool:
        """Return whether an archive file may have pages of the period, or later ones."""
        return self.since is None or runs.run_start(path) + MAX_FILE_SPAN >= self.since
