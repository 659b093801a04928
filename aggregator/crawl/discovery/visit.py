"""The steps that feeds, sitemaps and listings share: fetching a document, parsing it, and recording its links."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from scrapy.http import Response

from aggregator.crawl.discovery.activity import is_in_section
from aggregator.crawl.discovery.fetcher import SourceFetcher, SourcePoll
from aggregator.crawl.discovery.links import Link, with_source
from aggregator.crawl.discovery.list_parser import ListParser
from aggregator.crawl.discovery.recorder import LinkCounts, LinkRecorder
from aggregator.crawl.discovery.site import Site


@dataclass(frozen=True, slots=True)
class SourceVisit:
    """One reading of one source. Each step notes its documents, failures and stories in *poll*.

    max_pages: how many pages of a listing or a feed are read. again: see `SourceReader`.
    """

    spider: Site
    fetcher: SourceFetcher
    recorder: LinkRecorder
    poll: SourcePoll
    max_pages: int
    again: bool

    async def fetch(self, url: str, max_bytes: int | None = None, accept: str = "") -> Response | None:
        """Return the document, or None if it failed or has not changed."""
        return await self.fetcher.fetch(self.poll, url, max_bytes, accept)

    def parser(self, url: str, response: Response) -> ListParser:
        """Return the parser for the response to *url*."""
        on_limit = partial(self.fetcher.log_limit, self.poll, url)
        return ListParser(self.spider, self.fetcher, self.poll, url, response, on_limit)

    async def add_links(self, links: Sequence[Link], since: datetime | None = None) -> LinkCounts:
        """Record the links that are in the poll's section and scope. since: skip those that are older or undated."""
        poll = self.poll
        links = [link for link in links if is_in_section(link.url, poll.section)]
        if poll.scope:
            scope = poll.scope.with_hosts(self.spider.moved_to)  # this source may just have shown a move
            links = await asyncio.to_thread(lambda: [link for link in links if link.url in scope])
        links = [with_source(link, poll.source) for link in links]
        counts = await self.recorder.add_links(links, since)
        poll.stories += counts.stories
        poll.urls += (link.url for link in links)
        poll.dates += counts.dates
        poll.dates += (link.published for link in links if link.published and not self.recorder.is_recent(link))
        return counts

    def count_unread(self, counts: LinkCounts) -> int:
        """Return how many of a page's stories are a reason to read the next page."""
        return counts.stories if self.again else counts.unknown
