"""Decides whether news has stopped, for a scheduler and for the commands that cron runs.

It has stopped if work has been behind for too long (`overdue.py`), or if no site delivers (`failed_crawls.py`). Only
the time in which the work could have been done counts as waiting: not a pause, and not the quiet hours.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from operator import attrgetter

from aggregator.index.base import Index
from aggregator.operations.crawl_history import load_histories
from aggregator.operations.health.failed_crawls import find_failed_crawls
from aggregator.operations.health.scheduler_state import CRON_PATIENCE, SchedulerState, Stall, overdue_limit
from aggregator.schedule.job import CRAWL, Job
from aggregator.schedule.overdue import Overdue, Workload
from aggregator.schedule.timing.history import JobHistory
from aggregator.schedule.timing.plan import Plan

PARTS = ("crawl", "job")  # the two parts of the work, named after the commands that cron runs for them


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

    def find_stall(self, find_advice: Callable[[], str], cron_runs: Mapping[str, datetime]) -> Stall | None:
        """Return the stall, or None if all is well.

        cron_runs: when cron last started the command of each part of the work. It is empty under a scheduler.

        If nothing has been done since an earlier stall was noticed, the result continues it and keeps its times.
        """
        limit = overdue_limit(self._plan.config)
        overdue = [*self.workload.find_overdue(self._list_waiting(cron_runs)), *self._find_broken_sites()]
        oldest = min(overdue, key=attrgetter("since"), default=None)
        sites = [job.site for job in self.workload.jobs if job.site]
        if oldest and self._now - oldest.since > limit:
            stall = Stall(oldest.since, self._now, f"{oldest.description}. {find_advice()}")
        elif sites and (failure := find_failed_crawls(load_histories(self._index), sites, limit)):
            stall = Stall(failure.since, self._now, f"{failure.description}. {failure.advice}")
        else:
            return None

        earlier = self._old.stall if self._old else None
        if earlier and stall.since <= earlier.noticed <= self._now:
            stall = replace(stall, since=earlier.since, noticed=earlier.noticed)
        return stall.seen_at(self._now)

    def _list_waiting(self, cron_runs: Mapping[str, datetime]) -> Mapping[str, datetime]:
        """Return the jobs that should have started and have not, each with the time since which that is so."""
        waiting = {}
        for job in self.workload.jobs:
            if self._outage and job.site and self.workload.count_failures(job.name):
                waiting[job.name] = self._outage.since  # another attempt of a crawl that broke off ends no outage
                continue
            since = max(self._find_due_time(job), self.started)
            if since > self._now or job.name in self.workload.running:
                continue
            last_run = cron_runs.get("crawl" if job.site else "job")
            awaits_cron = last_run is not None and last_run <= since and self._now - last_run < CRON_PATIENCE
            if not awaits_cron:
                waiting[job.name] = since
        return waiting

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
