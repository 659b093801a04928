"""The backfill of one site: which of its sources are read, and in which order.

A backfill stores no position. The links of one list are in memory, and the page log says which pages we have.
"""

import asyncio
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from urllib.parse import urljoin

from scrapy import signals

from aggregator.crawl.backfill.lists import ListReader
from aggregator.crawl.backfill.paged_lists import PagedList
from aggregator.crawl.backfill.pages import BackfillPages
from aggregator.crawl.backfill.round_taker import BackfillStopped
from aggregator.crawl.backfill.sitemap_tree import SitemapTree
from aggregator.crawl.discovery import candidates, wordpress
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.polling import SourcePoller
from aggregator.crawl.discovery.recorder import LinkRecorder
from aggregator.crawl.discovery.site import Site, Source
from aggregator.crawl.discovery.state import hash_link
from aggregator.errors import ArchiveFull, IndexUnavailable, describe_error
from aggregator.fetch.reason_groups import REDIRECT_LOOP
from aggregator.fetch.reasons import may_pass
from aggregator.model import PageRecord
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.run import Run
from aggregator.pipeline.stats.backfill_report import BackfillReport
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

INTERRUPTED = "the crawl was stopped; the same command goes on from there"
OTHER_SITEMAP_PATHS = ("/sitemap_index.xml", "/wp-sitemap.xml")
UNREAD_LISTS = EntryTable[list[str]].of_field("unread_lists", "hashes")  # by site, newest first
MAX_UNREAD_LISTS = 2000  # an entry has room for twice as many hashes


class Backfill:
    """Finds a site's stories back to a day, and has its spider fetch them. The result is in `report`."""

    def __init__(self, spider: Site, run: Run, since: datetime) -> None:
        self.report = BackfillReport(since, stopped=INTERRUPTED)
        self._counts = run.counts_for(spider.name)
        self._counts.backfill = self.report
        self.pages = BackfillPages(spider, run, self.report, self._send)
        self._spider = spider
        self._run = run
        self._requests: asyncio.Queue[PageRecord | None] = asyncio.Queue()
        recorder = LinkRecorder(spider, run, self.report.began, dry_run=True)
        self._poller = SourcePoller(spider, run, recorder, self.report.began, unconditional=True)
        self._lists = ListReader(spider, self._poller, self.pages.turns, self._counts, self.report)
        self._sitemaps = SitemapTree(self._lists, self.pages, self.report)
        spider.crawler.signals.connect(self._note_stored, signals.item_scraped)

    async def find_pages(self) -> AsyncIterator[PageRecord]:
        """Yield the record of each page that is to be requested now, until the backfill has ended."""
        # Scrapy takes requests only from a generator, but the walks ask for pages deep in their calls, and need the
        # outcomes. So they run as a task, and hand each record over in a queue. None ends it, even after an error.
        work = asyncio.create_task(self._work())
        work.add_done_callback(lambda _: self._requests.put_nowait(None))
        self._spider.crawler.signals.connect(lambda: work.cancel(), signals.spider_closed, weak=False)
        try:
            while record := await self._requests.get():
                yield record
                self._requests.task_done()
            await work
        finally:
            work.cancel()

    def _note_stored(self, item: object) -> None:
        if isinstance(item, Item) and item.story and item.story.published:
            self.report.note_fetched(item.story.published, datetime.now(UTC))

    async def _send(self, record: PageRecord) -> None:
        self._requests.put_nowait(record)
        await self._requests.join()

    async def _work(self) -> None:
        async with self._hold_slot():
            self.report.began = datetime.now(UTC)
            try:
                if await self._run.start_workers():
                    await self._read_sources()
                    await self.pages.retry_failed()
                    await self._check_for_block()
                    await self._check_unread_lists()
                    self.report.stopped = ""
            except BackfillStopped as stop:
                self.report.stopped = str(stop)
            except (ArchiveFull, IndexUnavailable) as error:
                self._run.stop(error)
            except Exception as error:  # a spider can run any code
                self.report.stopped = f"of an error ({describe_error(error)})"
                raise
            finally:
                self.pages.count_untried()
            await self.pages.turns.end_turn()

    @asynccontextmanager
    async def _hold_slot(self) -> AsyncIterator[None]:
        """Wait for a place among the sites that are worked on at once. The report shows whether it waits or runs.

        A waiting site begins only when another has had all its turns. Letting 20 sites alternate would take more memory
        than `benchmarks/floors.toml` allows.
        """
        report = self.report
        report.is_waiting = True
        try:
            async with self._run.turns.slots:
                report.is_waiting = False
                report.is_running = True
                yield
        finally:
            report.is_waiting = report.is_running = False

    async def _read_sources(self) -> None:
        """Read the feeds first, because their dates and headlines are the best, and the listings last."""
        await self.pages.turns.ensure_turn()
        await self._poller.load_state()
        state = self._poller.previous
        sources = list(filter(None, (*self._spider.sources, *state.found, state.successor)))
        has_reached_day = await self._walk(source for source in sources if source.kind == "feed")
        for source in sources:
            if source.kind == "sitemap":
                self._sitemaps.add(source)
        is_outlet = self._spider.has_own_home and not self._lists.has_other_outlets
        guesses = [source for source in await self._search_home() if source not in sources] if is_outlet else []
        apis = [source for source in guesses if wordpress.POSTS_ROUTE in source.url]
        if not has_reached_day:
            has_reached_day = await self._walk(apis, is_guess=True)
        self.report.is_covered_by_feeds = self.report.covers_period
        if is_outlet:
            await self._add_named_sitemaps()
        await self._sitemaps.walk()
        has_reached_day |= await self._walk(source for source in sources if source.kind == "listing")
        await self._fill_gaps([source for source in guesses if source not in apis], needs_listing=not has_reached_day)

    async def _check_unread_lists(self) -> None:
        """Ask for another run, but only once for a list whose failure will last, because scripts repeat on request."""
        report, site = self.report, self._spider.name
        lasting = [url for url, reason in report.unread_lists.items() if not may_pass(reason)]
        report.has_new_unread_list = await asyncio.to_thread(_remember_unread_lists, self._run.index, site, lasting)
        is_known_failure = bool(lasting) and not report.has_new_unread_list and not report.is_worth_retry
        if not self._counts.sources and not is_known_failure:
            raise BackfillStopped(f"no list could be read; see why with `aggregator sites check {site}`")

    async def _check_for_block(self) -> None:
        """Ask for another run if the site seems to refuse all pages. Some do so with endless redirects."""
        report = self.report
        has_only_loops = REDIRECT_LOOP in report.failed and not (report.days or report.undated or report.too_old)
        if not report.is_worth_retry:
            report.is_worth_retry = has_only_loops or await self.pages.may_be_blocked(self._lists.is_served)

    async def _search_home(self) -> list[Source]:
        """Return the feeds on the home page, the usual places of sitemaps, and the home page as a listing."""
        await self.pages.turns.ensure_turn()
        home_url = self._spider.home_url
        feeds = [source for source in await self._poller.find_sources() if source.kind == "feed"]
        sitemaps = [Source("sitemap", urljoin(home_url, path)) for path in OTHER_SITEMAP_PATHS]
        return [*feeds, *sitemaps, Source("listing", home_url)]

    async def _add_named_sitemaps(self) -> None:
        await self.pages.turns.ensure_turn()
        home_url = self._spider.home_url
        urls = candidates.list_named_sitemaps(await self._poller.fetch_robots(), home_url)
        await self._sitemaps.add_named([Link(url) for url in urls])
        self._sitemaps.add(Source("sitemap", urljoin(home_url, "/sitemap.xml")), is_guess=True)

    async def _fill_gaps(self, guesses: Iterable[Source], *, needs_listing: bool) -> None:
        """Try further sources while a part of the period has no stories. needs_listing: try the home page anyway."""
        for source in guesses:
            if self.report.covers_period and not (needs_listing and source.kind == "listing"):
                continue
            if source.kind == "sitemap":
                self._sitemaps.add(source, is_guess=True)
                await self._sitemaps.walk()
            else:
                await self._walk([source], is_guess=True)

    async def _walk(self, sources: Iterable[Source], *, is_guess: bool = False) -> bool:
        """Page back through feeds or listings side by side, always advancing the one that is at the latest date.

        Return whether there are any, and all of them have reached the day at which the backfill starts.
        """
        lists = [PagedList(source, self._lists, self.pages, self.report, is_guess=is_guess) for source in sources]
        while unfinished := [paged_list for paged_list in lists if paged_list.url]:
            await max(unfinished, key=lambda paged_list: paged_list.position).advance()
        return bool(lists) and all(paged_list.has_reached_day for paged_list in lists)


def _remember_unread_lists(store: KeyValueStore, site: str, urls: Iterable[str]) -> bool:
    """Store that these lists could not be read, and return whether one of them is new. Raises IndexUnavailable.

    So each list asks only once for the command to be repeated.
    """
    hashes = sorted({hash_link(Link(url)) for url in urls})[:MAX_UNREAD_LISTS]
    if not hashes:
        return False
    known = UNREAD_LISTS.get(store, site) or []
    if set(hashes) <= set(known):
        return False
    newest_first = list(dict.fromkeys([*hashes, *known]))
    UNREAD_LISTS.put(store, site, newest_first[:MAX_UNREAD_LISTS])
    return True
