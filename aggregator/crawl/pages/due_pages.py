"""Chooses the pages that a crawl fetches, and their order. A backfill chooses its own."""

import asyncio
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from functools import partial

from aggregator.crawl.discovery.recorder import DiscoveredStory
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.discovery.sources import Discovery
from aggregator.crawl.pages.excluded_pages import ExcludedPages, is_excluded
from aggregator.crawl.pages.refetching import find_pages_to_refetch, find_recent_pages
from aggregator.fetch.reason_groups import LONG_DELAY
from aggregator.model import PageRecord
from aggregator.pipeline.run import Run
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.writing import recheck


class DuePages:
    """Serves one spider during one crawl. Call `discover` and then `choose`. Both raise IndexUnavailable."""

    def __init__(self, spider: Site, run: Run) -> None:
        self._spider = spider
        self._run = run
        self._due: dict[str, PageRecord] = {}
        self._found: dict[str, DiscoveredStory] = {}

    async def discover(self) -> dict[str, DiscoveredStory]:
        """Read the page log and the site's sources. Return the stories that the sources list, by canonical URL."""
        site = self._spider.name
        backlog = await self._run.due(site, 5 * self._spider.config.max_stories_per_crawl)
        is_taken_down = partial(self._run.takedown_gate.takedowns.has, site)
        self._due = {record.url: record for record in backlog if not is_taken_down(record.url)}
        needs_headlines = any(_may_need_entry(record) for record in self._due.values())
        discovery = Discovery(self._spider, self._run, unconditional=needs_headlines or self._run.again)
        await discovery.discover()
        self._found = discovery.found
        for url, story in self._found.items():
            is_worth_retry = story.link.headline and recheck.should_retry_dead(story.record, discovery.now)
            needs_fresh_download = is_worth_retry or story.had_wrong_clock(discovery.now)
            if needs_fresh_download:
                self._due[url] = replace(story.record, etag=None, last_modified=None)
            elif recheck.is_due(story.record, discovery.now):
                self._due[url] = story.record
        return self._found

    async def choose(self, refetch_days: float, counts: CrawlCounts) -> list[PageRecord]:
        """Return the pages to fetch now, newest first, and add their numbers to *counts*.

        The pages that only `crawl --again` asks for come last, so that the limit of a crawl delays no news.
        """
        if refetch_days:
            self._due |= await asyncio.to_thread(find_pages_to_refetch, self._run, self._spider.name, refetch_days)
        due_urls = set(self._due)
        if self._run.again:
            counts.is_again = True
            listed = {url: story.record for url, story in self._found.items()}
            self._due |= await asyncio.to_thread(find_recent_pages, self._run, self._spider.name, listed)
        excluded_urls = {url for url, record in self._due.items() if is_excluded(self._spider, record, self._found)}
        if excluded_urls or self._run.again:
            excluded = await asyncio.to_thread(self._retire_excluded_pages, counts)
            excluded_urls = {url for url in excluded_urls if not excluded.is_new_address(self._due[url])}
        self._due = {url: record for url, record in self._due.items() if url not in excluded_urls}
        counts.discovered += len(self._due.keys() | self._found.keys())
        counts.not_due += len(self._found.keys() - self._due.keys())
        records = _sort_by_urgency(self._due.values(), self._found)
        return sorted(records, key=lambda record: record.url not in due_urls)

    def _retire_excluded_pages(self, counts: CrawlCounts) -> ExcludedPages:
        """End the rechecks of all pages that the spec excludes. Their stories are counted, and stay as they are."""
        excluded = ExcludedPages(self._spider, self._run.index, self._found)
        notice = excluded.describe()
        excluded.end_rechecks()
        counts.notice = "; ".join(filter(None, (counts.notice, notice)))
        return excluded


def _may_need_entry(record: PageRecord) -> bool:
    """Return whether a page's feed entry may be needed, because the page has failed or is left over from a feed.

    The entry may then become the story.
    """
    if record.last_failure == LONG_DELAY:  # it has only its headline, and is to be read together with its entry
        return True
    return record.story is None and bool(record.failures or (record.listed and not record.checked))


def _sort_by_urgency(records: Iterable[PageRecord], found: Mapping[str, DiscoveredStory]) -> list[PageRecord]:
    """Return the records in the order in which to fetch their pages: the newest first, and history at the end.

    URLs without a date or title come after the others, because they may be a sitemap's whole archive. Those near
    either end of the sitemap go first, because its new posts are at one of its ends.
    """
    from_middle = {url: abs(position - len(found) // 2) for position, url in enumerate(found)}

    def urgency(record: PageRecord) -> tuple[bool, datetime, int]:
        date = record.published or record.listed
        story = found.get(record.url)
        has_title = story is not None and bool(story.link.title or story.link.headline)
        if date or record.checked or has_title:
            return True, date or record.first_seen, 0
        return False, record.first_seen, from_middle.get(record.url, 0)

    newest_first = sorted(records, key=urgency, reverse=True)
    return sorted(newest_first, key=lambda record: record.is_history)  # old posts must not keep news waiting
