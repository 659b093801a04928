"""One run: the index, archive and pool that all crawlers of a process share, and the counts of their pages."""

import asyncio
import gc
import logging
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from threading import Lock
from typing import TYPE_CHECKING, Self

from aggregator.archive.runs import QUARANTINE, Archive
from aggregator.config import Config
from aggregator.drops import Drop, Gone, KeptAway
from aggregator.errors import UNASKED, AggregatorError, ArchiveFull, BadInput, BadSetting, IndexUnavailable
from aggregator.heap import few_arenas, give_back
from aggregator.index import Index, index_of
from aggregator.index.leases.lease import Held, LeaseLost
from aggregator.index.measured import measured
from aggregator.index.texts.removal import GONE
from aggregator.model import HEADLINE, Page, PageRecord, Story
from aggregator.operations import accounts
from aggregator.operations.accounts import Spending
from aggregator.operations.takedown.gate import Gate
from aggregator.operations.tally import Tally
from aggregator.pipeline import run_name
from aggregator.pipeline.batch import Batch
from aggregator.pipeline.error_pages import is_error
from aggregator.pipeline.item import Item
from aggregator.pipeline.recheck import after_success
from aggregator.pipeline.removals import Departures, absence
from aggregator.pipeline.story_ids import Addresses
from aggregator.pipeline.workers.pool import Pool
from aggregator.schedule.turns import Turns
from aggregator.search.sites import keep, title

if TYPE_CHECKING:
    from scrapy.crawler import Crawler

log = logging.getLogger(__name__)
WRITE_WAIT_S = 0.05  # how long a story waits for others of its batch
COLLECT_AFTER = 500  # pages, after which garbage is collected: Python does so after millions of new objects
WRITE_APART_S = 0.5  # between two batches: a story in a batch of 10 costs half as much as in one of 2


class Run:
    """Everything that the stages and spiders of one process share. Use it as a context, or through `Run.of`.

    archives: whether fetched pages are written to a file of this run, as in a crawl. In a replay they come from files.
    due: as in `Turns`.
    error: what made further work impossible; the spiders are then closed, and the file stays in `incoming/`.
    is_interrupted: the user stopped the crawl before it was done.
    """

    def __init__(self, config: Config, *, archives: bool = True, due: datetime | None = None) -> None:
        few_arenas()
        self.config = config
        self.error: AggregatorError | None = None
        self.is_interrupted = False
        self.tallies: dict[str, Tally] = defaultdict(Tally)
        self.spending = Spending()
        self.index: Index = measured(index_of(config), self.spending.index)
        self.gate = Gate(self.index)
        self._archive = Archive(config.archive_dir) if archives else None
        if self._archive:
            run_name.begin(self._archive.run)
        self.pool = Pool(config)
        self._quarantine: Archive | None = None
        self._acknowledged = 0
        self._departures = Departures()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._turns = Turns(self.index, self._lost, due)
        self._holders: list[object] = []
        self._addresses = Addresses(self.index)
        self._stories = Batch(self._write_items, wait_s=WRITE_WAIT_S, apart_s=WRITE_APART_S)
        self._records = Batch(self._write_records, wait_s=WRITE_WAIT_S, apart_s=WRITE_APART_S)

    @classmethod
    def of(cls, crawler: "Crawler") -> "Run":
        """The run of this process. The first crawler opens it, and the last one closes it."""
        from scrapy import signals

        global _current
        run = _current = _current or cls(Config.checked(crawler.settings))
        if crawler not in run._holders:
            run._holders.append(crawler)
            run._loop = asyncio.get_running_loop()

            async def closed(reason: str) -> None:
                run.is_interrupted |= reason == "shutdown" and run.error is None
                await asyncio.to_thread(run.release, crawler, is_whole=reason == "finished")

            crawler.signals.connect(closed, signals.spider_closed, weak=False)
        return run

    def __enter__(self) -> Self:
        global _current
        _current = self
        self._holders.append(self)
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def release(self, holder: "Crawler", *, is_whole: bool) -> None:
        """Called by a crawler that has ended. The last one closes the run. is_whole: the crawler was not stopped."""
        self._holders.remove(holder)
        site = holder.spidercls.name
        self._turns.end(site, self.tallies[site], is_whole=is_whole and self.error is None)
        self._name(site, holder.spidercls.__doc__)
        if not self._holders:
            self.close()

    def _name(self, site: str, doc: str | None) -> None:
        """Store the name of a site's outlet, by which digests, feeds and pages know it."""
        try:
            if name := title(doc):
                keep(self.index, {site: name})
        except AggregatorError as error:
            log.warning("the name of an outlet is not kept site=%s: %s", site, error)

    def close(self) -> None:
        """End the run, even if crawlers still use it. Its file moves to `done/` if the index has all its pages."""
        global _current
        _current = None
        self.is_interrupted |= self._holders not in ([], [self])  # a crawler was stopped before its end
        self.pool.close()
        if not self.error:
            self.settle()
            self._group()
        if self._archive:
            self._archive.close(is_done=self.error is None and self._acknowledged == self._archive.pages)
        if self._quarantine:
            self._quarantine.close(is_done=False)
        files = [archive.path for archive in (self._archive, self._quarantine) if archive]
        self.gate.close(files, index_answers=self.error is None)
        self._account()
        if self._archive:
            run_name.end(self._archive.run)
        self._turns.close()
        self.index.close()

    def tally(self, site: str) -> Tally:
        """The counts of a site."""
        return self.tallies[site]

    async def begin(self, site: str) -> bool:
        """Whether this process may crawl the site now.

        If not, its tally says which process does. Raises IndexUnavailable.
        """
        try:
            await asyncio.to_thread(self._turns.begin, site)
        except Held as other:
            log.info("%s", other)
            self.tallies[site].held = str(other)
            return False
        return True

    async def ready(self) -> bool:
        """Start the reading processes. Returns False, and stops the run, if a setting keeps them from reading."""
        try:
            await asyncio.wrap_future(self.pool.ready())
        except BadSetting as error:
            self.stop(error)
            return False
        return True

    async def known(self, urls: Sequence[str]) -> dict[str, PageRecord]:
        """The page log's records for canonical URLs. Unknown URLs are left out."""
        records = await asyncio.to_thread(self.index.records, urls)
        return {record.url: record for record in records if record}

    async def due(self, site: str, limit: int) -> tuple[PageRecord, ...]:
        """The pages of a site that are to be fetched again."""
        return await asyncio.to_thread(self.index.due, site, datetime.now(UTC), limit)

    async def log(self, record: PageRecord) -> None:
        """Write the record of a page that does not become a story. Stops the run if that fails."""
        try:
            await self._records(record)
        except IndexUnavailable as error:
            self.stop(error)

    async def archived(self, page: Page) -> None:
        """Append the page to the run's file. Raises KeptAway, ArchiveFull, IndexUnavailable."""
        await self.gate.page(page)
        if self._archive:
            await asyncio.to_thread(self._archive.write, page)

    async def stored(self, item: Item) -> Story:
        """Store the story in the index and count it. Returns the story as stored. Raises KeptAway, IndexUnavailable."""
        story = _out(item.read, item.record)
        self.gate.story(story)
        if story.canonical_url == item.record.url:  # in a replay, it may have been found gone before it is read
            story = replace(story, absences=item.record.absences)
        stored = await self._stories(replace(item, story=story))
        outcome = _outcome(story, stored)
        await self._finish(item, replace(item.record, story=stored.id, published=stored.published), outcome)
        tally = self.tallies[item.page.site]
        if story.kind == HEADLINE:
            tally.headlines[_refusal(item.page)] += 1
        else:
            setattr(tally, outcome, getattr(tally, outcome) + 1)
        tally.mistaken += is_error(item.page)
        log.info("indexed %s people=%d %s", outcome, len(stored.people), stored.url)
        return stored

    async def dropped(self, item: Item, drop: Drop) -> None:
        """Count a page that is not indexed, by reason."""
        if isinstance(drop, KeptAway):
            self.gate.kept_away(item.record.url)
            item = replace(item, record=PageRecord(item.record.url, item.record.site, item.record.first_seen))
        absent = absence(item.page, drop)
        if absent and (item.record.story or isinstance(drop, Gone)):  # only the URL of a story gives `Gone`
            self._departures.gone(item.record, absent)
        if await self._finished(item, drop.reason):
            self.tallies[item.page.site].dropped[drop.reason] += 1

    async def quarantined(self, item: Item, error: Exception) -> None:
        """Store a page that could not be read, with its error, for `aggregator quarantine`."""
        log.warning("quarantined %s", error)
        try:
            await asyncio.to_thread(self._quarantine_page, item.page, str(error))
        except ArchiveFull as full:
            self.stop(full)
            return
        if await self._finished(item, "quarantined"):
            self.tallies[item.page.site].quarantined += 1

    def settle(self) -> None:
        """Mark the stories that were found gone since the last call, unless that looks like an outage. Stops the run if
        it fails.

        This is done after each file, so that a replay of the file has the same result.
        """
        try:
            doubted = self._departures.settle(self.index)
        except IndexUnavailable as error:
            self.stop(error)
            return
        for site, stories in doubted.items():
            self.tallies[site].doubted += stories

    def _group(self) -> None:
        """Wait until the stories are grouped, and search finds them. If that fails, the next run groups them."""
        try:
            self.index.refresh()
            if moved := self._addresses.join():
                self.index.refresh()
            for site, stories in moved.items():
                self.tallies[site].moved += stories
            self._turns.learn()
        except AggregatorError as error:
            log.warning("the stories are stored and not yet grouped: %s", error)

    def _account(self) -> None:
        """Store the counts of a crawl, from which metrics and health are read."""
        if self._archive:
            accounts.write(self.index, self.tallies, self.spending.line(), datetime.now(UTC))

    def stop(self, error: AggregatorError) -> None:
        """Close all spiders. The first error is kept as the reason."""
        if self.error:
            return
        self.error = error
        log.error("%s", error)
        for holder in self._holders:
            engine = getattr(holder, "engine", None)
            if engine and engine.running:
                asyncio.get_running_loop().create_task(engine.stop_async())

    def _lost(self, error: LeaseLost) -> None:
        """Called in the thread that renews the leases."""
        if self._loop:
            self._loop.call_soon_threadsafe(self.stop, error)

    async def _finished(self, item: Item, outcome: str) -> bool:
        try:
            await self._finish(item, item.record, outcome)
        except IndexUnavailable as error:
            self.stop(error)
            return False
        return True

    async def _finish(self, item: Item, record: PageRecord, outcome: str) -> None:
        record = replace(record, outcome=outcome)
        if outcome == KeptAway.reason:
            await self._records(replace(record, checked=item.page.fetched, dead=outcome))
        elif item.story or item.page.status not in GONE:  # the spider has recorded the failure
            await self._records(after_success(record, item.page.fetched, ages_h=self.config.recheck_ages_h))
        self._departures.asked(item.page.site)
        self._acknowledged += 1
        if self._acknowledged % COLLECT_AFTER == 0:
            gc.collect()

    def _quarantine_page(self, page: Page, error: str) -> None:
        with _opening:
            self._quarantine = self._quarantine or Archive(self.config.archive_dir, QUARANTINE)
        self._quarantine.write(page, error)

    def _write_items(self, items: Sequence[Item]) -> Sequence[Story | Exception]:
        """The stories of the items as stored, or why one is not."""
        found = self._addresses.settled(items)
        stored = iter(self._write_stories([one for one in found if isinstance(one, Story)]))
        return [next(stored) if isinstance(one, Story) else one for one in found]

    def _write_stories(self, stories: Sequence[Story]) -> Sequence[Story | Exception]:
        """The stories as stored. If the index rejects one for good, only that story fails."""
        give_back()
        try:
            return self.index.put(stories)
        except BadInput as error:
            return [error] if len(stories) == 1 else [self._write_stories([one])[0] for one in stories]

    def _write_records(self, records: Sequence[PageRecord]) -> list[None]:
        self.index.record(records)
        return [None] * len(records)


_current: Run | None = None  # the run of this process
_opening = Lock()  # held while the quarantine file is opened


def _refusal(page: Page) -> str:
    """Why only the headline of a page could be read."""
    if page.status == UNASKED:
        return "not asked"
    return f"http {page.status}" if page.status >= 400 else "no text"


def _out(story: Story, known: PageRecord) -> Story:
    """The story, published when it was first read if its outlet says that this is yet to come: that clock is wrong."""
    if story.published is None or story.published <= story.fetched or story.published_precision == "day":
        return story
    before = known.published if known.story else None
    return replace(story, published=min(before or story.fetched, story.fetched))


def _outcome(read: Story, stored: Story) -> str:
    if stored.revised == read.fetched:
        return "new" if stored.revision == 1 else "changed"
    return "unchanged"
