"""Keeps taken-down pages out of a crawl, and removes those that it fetched before it learned of their takedown."""

import asyncio
import logging
from collections.abc import Callable, Collection, Iterable
from datetime import datetime
from pathlib import Path

from aggregator.drops import MovedAfterTakedown, TakedownRequested
from aggregator.errors import ArchiveFull, IndexUnavailable
from aggregator.index.audit_log import announce_correction
from aggregator.index.base import Index
from aggregator.index.post_checksums import edition_checksums
from aggregator.index.takedowns import TakedownCache, extend_takedowns, page_urls
from aggregator.model import Page, Story
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import ArchivedPage
from aggregator.pipeline.takedowns.editions import is_renamed_post
from aggregator.pipeline.takedowns.locator import StoryLocator
from aggregator.pipeline.takedowns.target import TakedownTarget, find_target, remove_from_index
from aggregator.utils.urls import story_id

log = logging.getLogger(__name__)


class TakedownGate:
    """Checks the pages of one crawl against the takedowns. list_sites: returns the names of the project's sites."""

    def __init__(self, index: Index, *, list_sites: Callable[[], Collection[str]] = tuple) -> None:
        self._list_sites = list_sites
        self.takedowns = TakedownCache(index)
        self._index = index
        self._rejected: set[tuple[str, datetime | None]] = set()  # the canonical URL and the time of a fetch
        self._new_targets: list[TakedownTarget] = []
        self._editions: list[list[str]] = []  # the checksums of each page that was dropped as an edition

    async def check_page(self, page: Page) -> None:
        """Drop a page whose site or URL was taken down. Raises TakedownRequested, IndexUnavailable."""
        if self.takedowns.is_stale:
            await asyncio.to_thread(self.takedowns.load)
        if self.takedowns.has_page(page):
            raise _drop(page.url)

    def check_story(self, story: Story) -> None:
        """Drop a story whose site, shown URL or canonical URL was taken down. Raises TakedownRequested."""
        if self.takedowns.has_story(story):
            self.mark_rejected(story.canonical_url, story.fetched)
            raise _drop(story.url)

    def check_new_story(self, story: Story, feed_id: str = "") -> None:
        """Drop the first story of a URL if it was taken down at another one. Raises MovedAfterTakedown."""
        is_edition = self.takedowns.has_edition(story, feed_id)
        if is_edition:
            self._editions.append(edition_checksums(story, feed_id))
        if is_edition or self.takedowns.has_moved(story):
            raise _drop_moved(story.url)

    async def check_new_text(self, story: Story) -> None:
        """Drop the first story of a URL if it has a text that was taken down. Raises MovedAfterTakedown."""
        if not self.takedowns.has_text(story):  # nearly every story, and this needs no thread
            return
        if await asyncio.to_thread(is_renamed_post, self._index, self.takedowns, story):
            raise _drop_moved(story.url)

    def mark_rejected(self, url: str, fetched: datetime | None = None) -> None:
        """Remember the canonical URL of a dropped page, so that it is removed from the archive.

        fetched: the time of that page, because the URL may have had another story before. None means all its pages.
        """
        self._rejected.add((url, fetched))

    def clean_archive_file(self, path: Path) -> int:
        """Remove the dropped pages from an archive file. Returns their number. Raises ArchiveFull."""
        rejected = frozenset(self._rejected)
        if not rejected and not self._new_targets:
            return 0

        def is_taken_down(record: ArchivedPage) -> bool:
            page = record.page
            if any((url, page.fetched) in rejected or (url, None) in rejected for url in page_urls(page)):
                return True
            return self.takedowns.has_page(page) or any(target.covers_record(record) for target in self._new_targets)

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
        for checksums in self._editions:  # when such a page is checked again, no feed may give its id any more
            extend_takedowns(self._index, checksums)
        locator = StoryLocator(self._index)
        for takedown in self.takedowns.new_takedowns:
            sites = self._list_sites() if takedown.is_site else ()
            target = find_target(self._index, takedown, project_sites=sites, locator=locator)
            remove_from_index(self._index, target)
            self._new_targets.append(target)
        if self._rejected:  # an earlier crawl may have stored their stories, and been killed before this step
            stories = self._index.get([story_id(url) for url in {url for url, _ in self._rejected}])
            if self._index.delete([story.id for story in stories if story and self.takedowns.has_story(story)]):
                self._index.refresh()
                announce_correction(self._index)


def _drop(url: str) -> TakedownRequested:
    return TakedownRequested(f"{url} was taken down; `aggregator forget --list` shows the reason")


def _drop_moved(url: str) -> MovedAfterTakedown:
    return MovedAfterTakedown(f"{url} was taken down at another URL; see `aggregator forget --list`")
