"""Decides which jobs are due. The answer follows from the index and the settings, so all processes agree on it."""

import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache
from operator import attrgetter
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.config.times import QuietHours, Recurrence, parse_duration
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.disabled_sites import load_disabled
from aggregator.crawl.schedule.job import Job, crawl_job_name
from aggregator.crawl.schedule.people_changes import RETAG, next_retag_time
from aggregator.crawl.schedule.timing.heat import hot_sites
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.crawl.schedule.timing.intervals import CrawlBudget, IntervalLimits
from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.crawl.schedule.timing.rhythm import Rhythm
from aggregator.index.base import Index
from aggregator.utils.pauses import growing_pause
from aggregator.utils.store import lease

DEFAULT_RHYTHM = Rhythm()
RELOAD_S = 20.0  # a scheduler sees a new site within this time
MIN_RETAG_PAUSE = timedelta(seconds=5)
MAX_RETAG_PAUSE = timedelta(minutes=10)
# A run begins some seconds after cron's turn, so its interval ends just after a later turn. That turn may take it.
EARLY_SHARE = 0.1  # of the interval
MAX_EARLY = timedelta(minutes=4)  # less than one turn of the documented crontab, or the turn before would take it


@dataclass(frozen=True, slots=True)
class Plan:
    """The jobs of a project.

    sites: maps the name of each site to its fixed schedule, such as "10m", or to "" if its intervals are learned.
    disabled_by_default: sites that are crawled only if the user has enabled them.
    has_broken_sites: some sites are missing, because their files cannot be loaded.
    """

    config: Config
    sites: Mapping[str, str]
    disabled_by_default: frozenset[str] = frozenset()
    has_broken_sites: bool = False

    @property
    def job_names(self) -> tuple[str, ...]:
        """The names of all jobs that may become due."""
        return (*map(crawl_job_name, self.sites), *self.config.jobs, RETAG)

    def due(self, index: Index, now: datetime) -> tuple[Job, ...]:
        """Return the due jobs that are neither running nor queued.

        The essential jobs come first, then the crawls of hot sites, and then the others, the longest overdue first.
        """
        if all(job.due > now for job in self.jobs(index, now)):
            return ()
        running = lease.active_leases(index, now, self.job_names)
        queued = queue.queued_jobs(index, now, self.job_names)
        busy = running.keys() | queued
        # The jobs are read again after the leases. Otherwise a job that ends in between would seem interrupted.
        jobs = [job for job in self.jobs(index, now) if job.due <= now and job.name not in busy]
        jobs.sort(key=lambda job: (not job.is_essential, not job.is_hot, job.postponed_from or job.due, job.name))
        return tuple(jobs)

    def jobs(self, index: Index, now: datetime) -> tuple[Job, ...]:
        """Return all jobs, sorted by when they are due."""
        records = JobHistory(index).get_many(self.job_names)
        return self._list_jobs(index, now, records)

    def lags(self, index: Index, now: datetime) -> tuple[Lag, ...]:
        """Return how far each job is overdue. A job that is running is not overdue."""
        running = lease.active_leases(index, now, self.job_names)
        records = JobHistory(index).get_many(self.job_names)
        lags = []
        for job in self._list_jobs(index, now, records):
            if job.name in running:
                lags.append(Lag(job.name, 0.0))
                continue
            overdue_s = max(0.0, (now - job.due).total_seconds())
            failures = records[job.name].failures if job.name in records else 0
            lags.append(Lag(job.name, overdue_s, failures))
        return tuple(lags)

    def after_quiet_hours(self, due: datetime, now: datetime) -> datetime:
        """Return when a crawl may start. One that was overdue when the quiet hours began is due at their end."""
        if due > now:
            return due
        quiet = QuietHours.parse(self.config.quiet_hours)
        end = quiet.latest_end(now, ZoneInfo(self.config.timezone))
        return max(due, end) if end else due

    def _list_jobs(self, index: Index, now: datetime, records: Mapping[str, JobRecord]) -> tuple[Job, ...]:
        """Return the crawls, the entries of JOBS and, if it is needed, the job "retag", sorted by when they are due."""
        jobs = self._list_crawls(index, now, records) + self._list_maintenance_jobs(now, records)
        if needed_at := next_retag_time(index, self.config, now):
            due = _retag_due(needed_at, records.get(RETAG), now)
            jobs.append(Job(RETAG, due))
        jobs.sort(key=attrgetter("due", "name"))
        return tuple(jobs)

    def _list_crawls(self, index: Index, now: datetime, records: Mapping[str, JobRecord]) -> list[Job]:
        """Return a job for each site that is not disabled."""
        disabled = load_disabled(index, self.disabled_by_default, among=self.sites)
        schedules = {site: every for site, every in self.sites.items() if site not in disabled}
        hot = hot_sites(index, now) if self.config.hot_faster else frozenset()

        # Only the sites without a fixed schedule share the budget of crawls.
        learned_jobs = [crawl_job_name(site) for site, every in schedules.items() if not every]
        rhythms = [_get_rhythm(records.get(name)) for name in learned_jobs]
        budget = CrawlBudget.from_rhythms(rhythms, self.config.crawls_a_day, self._interval_limits())

        jobs = []
        for site, every in schedules.items():
            name = crawl_job_name(site)
            is_hot = site in hot
            record = records.get(name)
            due = _crawl_due(every, record, budget, now, is_hot)
            start = self.after_quiet_hours(due, now)
            postponed_from = due if start > due else None
            early_start = _early_start(due, record, _regular_crawl_interval(every, record, budget, is_hot))
            if early_start:
                early_start = self.after_quiet_hours(early_start, now)
            jobs.append(Job(name, start, is_hot, postponed_from, early_start))
        return jobs

    def _list_maintenance_jobs(self, now: datetime, records: Mapping[str, JobRecord]) -> list[Job]:
        """Return a job for each entry of JOBS that has a schedule."""
        limits = self._interval_limits()
        jobs = []
        for name, every in self.config.jobs.items():
            if not every:
                continue
            if name == "heat" and not self.config.hot_faster:  # only HOT_FASTER uses the result of this job
                continue
            recurrence = Recurrence.parse(every)
            record = records.get(name)
            due = _maintenance_due(recurrence, record, now, limits)
            early_start = _early_start(due, record, recurrence.interval)
            jobs.append(Job(name, due, early_start=early_start))
        return jobs

    def _interval_limits(self) -> IntervalLimits:
        return IntervalLimits(
            minimum=parse_duration(self.config.pace_min),
            maximum=parse_duration(self.config.pace_max),
            quiet=QuietHours.parse(self.config.quiet_hours),
            zone=ZoneInfo(self.config.timezone),
        )


def cache_plan(load_plan: Callable[[], Plan]) -> Callable[[], Plan]:
    """Return a function that calls *load_plan* once in each period of RELOAD_S, and otherwise returns the last plan.

    Loading a plan looks for spiders, which is most of the work of an idle scheduler.
    """

    @lru_cache(maxsize=1)
    def load_for_period(period: float) -> Plan:
        return load_plan()

    def current_plan() -> Plan:
        return load_for_period(time.monotonic() // RELOAD_S)

    return current_plan


def _get_rhythm(record: JobRecord | None) -> Rhythm:
    if record and record.rhythm:
        return record.rhythm
    return DEFAULT_RHYTHM


def _crawl_due(every: str, record: JobRecord | None, budget: CrawlBudget, now: datetime, is_hot: bool) -> datetime:
    """Return when a site is due. every: its fixed schedule, or "" if its intervals are learned."""
    limits = budget.limits
    if record is None or record.is_in_future(now):
        return limits.quiet.postpone(now, limits.zone)
    if record.ended is None:  # the last crawl was interrupted or is still running; only its lease shows which
        earlier_failures = max(record.failures - 1, 0)
        return budget.with_backoff(record.began, limits.minimum, earlier_failures)

    if every:
        scheduled = Recurrence.parse(every).next_after(record.began, limits.zone)
        due = limits.quiet.postpone(scheduled, limits.zone)
    else:
        refusals = 0 if record.was_unreachable else record.failures
        due = budget.next_crawl(_get_rhythm(record), record.began, refusals, is_hot=is_hot)

    if record.was_unreachable:
        # The network may be back in a moment, and a request that doesn't arrive is no burden for the site.
        early_retry = budget.with_backoff(record.began, limits.minimum, record.failures - 1)
        return min(due, early_retry)
    return due


def _regular_crawl_interval(
    every: str, record: JobRecord | None, budget: CrawlBudget, is_hot: bool
) -> timedelta | None:
    """Return the interval that began with a site's last crawl. None: it has a cron expression, or was never crawled."""
    if record is None:
        return None
    if every:
        return Recurrence.parse(every).interval
    return budget.regular_interval(_get_rhythm(record), record.began, is_hot=is_hot)


def _early_start(due: datetime, record: JobRecord | None, interval: timedelta | None) -> datetime | None:
    """Return a time shortly before *due*, if that is the end of the job's regular interval. Otherwise return None."""
    if record is None or record.ended is None or interval is None:
        return None
    if due != record.began + interval:  # a failure or the quiet hours have set the time
        return None
    return due - min(interval * EARLY_SHARE, MAX_EARLY)


def _retag_due(needed_at: datetime, record: JobRecord | None, now: datetime) -> datetime:
    """Return when the job "retag" is due.

    It has no schedule. It runs when it is needed, but pauses after each run, and each failure doubles that pause.
    """
    if record is None or record.ended is None or record.is_in_future(now):
        return needed_at
    pause = growing_pause(record.failures + 1, first=MIN_RETAG_PAUSE, longest=MAX_RETAG_PAUSE)
    return max(needed_at, record.ended + pause)


def _maintenance_due(every: Recurrence, record: JobRecord | None, now: datetime, limits: IntervalLimits) -> datetime:
    """Return when an entry of JOBS is due. A failed job is retried with backoff, unless its regular time is earlier."""
    if record is None or record.is_in_future(now):
        return now
    scheduled = every.next_after(record.began, limits.zone)
    if not record.failures:
        return scheduled
    pause = growing_pause(record.failures, first=limits.minimum, longest=scheduled - record.began)
    return record.began + pause
