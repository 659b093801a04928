"""Polls a site's feeds, sitemaps and listing pages for story links, and searches for others when they fail."""

import asyncio
import logging
import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin

from scrapy.http import Response

from aggregator.pipeline.run import Run
from aggregator.spiders.discovery import candidates, feeds, listings, sitemaps
from aggregator.spiders.discovery.candidates import SourceCandidates
from aggregator.spiders.discovery.fetcher import HOST_FAILURES, SourceFetcher, SourcePoll
from aggregator.spiders.discovery.headers import decode_header
from aggregator.spiders.discovery.links import Link
from aggregator.spiders.discovery.listings import Listing
from aggregator.spiders.discovery.recorder import DiscoveredStory, LinkCounts, LinkRecorder
from aggregator.spiders.discovery.site import Site, Source
from aggregator.spiders.discovery.state import DiscoveryState, hash_feed_items
from aggregator.text.urls import canonical, is_listing_like

log = logging.getLogger(__name__)
MAX_SITEMAPS = 10  # fetched in one crawl of a site: the newest children of an index
MAX_ROBOTS_BYTES = 512 * 1024
OVERLAP = timedelta(hours=1)  # with the last poll, so that what was published during it is included
_NON_STORY_SITEMAP = re.compile(
    r"(?:^|[^a-z])(?:tags?|category|categories|author|users?|products?|taxonom\w+)(?:[^a-z][\w-]*)?\.xml", re.IGNORECASE
)


class Discovery:
    """The discovery phase of one crawl of a site.

    Every story link is written to the page log before the validators of the document that lists it, so an interrupted
    crawl loses none. unconditional: fetch sources even if they have not changed.
    """

    def __init__(self, spider: Site, run: Run, *, unconditional: bool = False) -> None:
        self.spider = spider
        self.run = run
        self.now = datetime.now(UTC)
        self._stats = run.tally(spider.name)
        self._recorder = LinkRecorder(spider, run, self.now)
        self._fetcher = SourceFetcher(spider, run, self.now, unconditional=unconditional)
        self._state = DiscoveryState()
        self._feed_links: dict[str, Sequence[Link]] = {}  # by feed URL
        self._has_gap = False  # stories came and went between two polls of a feed
        self._fetched_sitemaps: set[str] = set()
        self._unexpected_pages: list[Response] = []  # came instead of a feed or sitemap, and may link to one
        self._failure_reasons: set[str] = set()

    @property
    def found(self) -> dict[str, DiscoveredStory]:
        """The discovered stories, by canonical URL."""
        return self._recorder.found

    async def discover(self) -> None:
        """Poll the replacement sources if there are any, else those of the spec. If all fail, search for others.

        A failing source is counted and does not stop the others. Raises IndexUnavailable.
        """
        spec_sources = self.spider.sources
        self._state = await asyncio.to_thread(DiscoveryState.load, self.run.index, self.spider.name, spec_sources)
        self.spider.moved_to.update(self._state.domains)
        replacements = () if self._state.is_failing(self.now) else self._state.found
        works = await self._poll_all(replacements or spec_sources)
        if works and not replacements:
            self._state = replace(self._state, found=())
        is_host_down = bool(spec_sources) and self._failure_reasons <= HOST_FAILURES
        if not works and not is_host_down and self._state.may_search(self.now):
            works = await self._search_replacement()
        if self._has_gap and not self.spider.sitemaps:
            await self._fill_gap()
        await self._save_state(works=works)

    async def _poll_all(self, sources: Iterable[Source]) -> bool:
        """Returns whether at least one source could be read."""
        polls = [await self._poll(source) for source in sources if self.run.error is None]
        self._failure_reasons.update(poll.reason for poll in polls if poll.reason)
        self._stats.unread += sum(not poll.works for poll in polls)
        return any(poll.works for poll in polls)

    async def _poll(self, source: Source, *, is_trial: bool = False, since: datetime | None = None) -> SourcePoll:
        poll = SourcePoll(is_trial)
        if source.kind == "feed":
            await self._read_feed(poll, source.url)
        elif source.kind == "sitemap":
            await self._read_sitemap(poll, source.url, since)
        else:
            await self._read_listing(poll, source.url)
        await self._fetcher.finish(poll)
        is_unchanged = poll.is_complete and not poll.documents
        is_empty_feed = self._state.seen.get(source.url) == ()
        self._stats.has_same_source |= is_unchanged and not is_empty_feed
        return poll

    async def _search_replacement(self) -> bool:
        """Search the home page and robots.txt for a working source, and remember it. Returns whether there is one."""
        self._state = replace(self._state, sought=self.now, found=())
        home_url = self.spider.home_url
        home = await self._fetcher.fetch(SourcePoll(is_trial=True), home_url)
        robots = await self._fetch_robots()
        pages = list(self._unexpected_pages)
        if home is not None:
            listing = await self._parse_listing(SourcePoll(is_trial=True), home.url, home)
            self.spider.detect_move(home_url, home.url, listing.links if listing else ())
            pages.append(home)
        groups = [await self._find_candidates(page, robots) for page in pages]
        groups.append(candidates.default_candidates(robots, home_url))
        sources = (
            *(Source("feed", url) for group in groups for url in group.feeds),
            *(Source("sitemap", url) for group in groups for url in group.sitemaps),
            *(Source("listing", url) for group in groups for url in group.listings),
        )
        for source in dict.fromkeys(sources):
            if source not in self.spider.sources and (await self._poll(source, is_trial=True)).stories:
                log.warning("found a source to replace the failing ones site=%s %s", self.spider.name, source.url)
                self._state = replace(self._state, found=(source,))
                return True
        return False

    async def _find_candidates(self, page: Response, robots: str) -> SourceCandidates:
        arguments = page.body, page.url, robots, _content_type(page)
        result = await self._fetcher.parse(SourcePoll(is_trial=True), page.url, candidates.discover, *arguments)
        return result or SourceCandidates()

    async def _fill_gap(self) -> None:
        """Search the sitemaps for the stories that a feed dropped between two polls."""
        since = self._state.looked - OVERLAP if self._state.looked else None
        for url in candidates.find_sitemaps(await self._fetch_robots(), self.spider.home_url):
            if (await self._poll(Source("sitemap", url), is_trial=True, since=since)).stories:
                return

    async def _save_state(self, *, works: bool) -> None:
        urls_in_use = {source.url for source in (*self.spider.sources, *self._state.found)}
        seen = {feed: items for feed, items in self._state.seen.items() if feed in urls_in_use}
        state = replace(
            self._state.with_next_pause(self.now, self._has_gap),
            looked=self.now,
            worked=self.now if works else self._state.worked,
            domains=tuple(sorted(self.spider.moved_to)),
            seen=seen | hash_feed_items(self._feed_links),
        )
        self._stats.pause_s = state.pause_s
        await asyncio.to_thread(state.save, self.run.index, self.spider.name)

    async def _fetch_robots(self) -> str:
        response = await self._fetcher.fetch(SourcePoll(is_trial=True), urljoin(self.spider.home_url, "/robots.txt"))
        return response.body[:MAX_ROBOTS_BYTES].decode("utf-8", "replace") if response else ""

    async def _read_feed(self, poll: SourcePoll, url: str) -> None:
        response = await self._fetcher.fetch(poll, url, accept=feeds.ACCEPT)
        if response is None:
            return
        parsed = await self._parse_feed(poll, url, response)
        if parsed is None:
            self._unexpected_pages.append(response)
            return
        links = self._drop_placeholder_dates(parsed)
        self._feed_links[url] = links
        new_url = feeds.new_feed_url(response.body, response.url)
        if new_url and new_url not in self._feed_links:
            poll.forget_validators()  # after a 304 we would not learn the new URL
            await self._read_feed(poll, new_url)
        self.spider.detect_move(url, response.url, links)
        if links and not any(self.spider.is_ours(link.url) for link in links):
            self._fetcher.record_failure(poll, url, "off site")  # the spec needs allowed_domains
        self._has_gap |= self._state.has_gap(url, links)
        counts = await self._recorder.add_links(links)
        poll.stories += counts.stories
        await self._read_older_pages(response, counts)

    async def _read_older_pages(self, page: Response, counts: LinkCounts) -> None:
        """Follow the pages of a feed for as long as all stories on a page are new. counts: those of *page*."""
        for _ in range(1, self._max_pages):
            url = feeds.next_page_url(page.body, page.url)
            if url is None or not counts.stories or counts.unknown < counts.stories:
                return
            poll = SourcePoll(is_trial=True)  # a failing page does not count against the feed
            older = await self._fetcher.fetch(poll, url, accept=feeds.ACCEPT)
            if older is None:
                return
            page = older
            counts = await self._recorder.add_links(await self._parse_feed(poll, url, page) or ())

    async def _read_sitemap(self, poll: SourcePoll, url: str, since: datetime | None) -> None:
        self._fetched_sitemaps.add(url)
        limit = max(self.spider.config.download_maxsize, sitemaps.MAX_BYTES)
        response = await self._fetcher.fetch(poll, url, limit)
        if response is None:
            return
        sitemap = await self._fetcher.parse(poll, url, sitemaps.parse_sitemap, response.body, response.url, limit)
        if sitemap is None:
            self._unexpected_pages.append(response)
            return
        self.spider.detect_move(url, response.url, sitemap.links)
        if sitemap.children:
            poll.forget_validators()  # an unchanged index may have changed children
        children = [child for child in _prioritise(sitemap.children) if not _NON_STORY_SITEMAP.search(child.url)]
        for child in children:
            is_current = child is children[0] or self._recorder.is_recent(child)  # some never update their dates
            if is_current and child.url not in self._fetched_sitemaps and len(self._fetched_sitemaps) < MAX_SITEMAPS:
                await self._read_sitemap(poll, child.url, since)
        stories = (link for link in sitemap.links if not is_listing_like(link.url))
        poll.stories += (await self._recorder.add_links(stories, since)).stories

    async def _read_listing(self, poll: SourcePoll, url: str) -> None:
        visited: set[str] = set()
        page_url: str | None = url
        for _ in range(self._max_pages):
            if page_url is None or not self.spider.is_ours(page_url) or canonical(page_url) in visited:
                return
            is_first_page = not visited
            visited.add(canonical(page_url))
            page_poll = SourcePoll(is_trial=poll.is_trial or not is_first_page)  # later pages may fail
            response = await self._fetcher.fetch(page_poll, page_url)
            poll.documents += page_poll.documents
            poll.was_complete |= page_poll.was_complete
            if response is None:
                poll.is_complete &= page_poll.is_complete
                poll.reason = poll.reason or page_poll.reason
                return
            listing = await self._parse_listing(poll, page_url, response)
            if listing is None:
                return
            self.spider.detect_move(page_url, response.url, listing.links)
            stories = (link for link in listing.links if self.spider.looks_like_story(link.url))
            counts = await self._recorder.add_links(stories)
            poll.stories += counts.stories
            if not poll.stories:  # a script renders the links, or the spec allows none of them
                self._fetcher.record_failure(poll, url, "no stories")
            if not counts.unknown and (poll.was_complete or not is_first_page):
                return  # nothing new, or an endless calendar
            page_url = listing.next

    async def _parse_feed(self, poll: SourcePoll, url: str, page: Response) -> tuple[Link, ...] | None:
        return await self._fetcher.parse(poll, url, feeds.parse_feed, page.body, page.url, _content_type(page))

    async def _parse_listing(self, poll: SourcePoll, url: str, page: Response) -> Listing | None:
        return await self._fetcher.parse(poll, url, listings.parse_listing, page.body, page.url, _content_type(page))

    @property
    def _max_pages(self) -> int:
        return self.spider.listing_depth or self.spider.config.listing_depth

    def _drop_placeholder_dates(self, links: Sequence[Link]) -> Sequence[Link]:
        """Remove the dates if all items of a feed have the same old one, which means that the CMS knows none."""
        if len(links) < 2 or len({link.published for link in links}) > 1 or self._recorder.is_recent(links[0]):
            return links
        return [
            replace(link, published=None, headline=link.headline and replace(link.headline, published=None))
            for link in links
        ]


def _prioritise(children: tuple[Link, ...]) -> tuple[Link, ...]:
    """The children of a sitemap index, newest first. If all have the same date, some from both ends."""
    if len(children) <= MAX_SITEMAPS or len({child.published for child in children}) > 1:
        return children
    half = MAX_SITEMAPS // 2
    return children[:half] + children[-half:][::-1]


def _content_type(response: Response) -> str:
    return decode_header(response.headers.get("Content-Type")) or ""
