"""One look at all that a site offers: its feeds, sitemaps and listings, and others where these fail."""

import asyncio
import logging
import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING
from urllib.parse import urljoin

from scrapy.http import Response

from aggregator.spiders.discovery import candidates, feeds, listings, sitemaps
from aggregator.spiders.discovery.asking import SILENT, Asking, Look
from aggregator.spiders.discovery.headers import text
from aggregator.spiders.discovery.links import Link
from aggregator.spiders.discovery.memory import Memory, seen
from aggregator.spiders.discovery.noting import Found as Found
from aggregator.spiders.discovery.noting import Noted, Notes
from aggregator.spiders.discovery.site import Site, Source
from aggregator.text.urls import canonical, is_listing_like

if TYPE_CHECKING:
    from aggregator.pipeline.run import Run

log = logging.getLogger(__name__)
MAX_SITEMAPS = 10  # asked in one crawl of a site: the newest children of an index
OVERLAP = timedelta(hours=1)  # before the last look, so that what was published during it is there
_OTHERS = re.compile(
    r"(?:^|[^a-z])(?:tags?|category|categories|author|users?|products?|taxonom\w+)(?:[^a-z][\w-]*)?\.xml", re.IGNORECASE
)


class Discovery:
    """One look at all that a site offers.

    Every story's link is noted in the page log as due before the validators of the document that has it, so that none
    is lost when a crawl is cut off. found: by canonical URL. is_whole: ask for sources also if they have not changed.
    """

    def __init__(self, spider: Site, run: "Run", *, is_whole: bool = False) -> None:
        self.spider = spider
        self.run = run
        self.now = datetime.now(UTC)
        self._notes = Notes(spider, run, self.now)
        self._asking = Asking(spider, run, self.now, is_whole=is_whole)
        self._memory = Memory()
        self._feeds: dict[str, Sequence[Link]] = {}  # by URL, as they are now
        self._has_missed = False
        self._sitemaps: set[str] = set()  # that were asked for
        self._instead: list[Response] = []  # pages that came in place of a feed or sitemap
        self._reasons: set[str] = set()  # of the failures of the site's own sources

    @property
    def found(self) -> dict[str, Found]:
        """The stories by their canonical URLs, each with what its source says of it."""
        return self._notes.found

    async def look(self) -> None:
        """Ask the sources that worked last time, else those of the spec, else look for others.

        A failing one is counted and stops no other. Raises IndexUnavailable if the page log cannot be had.
        """
        spec = self.spider.sources
        self._memory = await asyncio.to_thread(Memory.of, self.run.index, self.spider.name, spec)
        self.spider.moved_to.update(self._memory.domains)
        known = self._memory.found if not self._memory.fails(self.now) else ()
        works = await self._ask(known or spec)
        if works and not known:
            self._memory = replace(self._memory, found=())
        if not works and self._memory.may_search(self.now) and (not spec or self._reasons - SILENT):
            works = await self._search()
        if self._has_missed and not self.spider.sitemaps:
            await self._fill()
        await self._remember(works=works)

    async def _ask(self, sources: Iterable[Source]) -> bool:
        """Ask sources one after the other; whether one of them could be read."""
        looks = [await self._look_at(source) for source in sources if self.run.error is None]
        self._reasons.update(look.reason for look in looks if look.reason)
        self.run.tally(self.spider.name).unread += sum(not look.works for look in looks)
        return any(look.works for look in looks)

    async def _look_at(self, source: Source, *, is_trial: bool = False, since: datetime | None = None) -> Look:
        look = Look(is_trial)
        if source.kind == "feed":
            await self._feed(look, source.url)
        elif source.kind == "sitemap":
            await self._sitemap(look, source.url, since)
        else:
            await self._listing(look, source.url)
        await self._asking.close(look)
        is_same = look.is_whole and not look.documents
        self.run.tally(self.spider.name).has_same_source |= is_same and self._memory.seen.get(source.url) != ()
        return look

    async def _search(self) -> bool:
        """Look for a source that the spec does not name, and remember it; whether there is one."""
        self._memory = replace(self._memory, sought=self.now, found=())
        home, robots = await self._page(self.spider.front), await self._robots()
        if home is not None:
            arguments = home.body, home.url, _content_type(home)
            page = await self._asking.read(Look(True), home.url, listings.read, *arguments)
            self.spider.follow(self.spider.front, home.url, page.links if page else ())
        offers = [await self._offer(page, robots) for page in (*self._instead, home) if page is not None]
        offers.append(candidates.usual(robots, self.spider.front))
        found = (
            *(Source("feed", url) for offer in offers for url in offer.feeds),
            *(Source("sitemap", url) for offer in offers for url in offer.sitemaps),
            *(Source("listing", url) for offer in offers for url in offer.listings),
        )
        for source in dict.fromkeys(found):
            if source not in self.spider.sources and (await self._look_at(source, is_trial=True)).stories:
                log.warning("found a source in place of those that fail site=%s %s", self.spider.name, source.url)
                self._memory = replace(self._memory, found=(source,))
                return True
        return False

    async def _offer(self, page: Response, robots: str) -> candidates.Found:
        """The sources that a page of the site names."""
        arguments = page.body, page.url, robots, _content_type(page)
        return await self._asking.read(Look(True), page.url, candidates.discover, *arguments) or candidates.Found()

    async def _fill(self) -> None:
        """Ask a sitemap for the stories that came and went between two looks at a feed."""
        since = self._memory.looked - OVERLAP if self._memory.looked else None
        for url in candidates.sitemaps_of(await self._robots(), self.spider.front):
            if (await self._look_at(Source("sitemap", url), is_trial=True, since=since)).stories:
                return

    async def _remember(self, *, works: bool) -> None:
        asked = {source.url for source in (*self.spider.sources, *self._memory.found)}
        remembered = replace(
            self._memory.paused(self.now, self._has_missed),
            looked=self.now,
            worked=self.now if works else self._memory.worked,
            domains=tuple(sorted(self.spider.moved_to)),
            seen={feed: items for feed, items in self._memory.seen.items() if feed in asked} | seen(self._feeds),
        )
        self.run.tally(self.spider.name).pause_s = remembered.pause_s
        await asyncio.to_thread(remembered.write, self.run.index, self.spider.name)

    async def _page(self, url: str) -> Response | None:
        return await self._asking.ask(Look(True), url)

    async def _robots(self) -> str:
        response = await self._page(urljoin(self.spider.front, "/robots.txt"))
        return response.body[: 512 * 1024].decode("utf-8", "replace") if response else ""

    async def _feed(self, look: Look, url: str) -> None:
        response = await self._asking.ask(look, url, accept=feeds.ACCEPT)
        if response is None:
            return
        arguments = response.body, response.url, _content_type(response)
        found = await self._asking.read(look, url, feeds.links, *arguments)
        if found is None:
            self._instead.append(response)
            return
        links = _dated(found, self._notes)
        if (successor := feeds.successor(response.body, response.url)) and successor not in (*self._feeds, url):
            look.documents[-1] = replace(look.documents[-1], etag=None, last_modified=None)  # it must name it each time
            self._feeds[url] = links
            await self._feed(look, successor)
        self.spider.follow(url, response.url, links)
        if links and not any(self.spider.is_ours(link.url) for link in links):
            self._asking.fail(look, url, "off site")  # it needs allowed_domains
        self._feeds[url] = links
        self._has_missed |= self._memory.missed(url, links)
        noted = await self._notes.note(links)
        look.stories += noted.stories
        await self._older(response, noted)

    async def _older(self, feed: Response, noted: Noted) -> None:
        """Read further pages of a feed, as long as all stories on a page are new. noted: those of the first page."""
        for _ in range(1, self._depth):
            following = feeds.following(feed.body, feed.url)
            if following is None or not noted.stories or noted.unknown < noted.stories:
                return
            look = Look(True)  # a page that fails is no failure of the feed
            older = await self._asking.ask(look, following, accept=feeds.ACCEPT)
            if older is None:
                return
            feed, arguments = older, (older.body, older.url, _content_type(older))
            noted = await self._notes.note(await self._asking.read(look, following, feeds.links, *arguments) or ())

    @property
    def _depth(self) -> int:
        """How many pages of a feed or listing are read."""
        return self.spider.listing_depth or self.spider.config.listing_depth

    async def _sitemap(self, look: Look, url: str, since: datetime | None) -> None:
        self._sitemaps.add(url)
        limit = max(self.spider.config.download_maxsize, sitemaps.MAX_BYTES)
        response = await self._asking.ask(look, url, limit)
        if response is None:
            return
        sitemap = await self._asking.read(look, url, sitemaps.read, response.body, response.url, limit)
        if sitemap is None:
            self._instead.append(response)
            return
        self.spider.follow(url, response.url, sitemap.links)
        if sitemap.children:  # an unchanged index may have changed children: never ask for it conditionally
            look.documents[-1] = replace(look.documents[-1], etag=None, last_modified=None)
        children = [child for child in _likeliest(sitemap.children) if not _OTHERS.search(child.url)]
        for child in children:
            is_new = child is children[0] or self._notes.is_recent(child)  # some sitemaps never change their date
            if is_new and child.url not in self._sitemaps and len(self._sitemaps) < MAX_SITEMAPS:
                await self._sitemap(look, child.url, since)
        stories = (link for link in sitemap.links if not is_listing_like(link.url))
        look.stories += (await self._notes.note(stories, since)).stories

    async def _listing(self, look: Look, url: str) -> None:
        asked: set[str] = set()
        following: str | None = url
        for _ in range(self._depth):
            if following is None or not self.spider.is_ours(following) or canonical(following) in asked:
                return
            asked.add(canonical(following))
            page = Look(look.is_trial or len(asked) > 1)  # a further page that fails is no failure of the listing
            response = await self._asking.ask(page, following)
            look.documents += page.documents
            look.was_whole |= page.was_whole
            if response is None:
                look.is_whole, look.reason = look.is_whole and page.is_whole, look.reason or page.reason
                return
            arguments = response.body, response.url, _content_type(response)
            listing = await self._asking.read(look, following, listings.read, *arguments)
            if listing is None:
                return
            self.spider.follow(following, response.url, listing.links)
            noted = await self._notes.note(link for link in listing.links if self.spider.looks_like_story(link.url))
            look.stories += noted.stories
            if not look.stories:
                self._asking.fail(look, url, "no stories")  # a script shows them, or the spec allows none of them
            if not noted.unknown and (look.was_whole or len(asked) > 1):
                return  # all of it known, or an endless calendar
            following = listing.next


def _dated(links: Sequence[Link], notes: Notes) -> Sequence[Link]:
    """The links of a feed; without their day if all have the same old one, as a system gives it that knows none."""
    if len(links) < 2 or len({link.published for link in links}) > 1 or notes.is_recent(links[0]):
        return links
    return [
        replace(link, published=None, headline=link.headline and replace(link.headline, published=None))
        for link in links
    ]


def _likeliest(children: tuple[Link, ...]) -> tuple[Link, ...]:
    """Sitemaps of an index, those with the newest stories first; if their dates say nothing, some of both ends."""
    if len(children) <= MAX_SITEMAPS or len({child.published for child in children}) > 1:
        return children
    half = MAX_SITEMAPS // 2
    return children[:half] + children[: -half - 1 : -1]


def _content_type(response: Response) -> str:
    return text(response.headers.get("Content-Type")) or ""
