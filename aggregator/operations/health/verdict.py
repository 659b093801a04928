"""Decides whether news has stopped, for a scheduler and for the commands that cron runs.

It has stopped if work has been behind for too long (`overdue.py`), or if no site delivers (`failed_crawls.py`). Only
the time in which the work could have been done counts as waiting: not a pause, and not the quiet hours.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from operator import attrgetter

from aggregator.crawl.schedule.job import CRAWL, Job
from aggregator.crawl.schedule.scheduler_state import CRON_PATIENCE, SchedulerState, Stall, overdue_limit
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index.base import Index
from aggregator.operations.health.failed_crawls import FailedCrawls, find_failed_crawls
from aggregator.operations.health.overdue import Overdue, Workload
from aggregator.pipeline.stats.history import load_histories


class Judge:
    """Judges the work at one moment. Creating it and its methods raise IndexUnavailable.

    old: the state that the last check has stored.
    """

    def __init__(self, index: Index, plan: Plan, old: SchedulerState | None, now: datetime) -> None:
        self.workload = Workload.load(index, plan, now)
        self.started = min(old.started, now) if old else now
        self._index = index
        self._plan = plan
        self._old = old
        self._now = now
        self._outage = old.stall if old and old.stall and old.stall.is_confirmed else None

    def excuse_pause(self, longest_gap: timedelta) -> bool:
        """Count waiting only from now on, if the machine has been asleep or off. Return whether that is so.

        longest_gap: if the last check is longer ago than this, there was a pause.

        A pause doesn't end an outage, and doesn't excuse work that has been behind ever since the previous pause.
        Otherwise a scheduler that keeps restarting would never be reported.
        """
        if self._old is None or self._outage or self._now - self._old.seen <= longest_gap:
            return False
        if any(overdue.since <= self.started for overdue in self.workload.find_overdue(self._list_waiting({}))):
            return False
        self.started = self._now
        return True

    def find_stall(
        self, find_advice: Callable[[], str], cron_runs: Mapping[str, datetime], cron_part: str = ""
    ) -> Stall | None:
        """Return the stall, or None if all is well.

        cron_runs: when cron last started the command of each part of the work. It is empty under a scheduler.
        cron_part: the part whose command is asking.

        If nothing has been done since an earlier stall was noticed, the result continues it and keeps its times.
        """
        limit = overdue_limit(self._plan.config)
        waiting = self._list_waiting(cron_runs, cron_part)
        overdue = [*self.workload.find_overdue(waiting), *self._find_broken_sites()]
        oldest = min(overdue, key=attrgetter("since"), default=None)
        if oldest and self._now - oldest.since > limit:
            stall = Stall(oldest.since, self._now, f"{oldest.description}. {find_advice()}")
        elif failure := self._find_failed_crawls(limit):
            stall = Stall(failure.since, self._now, f"{failure.description}. {failure.advice}")
        else:
            return None

        earlier = self._old.stall if self._old else None
        if earlier and stall.since <= earlier.noticed <= self._now:
            stall = replace(stall, since=earlier.since, noticed=earlier.noticed)
        return stall.seen_at(self._now)

    def _find_failed_crawls(self, limit: timedelta) -> FailedCrawls | None:
        """Judge the results of the crawls. No outage begins during the quiet hours, when no crawl can show a repair."""
        sites = [job.site for job in self.workload.jobs if job.site]
        is_quiet = self._plan.after_quiet_hours(self._now, self._now) > self._now
        if not sites or (is_quiet and not self._outage):
            return None
        return find_failed_crawls(load_histories(self._index, among=sites), sites, limit)

    def _list_waiting(self, cron_runs: Mapping[str, datetime], cron_part: str = "") -> Mapping[str, datetime]:
        """Return the jobs that should have started and have not, each with the time since which that is so."""
        waiting = {}
        for job in self.workload.jobs:
            if self._outage and job.site and self.workload.count_failures(job.name):
                waiting[job.name] = self._outage.since  # another attempt of a crawl that broke off ends no outage
                continue
            since = max(self._find_due_time(job), self.started)
            if since > self._now or job.name in self.workload.running:
                continue
            part = "crawl" if job.site else "job"
            if not self._awaits_cron(since, cron_runs.get(part), is_asking=part == cron_part):
                waiting[job.name] = since
        return waiting

    def _awaits_cron(self, due: datetime, last_run: datetime | None, *, is_asking: bool) -> bool:
        """Return whether a job only waits for the next run of its line of the crontab.

        Only its own command can tell that it was skipped, because a new site or interval makes a job due in the past.
        """
        if last_run is None or self._now - last_run >= CRON_PATIENCE:
            return False
        was_late = self._old is not None and self._old.stall is not None
        return last_run <= due or not (is_asking or was_late)

    def _find_due_time(self, job: Job) -> datetime:
        """Return when a job is due. The quiet hours don't excuse a crawl that was due when an outage began."""
        due = job.postponed_from or job.due
        if job.name not in self.workload.records:  # it has never run
            due = self.started
        is_missed = self._outage is not None and due <= self._outage.since
        if job.site and not is_missed:
            return self._plan.after_quiet_hours(due, self._now)
        return due

    def _find_broken_sites(self) -> Iterator[Overdue]:
        """Yield since when nothing has been crawled, if broken files have left no site to crawl."""
        if not self._plan.has_broken_sites or any(job.site for job in self.workload.jobs):
            return
        records = JobHistory(self._index).all()
        starts = [record.began for name, record in records.items() if name.startswith(CRAWL)]
        yield Overdue(max([self.started, *starts]), "nothing has been crawled, because no site's file can be loaded")
