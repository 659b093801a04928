"""Keeps a crawl's account of the stories on several pages: those that are cut, and the pages that a sitemap lists.

A further page that a sitemap lists is skipped if the stored story has all its text. Otherwise it becomes a story of its
own, even if it declares the first page as canonical.
"""

import asyncio
import logging
from dataclasses import replace

from scrapy import Request, signals
from scrapy.exceptions import DontCloseSpider

from aggregator.crawl.discovery.continuations import share_in_story, split_paragraphs
from aggregator.crawl.discovery.pagination import find_page_link
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.pages.further_pages import FurtherPages, MergedPage, read_part
from aggregator.drops import FURTHER_PAGE
from aggregator.errors import IndexUnavailable
from aggregator.fetch.failures import Stopped
from aggregator.index.pagelog import story_at
from aggregator.index.takedowns import normalise_url
from aggregator.model import Page, PageRecord, Rejection
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.run import Run
from aggregator.pipeline.writing import recheck
from aggregator.utils.page_numbers import find_page_number
from aggregator.utils.urls import canonical

log = logging.getLogger(__name__)


class PagedStories:
    """Serves one spider during one crawl."""

    def __init__(self, spider: Site, run: Run) -> None:
        self._spider = spider
        self._run = run
        self._counts = run.counts_for(spider.name)
        self._further_pages = FurtherPages(spider, run.pool.read, self._is_own_post, self._is_taken_down)
        self._postponed: list[Request] = []
        spider.crawler.signals.connect(self._send_postponed, signals.spider_idle)

    def postpone(self, request: Request) -> None:
        """Send a request when all other pages are indexed. Only then is it known whether a story has its text."""
        self._postponed.append(request)

    async def complete(self, page: Page, record: PageRecord) -> MergedPage | None:
        """Return the page with its further pages. Return None if another story has its text, or the crawl stops."""
        try:
            if await self._is_stored_in_story(page, record):
                await self._skip(page, record)
                return None
            merged = await self._further_pages.append(page)
            if merged.page.parts > 1 and await asyncio.to_thread(self._has_missed_parts, merged.page, record):
                merged = replace(merged, page=replace(merged.page, has_missed_parts=True))
        except IndexUnavailable as error:
            self._run.stop(error)
            return None
        return None if merged.failure == Stopped.reason else merged  # the page stays due

    async def has_new_correction(self, page: Page, record: PageRecord) -> bool:
        """Return whether a page has a correction or a retraction that its stored story lacks."""
        part = await read_part(self._run.pool.read, page) if record.story else None
        corrections = {notice for notice in part.notices if notice.kind != "update"} if part else set()
        if not corrections or not record.story:
            return False
        try:
            (story,) = await asyncio.to_thread(self._run.index.get, [record.story])
        except IndexUnavailable as error:
            self._run.stop(error)
            return False
        return story is not None and not corrections.issubset(story.notices)

    def report_if_cut(self, merged: MergedPage) -> None:
        """Count and log a story that lacks some of its pages."""
        if merged.problem:
            self._counts.cut_short += 1
            page = merged.page
            message = "story cut site=%s %s: it is read only up to page %d, because %s"
            log.warning(message, page.site, page.url, page.parts, merged.problem)

    def _send_postponed(self) -> None:
        requests, self._postponed = self._postponed, []
        for request in requests:
            self._spider.crawler.engine.crawl(request)
        if requests:
            raise DontCloseSpider

    async def _is_own_post(self, url: str) -> bool:
        records = await self._run.get_records([canonical(url)])
        return any(record.headline_checksums for record in records.values())

    def _is_taken_down(self, url: str) -> bool:
        return self._run.takedown_gate.takedowns.has(self._spider.name, url)

    def _has_missed_parts(self, page: Page, record: PageRecord) -> bool:
        """Return whether the stored story has one page, although its archived page links to the second."""
        if not record.story:
            return False
        (story,) = self._run.index.get([record.story])
        if story is None or any(fetch.parts > 1 for fetch in story.fetches):
            return False
        archived = find_story_page(self._run.config.archive_dir, story, story.fetched)
        link = find_page_link(archived, archived.url, 2) if archived else None
        return link is not None and normalise_url(link) in page.part_urls

    async def _is_stored_in_story(self, page: Page, record: PageRecord) -> bool:
        """Return whether this is a numbered page of a stored story that has all of its text."""
        number = find_page_number(record.url)
        if number is None or not await self._run.get_records([number.first_url]):
            return False
        story = await asyncio.to_thread(story_at, number.first_url, self._run.index)
        if story is None or story.removed or record.story not in (None, story.id):
            return False
        if not any(fetch.parts >= max(2, number.number) for fetch in story.fetches):
            return False
        part = await read_part(self._run.pool.read, page)
        return part is not None and share_in_story(split_paragraphs(part), story) == 1

    async def _skip(self, page: Page, record: PageRecord) -> None:
        """Record that a page needs no story of its own. From now on, it is fetched only with the first page."""
        self._counts.fetched += 1
        self._counts.unchanged += 1
        self._counts.not_modified += 1
        rejection = Rejection(FURTHER_PAGE, message="its text is stored in the story of its first page")
        record = replace(record, outcome=FURTHER_PAGE, rejection=rejection)
        await self._run.write_record(recheck.after_success(record, page.fetched, ages_h=()))
