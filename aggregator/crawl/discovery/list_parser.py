"""Turns the response for a feed, a sitemap or a listing page into its links, for crawls and backfills alike."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from scrapy.http import Response

from aggregator.crawl.discovery import feeds, listings, sitemaps
from aggregator.crawl.discovery.fetcher import SourceFetcher, SourcePoll
from aggregator.crawl.discovery.limits import OnLimit
from aggregator.crawl.discovery.links import MAX_LINKS, Link
from aggregator.crawl.discovery.site import Site
from aggregator.fetch.page_headers import content_type


@dataclass(frozen=True, slots=True)
class ListParser:
    """Parses one response. If it is unreadable, each method notes that in *poll*, and returns None.

    url: the one that was requested. is_whole: take all links, and not only the newest.
    """

    spider: Site
    fetcher: SourceFetcher
    poll: SourcePoll
    url: str
    response: Response
    on_limit: OnLimit
    is_whole: bool = False

    async def parse_feed(self) -> tuple[Link, ...] | None:
        """Return the entries of a feed."""
        parser = feeds.parse_whole_feed if self.is_whole else feeds.parse_feed
        return await self._parse(partial(parser, self.response.body, self.response.url, content_type(self.response)))

    async def parse_sitemap(self) -> sitemaps.Sitemap | None:
        """Return a sitemap, and note whether it shows that the site has moved."""
        arguments = self.response.body, self.response.url, max_sitemap_bytes(self.spider)
        max_links = sitemaps.MAX_PAGES if self.is_whole else MAX_LINKS
        parser = partial(sitemaps.parse_sitemap, *arguments, max_links=max_links, as_listed=self.is_whole)
        sitemap = await self._parse(partial(parser, content_type=content_type(self.response)))
        if sitemap is not None:
            self.spider.detect_move(self.url, self.response.url, sitemap.links)
        return sitemap

    async def parse_listing(self) -> listings.ListingLinks | None:
        """Return all links of a listing page."""
        page = self.response
        return await self._parse(partial(listings.parse_listing, page.body, page.url, content_type(page)))

    async def parse_listed_stories(self) -> listings.ListingLinks | None:
        """Return the links of a listing page that look like stories, and note whether the site has moved."""
        listing = await self.parse_listing()
        if listing is None:
            return None
        self.spider.detect_move(self.url, self.response.url, listing.links)
        return replace(listing, links=tuple(link for link in listing.links if self.spider.looks_like_story(link.url)))

    async def _parse[T](self, parser: Callable[..., T]) -> T | None:
        return await self.fetcher.parse(self.poll, self.url, parser, on_limit=self.on_limit)


def max_sitemap_bytes(spider: Site) -> int:
    """Return the largest size of a sitemap, both as it is sent and after decompression."""
    return max(spider.config.download_maxsize, sitemaps.MAX_BYTES)
