"""Judges by the recorded runs whether scheduled work is being done, whatever may be keeping it from that.

A job is *behind* while it is due and not running, or while it keeps failing. Work has stopped if an essential job has
been behind for too long, or most crawls have while none has finished, or jobs are due and none starts.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from statistics import median_low
from typing import NamedTuple, Self

from aggregator.crawl.schedule.job import CRAWL, ESSENTIAL_JOBS, Job
from aggregator.crawl.schedule.people_changes import RETAG
from aggregator.crawl.schedule.scheduler_state import load_state
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index.base import Index
from aggregator.operations.health.findings import HealthFinding
from aggregator.utils.counts import pluralize
from aggregator.utils.store.lease import active_leases

PARTS = ("crawl", "job")  # the two parts of the work, named after the commands that cron runs for them
MAX_FAILURES = 3  # a job keeps failing when it has failed this many times in a row
HUNG_AFTER = timedelta(hours=3)  # CRAWL_LIMIT_S doesn't apply to cron, whose crawl of a slow site may take two hours


class Overdue(NamedTuple):
    """Work that is behind. The description says what has not happened, and `since` says since when."""

    since: datetime
    description: str


@dataclass(frozen=True, slots=True)
class Workload:
    """The scheduled jobs and their last runs at one moment.

    records: the record of each job that has run, by the name of the job.
    running: the jobs whose leases a process holds.
    """

    now: datetime
    jobs: tuple[Job, ...]
    records: Mapping[str, JobRecord]
    running: Collection[str]

    @classmethod
    def load(cls, index: Index, plan: Plan, now: datetime) -> Self:
        """Read the state of the plan's jobs. Raises IndexUnavailable."""
        jobs = tuple(job for job in plan.jobs(index, now) if job.name != RETAG)
        names = {job.name for job in jobs}
        running = set(active_leases(index, now, among=names))
        records = JobHistory(index).get_many(sorted(names))
        records = {name: record for name, record in records.items() if not record.is_in_future(now)}
        return cls(now, jobs, records, running)

    def count_failures(self, name: str) -> int:
        """Return how often in a row a job has failed.

        A crawl fails in this sense only if it breaks off, and not if it ends with errors from its site.
        """
        record = self.records.get(name)
        if record is None:
            return 0
        failures = record.unfinished if name.startswith(CRAWL) else record.failures
        if name in self.running and record.ended is None:
            return failures - 1  # a run counts as a failure from its start, but this one may still succeed
        return failures

    def find_overdue(self, waiting: Mapping[str, datetime]) -> Iterator[Overdue]:
        """Yield the work that is behind, however briefly. waiting: since when each due job should have started."""
        if waiting:
            starts = [record.began for record in self.records.values()]
            jobs_are = pluralize(len(waiting), "job is", "jobs are")
            yield Overdue(max([min(waiting.values()), *starts]), f"no job has started, although {jobs_are} due")
        for name in ESSENTIAL_JOBS:
            if since := self._failing_since(name):
                yield Overdue(since, f"the job {name} has failed every time ({_describe_failure(self.records[name])})")
            elif name in waiting:
                yield Overdue(waiting[name], f"the job {name} is due, but has not started")
        yield from self._find_overdue_crawls(waiting)

    def _find_overdue_crawls(self, waiting: Mapping[str, datetime]) -> Iterator[Overdue]:
        """Yield since when most sites have been behind without any crawl finishing. A few only get incidents."""
        crawls = [job.name for job in self.jobs if job.site]
        behind = [since for name in crawls if (since := self._failing_since(name) or waiting.get(name))]
        if len(behind) <= len(crawls) / 2:
            return
        records = {name: self.records[name] for name in crawls if name in self.records}
        ends = [end for record in records.values() if (end := record.ended or record.succeeded)]
        since = max([median_low(behind), *ends])
        attempts = {name: record.began for name, record in records.items() if record.began > since}
        if attempts and not any(map(self.count_failures, attempts)):  # the first attempt gets its time to finish
            since = min(attempts.values())

        description = f"no crawl has finished, and most sites are waiting for one ({len(behind)} of {len(crawls)})"
        if errors := [record.error for record in records.values() if record.ended is None and record.error]:
            description += f". One of the errors is: {errors[0]}"
        yield Overdue(since, description)

    def _failing_since(self, name: str) -> datetime | None:
        """Return since when a job has kept failing or has been hanging, or None if it does neither."""
        record = self.records.get(name)
        if record and self.count_failures(name) >= MAX_FAILURES:
            return record.succeeded or record.since
        is_unfinished = record is not None and record.ended is None  # else the lease is that of a backfill's turn
        if record and is_unfinished and name in self.running and self.now - record.began > HUNG_AFTER:
            return record.began
        return None


def find_failing_jobs(index: Index, plan: Plan, now: datetime) -> Iterator[HealthFinding]:
    """Yield a finding for each scheduled job that keeps failing, and each site whose crawls keep breaking off.

    A crawl that finishes with errors has other findings. Nothing is found in a project that is only run by hand.
    """
    if load_state(index) is None:
        return
    workload = Workload.load(index, plan, now)
    for job in workload.jobs:
        failures = workload.count_failures(job.name)
        if failures >= MAX_FAILURES:
            record = workload.records[job.name]
            detail = f"`{job.name}` has failed {failures} times in a row ({_describe_failure(record)})"
            yield HealthFinding(job.site or job.name, "job", True, detail)


def _describe_failure(record: JobRecord) -> str:
    return record.error or "its process crashed, hangs, was killed or reached CRAWL_LIMIT_S"
