"""Keeps taken-down pages out of a crawl, and removes those that it fetched before it learned of their takedown."""

import asyncio
import logging
from collections.abc import Iterable
from pathlib import Path

from aggregator.archive.removal import remove_pages
from aggregator.archive.runs import ArchivedPage
from aggregator.drops import TakedownRequested
from aggregator.errors import ArchiveFull, IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.takedowns import TakedownCache, page_urls
from aggregator.model import Page, Story
from aggregator.operations.takedown.target import find_target, remove_from_index
from aggregator.text.urls import story_id

log = logging.getLogger(__name__)


class TakedownGate:
    """Checks the pages of one crawl against the takedowns."""

    def __init__(self, index: Index) -> None:
        self.takedowns = TakedownCache(index)
        self._index = index
        self._rejected_urls: set[str] = set()  # canonical

    async def check_page(self, page: Page) -> None:
        """Drop a page whose site or URL was taken down. Raises TakedownRequested, IndexUnavailable."""
        if self.takedowns.is_stale:
            await asyncio.to_thread(self.takedowns.load)
        if self.takedowns.has_page(page):
            raise _drop(page.url)

    def check_story(self, story: Story) -> None:
        """Drop a story whose declared canonical URL was taken down. Raises TakedownRequested."""
        if self.takedowns.has(story.site, story.canonical_url):
            self._rejected_urls.add(story.canonical_url)
            raise _drop(story.url)

    def mark_rejected(self, url: str) -> None:
        """Remember the canonical URL of a dropped page, so that it is removed from the archive."""
        self._rejected_urls.add(url)

    def clean_archive_file(self, path: Path) -> int:
        """Remove the dropped pages from an archive file. Returns their number. Raises ArchiveFull."""
        rejected_urls = frozenset(self._rejected_urls)
        if not rejected_urls:
            return 0

        def is_taken_down(record: ArchivedPage) -> bool:
            return self.takedowns.has_page(record.page) or not rejected_urls.isdisjoint(page_urls(record.page))

        return remove_pages(path, is_taken_down)

    def close(self, paths: Iterable[Path], *, index_answers: bool) -> None:
        """Apply the takedowns made during the crawl to its archive files and, if it is available, to the index."""
        try:
            if index_answers:
                self._clean_index()
            for path in paths:
                self.clean_archive_file(path)
        except (ArchiveFull, IndexUnavailable) as error:
            log.warning("a takedown made during this crawl may be incomplete; run `aggregator forget` again: %s", error)

    def _clean_index(self) -> None:
        for takedown in self.takedowns.new_takedowns:
            target = find_target(self._index, takedown)
            remove_from_index(self._index, target)
            self._rejected_urls |= target.urls
        if self._rejected_urls:  # also covers pages of an earlier crawl that was killed before this step
            self._index.delete([story_id(url) for url in self._rejected_urls])


def _drop(url: str) -> TakedownRequested:
    return TakedownRequested(f"{url} was taken down; `aggregator forget --list` shows the reason")
