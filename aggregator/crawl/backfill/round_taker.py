"""Decides when a backfill may ask a site, so that it shares the site with the ordinary crawls."""

import asyncio
import logging
import time
from collections.abc import Callable
from datetime import UTC, datetime

from aggregator.config import Config
from aggregator.config.times import parse_duration
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.launch import build_crawl_plan
from aggregator.crawl.schedule.job import crawl_job_name
from aggregator.crawl.schedule.runner import JobRunner
from aggregator.crawl.schedule.scheduler_state import load_state
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.errors import AggregatorError, BadSetting
from aggregator.fetch.addon import get_throttles
from aggregator.fetch.robots import Robots
from aggregator.index.takedowns import TakedownCache
from aggregator.pipeline.run import Run
from aggregator.utils.disks import find_full_disk
from aggregator.utils.store.lease import LeaseHeld

log = logging.getLogger(__name__)
MAX_TURN_S = 120.0  # a crawl that becomes due waits about this long at most
OUTAGE_PAUSES_S = (20.0, 60.0, 300.0)  # one after the other, while a site stays down
LEASE_POLL_S = 1.0
LONG_WAIT_POLLS = 30  # after so many, the user is told what the backfill waits for
# A backfill stops if a disk has less free space than both of these, which leaves room for the ordinary crawls.
MIN_FREE_BYTES, MIN_FREE_SHARE = 2 << 30, 0.05
MIN_SMALL_DISK_BYTES = 32 << 20  # what the end of a turn needs on any disk


class BackfillStopped(AggregatorError):
    """The backfill of a site cannot go on. The message says why and what to do, and follows the word "because"."""


class TurnTaker:
    """Gets the turns of one site. Call `ensure_turn` before each request, while no other is on its way.

    on_end: is called in a thread at the end of each turn. room: how many more pages the turn may request.
    """

    def __init__(self, spider: Site, run: Run, on_end: Callable[[], object]) -> None:
        self.room = 0
        self._spider = spider
        self._run = run
        self._on_end = on_end
        self._throttles = get_throttles(spider.crawler)
        self._began_s = time.monotonic()
        self._deadline_s = 0.0
        self._paused_s = 0.0

    @property
    def takedowns(self) -> TakedownCache:
        """The takedowns as the current turn knows them."""
        return self._run.turns.pages[self._spider.name].gate.takedowns

    @property
    def is_over(self) -> bool:
        """Whether the turn must send no further request."""
        if self.room <= 0 or time.monotonic() > self._deadline_s:
            return True
        return self._throttles.has_given_up or bool(self._describe_obstacle())

    async def ensure_turn(self) -> None:
        """Begin the next turn if this one is over. Raises BackfillStopped, ArchiveFull, IndexUnavailable."""
        if not self.is_over:
            return
        await self.end_turn()
        await self._run_due_crawl()
        await self._wait_for_lease()
        if obstacle := self._describe_obstacle():
            raise BackfillStopped(obstacle)
        await self._keep_delay()
        self._throttles.start_afresh()
        if robots := self._spider.crawler.get_downloader_middleware(Robots):
            robots.forget_rules()
        await self._run.restore_pauses(self._spider.name, self._throttles)
        self.room = self._spider.config.max_stories_per_crawl
        self._deadline_s = time.monotonic() + MAX_TURN_S

    async def end_turn(self) -> None:
        """End the turn, if there is one."""
        self.room = 0
        if self._spider.name in self._run.turns.pages:
            await self._keep_delay()
            turns = self._run.turns
            await asyncio.wrap_future(turns.thread.submit(turns.end, self._spider.name))

    async def wait_out_outage(self, earlier_pauses: int) -> bool:
        """Leave a failing site alone for a while, and return whether it is worth another attempt.

        All pauses together take no longer than the work so far, so a command that has just begun reports at once.
        """
        if earlier_pauses >= len(OUTAGE_PAUSES_S):
            return False
        pause_s = OUTAGE_PAUSES_S[earlier_pauses]
        worked_s = time.monotonic() - self._began_s - self._paused_s
        if self._paused_s + pause_s > worked_s:
            return False
        log.warning("a site is failing, so its backfill waits for %.0f s site=%s", pause_s, self._spider.name)
        await self.end_turn()
        await asyncio.sleep(pause_s)
        self._paused_s += pause_s
        return True

    async def _keep_delay(self) -> None:
        """Wait as between two requests, because another process may ask the site right before or after a turn.

        Its first request is for robots.txt, and it waits the whole Crawl-delay after that. So this wait may be shorter.
        """
        config = self._spider.config
        crawl_delay_s = min(self._throttles.longest_delay_s, config.crawl_delay_max_s)
        await asyncio.sleep(max(config.download_delay, crawl_delay_s))

    def _describe_obstacle(self) -> str:
        if self.takedowns.has(self._spider.name):
            return "the site was taken down; see `aggregator forget --list`"
        if old_name := self.takedowns.find_old_name(self._spider.name, [source.url for source in self._spider.sources]):
            return f"it has the sources of {old_name}, which was taken down; see `aggregator forget --list`"
        folders = self._run.config.archive_dir, self._run.config.embedded_dir
        for limits in ((MIN_FREE_BYTES, MIN_FREE_SHARE), (MIN_SMALL_DISK_BYTES, 1.0)):
            if folder := find_full_disk(folders, *limits):
                return f"the disk of {str(folder)!r} is nearly full; free some space, and repeat the command"
        return ""

    async def _wait_for_lease(self) -> None:
        polls = 0
        while True:
            try:
                return await asyncio.to_thread(self._run.turns.begin, self._spider.name, self._on_end)
            except LeaseHeld as held:
                polls += 1
                if polls == LONG_WAIT_POLLS:
                    log.warning("the backfill waits for another crawl of its site: %s", held)
            await asyncio.sleep(LEASE_POLL_S)

    async def _run_due_crawl(self) -> None:
        """Run the site's ordinary crawl as a scheduler would. Cron would seldom hit the moment between two turns."""
        if not await asyncio.to_thread(self._is_crawl_due):
            return
        runner = JobRunner(self._run.config.crawl_limit_s)
        try:
            result = await asyncio.to_thread(runner.run, crawl_job_name(self._spider.name))
        finally:
            runner.stop()
        log.info("%s: %s", result.job, result.summary)

    def _is_crawl_due(self) -> bool:
        if not self._may_keep_crawls_out():
            return False
        try:
            config = Config.load()  # as the crawl will, which has none of the settings of `scrapy crawl -s`
            if config.index != self._run.config.index:
                return False
            plan = build_crawl_plan(config)
        except BadSetting as error:
            log.warning("could not find out whether an ordinary crawl is due: %s", error)
            return False
        now = datetime.now(UTC)
        return any(job.site == self._spider.name and job.due <= now for job in plan.jobs(self._run.index, now))

    def _may_keep_crawls_out(self) -> bool:
        """Return whether work is scheduled, or the site is crawled in some other way and has been held for a while.

        Without a scheduler or cron, that takes PACE_MIN, and holds only for a site that has been crawled before.
        """
        index, config = self._run.index, self._run.config
        scheduler = load_state(index)
        if scheduler and not scheduler.idle_since(config, datetime.now(UTC)):
            return True
        is_long = time.monotonic() - self._began_s > parse_duration(config.pace_min).total_seconds()
        return is_long and JobHistory(index).get(crawl_job_name(self._spider.name)) is not None
