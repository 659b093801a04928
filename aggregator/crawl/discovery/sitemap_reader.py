"""Reads a sitemap, and those of its child sitemaps that may have recent stories."""

from collections.abc import Sequence
from datetime import datetime

from scrapy.http import Response

from aggregator.crawl.discovery import sitemaps
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.list_parser import max_sitemap_bytes
from aggregator.crawl.discovery.visit import SourceVisit
from aggregator.utils.urls import is_listing_like


class SitemapReader:
    """Reads the sitemaps of one crawl, which share the limit `MAX_SITEMAPS`."""

    def __init__(self) -> None:
        self._fetched_urls: set[str] = set()
        self._has_logged_limit = False

    async def read(self, visit: SourceVisit, url: str, since: datetime | None) -> list[Response]:
        """Record the stories of a sitemap and its children. Returns the pages that came instead of a sitemap.

        since: skip the links that are older or undated.
        """
        self._fetched_urls.add(url)
        response = await visit.fetch(url, max_sitemap_bytes(visit.spider))
        if response is None:
            return []
        sitemap = await visit.parser(url, response).parse_sitemap()
        if sitemap is None:
            return [response]
        if sitemap.children:
            visit.poll.forget_validators()  # an unchanged index may have changed children
        unexpected_pages = []
        for position, group in enumerate(sitemaps.reading_order(sitemap.children)):
            if position == 0 or visit.recorder.is_recent(group[0]):  # some never update their dates
                unexpected_pages += await self._read_group(visit, group, since)
        await visit.add_links([link for link in sitemap.links if not is_listing_like(link.url)], since)
        return unexpected_pages

    async def _read_group(self, visit: SourceVisit, group: Sequence[Link], since: datetime | None) -> list[Response]:
        """Stop after a sitemap without a recent story, unless it is the first, which may just have been begun."""
        unexpected_pages = []
        for position, child in enumerate(group):
            if child.url in self._fetched_urls:
                break
            if len(self._fetched_urls) >= sitemaps.MAX_SITEMAPS:
                self._log_limit(visit, child.url)
                break
            stories_before = visit.poll.stories
            unexpected_pages += await self.read(visit, child.url, since)
            if position and visit.poll.stories == stories_before:
                break
        return unexpected_pages

    def _log_limit(self, visit: SourceVisit, url: str) -> None:
        """Log the first sitemap that is skipped. An index may have hundreds more."""
        if not self._has_logged_limit:
            message = f"it and further sitemaps are skipped, because the limit is {sitemaps.MAX_SITEMAPS} in a crawl"
            visit.fetcher.log_limit(visit.poll, url, message)
        self._has_logged_limit = True
