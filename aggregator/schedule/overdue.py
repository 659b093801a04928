"""Judges by the recorded runs whether scheduled work is being done, whatever may be keeping it from that."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from operator import attrgetter
from statistics import median_low
from typing import NamedTuple, Self

from aggregator.index.base import Index
from aggregator.operations.health.findings import HealthFinding
from aggregator.operations.health.scheduler_state import load_state, overdue_limit
from aggregator.schedule.job import CRAWL, Job
from aggregator.schedule.people_changes import RETAG
from aggregator.schedule.timing.history import JobHistory, JobRecord
from aggregator.schedule.timing.plan import Plan
from aggregator.store.lease import active_leases
from aggregator.text.counts import pluralize

PARTS = ("crawl", "job")  # of the work, named after the commands that cron runs
# No news goes out without the first, and no incident without the second. Other jobs that fail become incidents.
ESSENTIAL_JOBS = ("alerts", "health")
MAX_FAILURES = 3  # in a row
HUNG_AFTER = timedelta(hours=3)  # CRAWL_LIMIT_S doesn't apply to cron, whose crawl of a slow site may take two hours


class Overdue(NamedTuple):
    """Scheduled work that is late. The description says what has not happened, and `since` says since when."""

    since: datetime
    description: str


@dataclass(frozen=True, slots=True)
class Workload:
    """The scheduled jobs and their last runs at one moment.

    waiting: since when each job that is due has been waiting. running: the jobs that a process holds the lease for.
    limit: how long a job may have to wait although all is well.
    without_sites_since: the start of the last crawl, if broken files have left no site to crawl.
    """

    now: datetime
    limit: timedelta
    jobs: tuple[Job, ...]
    records: Mapping[str, JobRecord]
    waiting: Mapping[str, datetime]
    running: Collection[str]
    without_sites_since: datetime | None = None

    @classmethod
    def load(cls, index: Index, plan: Plan, now: datetime, started: datetime, parts: Collection[str] = PARTS) -> Self:
        """Read the state of these parts of the work. A job that has never run has been waiting since *started*."""
        jobs = tuple(job for job in plan.jobs(index, now) if _part_of(job) in parts and job.name != RETAG)
        names = {job.name for job in jobs}
        running = names.intersection(active_leases(index, now))
        stored = JobHistory(index).all()
        records = {name: record for name, record in stored.items() if name in names and not record.is_in_future(now)}
        waiting = {}
        for job in jobs:
            if job.due <= now and job.name not in running:
                waiting[job.name] = job.due if job.name in records else started
        without_sites_since = None
        if plan.has_broken_sites and "crawl" in parts and not any(job.site for job in jobs):
            crawl_starts = [record.began for name, record in stored.items() if name.startswith(CRAWL)]
            without_sites_since = max([started, *crawl_starts])
        return cls(now, overdue_limit(plan.config), jobs, records, waiting, running, without_sites_since)

    @property
    def next_due(self) -> datetime | None:
        """When the next job is due. None if there is no job."""
        return min((job.due for job in self.jobs), default=None)

    def has_succeeded_since(self, start: datetime) -> bool:
        """Whether any job has done its work since then."""
        return any(record.succeeded and record.succeeded >= start for record in self.records.values())

    def count_failures(self, name: str) -> int:
        """Return how often in a row a job has failed. A crawl that ends with errors from its site has not."""
        record = self.records.get(name)
        if record is None:
            return 0
        failures = record.unfinished if name.startswith(CRAWL) else record.failures
        is_undecided = name in self.running and record.ended is None  # a run counts as a failure from its start
        return failures - 1 if is_undecided else failures

    def find_overdue(self, *, may_be_catching_up: bool = True) -> Overdue | None:
        """Return the work that has been stopped the longest, if that is longer than the limit.

        may_be_catching_up: a crawl that is running for the first time since its last success is expected to finish.
        """
        candidates = [self._find_idleness(), *map(self._find_stopped_job, ESSENTIAL_JOBS)]
        if not (may_be_catching_up and self._is_crawl_under_way()):
            candidates.append(self._find_stopped_crawls())
        overdue = [found for found in candidates if found and self.now - found.since > self.limit]
        return min(overdue, key=attrgetter("since"), default=None)

    def _find_idleness(self) -> Overdue | None:
        if not self.waiting:
            return None
        starts = [record.began for record in self.records.values()]
        since = max([min(self.waiting.values()), *starts])
        due = pluralize(len(self.waiting), "job is", "jobs are")
        return Overdue(since, f"no job has started, although {due} due")

    def _find_stopped_job(self, name: str) -> Overdue | None:
        if self.count_failures(name) >= MAX_FAILURES:
            record = self.records[name]
            since = record.succeeded or record.since
            return Overdue(since, f"the job {name} has failed every time ({_describe_failure(record)})")
        if name in self.waiting and self.waiting[name] == min(self.waiting.values()):  # it isn't behind a backlog
            return Overdue(self.waiting[name], f"the job {name} is due, but has not started")
        return None

    def _find_stopped_crawls(self) -> Overdue | None:
        """Crawls have stopped if most sites are waiting and none is finished. A single site gets an incident."""
        if self.without_sites_since:
            return Overdue(self.without_sites_since, "nothing has been crawled, because no site's file can be loaded")
        names = [job.name for job in self.jobs if job.site]
        times = [since for name in names if (since := self._awaits_crawl_since(name))]
        if len(times) <= len(names) / 2:
            return None
        records = [self.records[name] for name in names if name in self.records]
        ends = [end for record in records if (end := record.ended or record.succeeded)]
        since = max([median_low(times), *ends])
        description = f"no crawl has finished, and most sites are waiting for one ({len(times)} of {len(names)})"
        if broken_off := [record for record in records if record.ended is None and record.error]:
            description += f". One of the errors is: {broken_off[0].error}"
        return Overdue(since, description)

    def _awaits_crawl_since(self, name: str) -> datetime | None:
        record = self.records.get(name)
        if record and record.unfinished > 1:  # it keeps breaking off
            return record.succeeded or record.since
        if record and name in self.running and self.now - record.began > HUNG_AFTER:
            return record.began
        return self.waiting.get(name)

    def _is_crawl_under_way(self) -> bool:
        records = (record for name, record in self.records.items() if name in self.running and name.startswith(CRAWL))
        return any(record.unfinished <= 1 and self.now - record.began < HUNG_AFTER for record in records)


def find_failing_jobs(index: Index, plan: Plan, now: datetime) -> Iterator[HealthFinding]:
    """Yield a finding for each scheduled job that keeps failing, and each site whose crawls keep breaking off.

    A crawl that finishes with errors has other findings. Nothing is found in a project that is only run by hand.
    """
    state = load_state(index)
    if state is None:
        return
    workload = Workload.load(index, plan, now, state.started)
    for job in workload.jobs:
        failures = workload.count_failures(job.name)
        if failures >= MAX_FAILURES:
            record = workload.records[job.name]
            detail = f"`{job.name}` has failed {failures} times in a row ({_describe_failure(record)})"
            yield HealthFinding(job.site or job.name, "job", True, detail)


def _part_of(job: Job) -> str:
    return "crawl" if job.site else "job"


def _describe_failure(record: JobRecord) -> str:
    return record.error or "its process crashed, was killed or reached CRAWL_LIMIT_S"
