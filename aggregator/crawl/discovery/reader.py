"""Reads a source with the reader for its format, and keeps what the sources of a crawl have shown."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from scrapy.http import Response

from aggregator.crawl.discovery.feed_reader import FeedReader, FeedVersion
from aggregator.crawl.discovery.fetcher import SourceFetcher, SourcePoll
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.listing_reader import read_listing
from aggregator.crawl.discovery.listings import ListingLinks
from aggregator.crawl.discovery.recorder import LinkRecorder
from aggregator.crawl.discovery.scope import Scope
from aggregator.crawl.discovery.site import Site, Source
from aggregator.crawl.discovery.sitemap_reader import SitemapReader
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.crawl.discovery.visit import SourceVisit

OVERLAP = timedelta(hours=1)  # with the last poll, so that what was published during it is included


@dataclass(slots=True)
class SourceResults:
    """What the sources of one crawl have shown so far, besides their links.

    gaps: the next value of `DiscoveryState.gaps`. feed_links: the first page of each feed, by URL.
    has_gap: a feed has no item in common with its last version. unfilled: the URLs of those without older pages.
    unexpected_pages: those that came instead of a feed or sitemap, and may link to one.
    """

    gaps: dict[str, datetime]
    feed_links: dict[str, Sequence[Link]] = field(default_factory=dict)
    has_gap: bool = False
    unfilled: list[str] = field(default_factory=list)
    unexpected_pages: list[Response] = field(default_factory=list)

    def add_feed(self, version: FeedVersion) -> None:
        """Keep the first page of a feed and its gap, with which the next poll compares the feed."""
        url, gap = version.url, version.gap
        is_retry = self.gaps.pop(url, None) is not None
        self.feed_links[url] = version.links
        if gap is None:
            return
        self.has_gap |= not is_retry
        if not gap.is_filled:
            self.unfilled.append(url)
        if gap.retry_from:  # the next poll must find the same gap
            self.gaps[url] = gap.retry_from
            del self.feed_links[url]


class SourceReader:
    """Reads the sources of one crawl, and adds what they show to `results`. state: that of the previous crawl.

    again: read on after a page whose stories are known, as a first crawl would.
    """

    def __init__(
        self,
        spider: Site,
        fetcher: SourceFetcher,
        recorder: LinkRecorder,
        state: DiscoveryState,
        *,
        again: bool = False,
    ) -> None:
        self.spider = spider
        self.fetcher = fetcher
        self.recorder = recorder
        self.results = SourceResults(dict(state.gaps))
        self._state = state
        self._again = again
        self._feeds = FeedReader(state, self.gap_start, self.drop_placeholder_dates)
        self._sitemaps = SitemapReader()

    async def read(
        self,
        source: Source,
        *,
        is_trial: bool = False,
        since: datetime | None = None,
        scope: Scope | None = None,
        urls: Sequence[str] = (),
    ) -> SourcePoll:
        """Read a source with its further pages. The caller finishes the poll.

        since: for a sitemap, skip the links that are older or undated. scope: skip the links outside it.
        urls: begin with these documents of the source, instead of its first.
        """
        poll = SourcePoll(is_trial, section=source.section, scope=scope, source=source.id)
        visit = self._begin_visit(poll)
        for url in urls or [source.url]:
            await self._read_from(visit, source, url, since)
        return poll

    async def _read_from(self, visit: SourceVisit, source: Source, url: str, since: datetime | None) -> None:
        if source.kind == "feed":
            findings = await self._feeds.read(visit, url)
            self.results.unexpected_pages += findings.unexpected_pages
            for version in findings.versions:
                self.results.add_feed(version)
        elif source.kind == "sitemap":
            self.results.unexpected_pages += await self._sitemaps.read(visit, url, since)
        else:
            old_posts = await read_listing(visit, url)
            await self.recorder.mark_history(old_posts)

    def gap_start(self, feed: str) -> datetime | None:
        """Return the time from which a feed's stories may have been missed, or None if that is unknown."""
        if feed in self._state.gaps:
            return self._state.gaps[feed]
        activity = self._state.activity.get(feed)
        last_poll = activity.newest if activity else self._state.worked
        return last_poll - OVERLAP if last_poll else None

    async def parse_listing(self, poll: SourcePoll, url: str, page: Response) -> ListingLinks | None:
        """Return the links of a listing page, or None if the page is not HTML."""
        return await self._begin_visit(poll).parser(url, page).parse_listing()

    @property
    def max_pages(self) -> int:
        """How many pages of a listing or a feed are read."""
        return self.spider.listing_depth or self.spider.config.listing_depth

    def drop_placeholder_dates(self, links: Sequence[Link]) -> Sequence[Link]:
        """Remove the dates if all items of a feed have the same old one, which means that the CMS knows none."""
        if len(links) < 2 or len({link.published for link in links}) > 1 or self.recorder.is_recent(links[0]):
            return links
        return [
            replace(link, published=None, headline=link.headline and replace(link.headline, published=None))
            for link in links
        ]

    def _begin_visit(self, poll: SourcePoll) -> SourceVisit:
        return SourceVisit(self.spider, self.fetcher, self.recorder, poll, self.max_pages, self._again)
