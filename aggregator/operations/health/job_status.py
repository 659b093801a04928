"""Tells from the recorded runs of their jobs whether alerts and digests are going out."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from aggregator.config import Config
from aggregator.config.times import Recurrence
from aggregator.crawl.schedule.scheduler_state import load_state, overdue_limit
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.index.base import Index
from aggregator.utils.days import Clock

JobState = Literal["ok", "off", "never", "overdue", "failed"]


@dataclass(frozen=True, slots=True)
class JobStatus:
    """How one job is doing.

    state: it is "off" if JOBS disables the job, and "never" if the job has not run yet. Both times are then None.
    """

    state: JobState
    last_run: datetime | None = None
    due: datetime | None = None


@dataclass(frozen=True, slots=True)
class DeliveryStatus:
    """How the two jobs that send messages are doing.

    digest: after a successful run, its `due` is the run that sends the next digests, not a later run on the same day.
    """

    alerts: JobStatus
    digest: JobStatus


def load_delivery_status(index: Index, config: Config, clock: Clock) -> DeliveryStatus:
    """Return the status of the jobs "alerts" and "digest". Raises IndexUnavailable."""
    history = JobHistory(index)
    scheduler = load_state(index)
    patience = scheduler.patience(config) if scheduler else overdue_limit(config)
    alerts = _job_status("alerts", history.get("alerts"), config, clock, patience)
    digest = _job_status("digest", history.get("digest"), config, clock, patience)
    return DeliveryStatus(alerts, digest)


def _job_status(job: str, record: JobRecord | None, config: Config, clock: Clock, patience: timedelta) -> JobStatus:
    if not config.jobs.get(job):
        return JobStatus("off")
    if record is None or record.is_in_future(clock.now):
        return JobStatus("never")
    failures = record.failures
    if record.ended is None:  # a run counts as a failure from its start, but this one may still succeed
        failures -= 1
    every = Recurrence.parse(config.jobs[job])
    if job == "digest" and not failures:  # further runs on the same day only send what is left over
        due = _next_run_on_later_day(every, record.began, clock)
    else:
        due = every.next_after(record.began, clock.zone)
    if clock.now > due + patience:
        return JobStatus("overdue", record.began, due)
    return JobStatus("failed" if failures else "ok", record.began, due)


def _next_run_on_later_day(every: Recurrence, last_run: datetime, clock: Clock) -> datetime:
    """Return the next run of a job that is not on the day of its last run."""
    next_run = every.next_after(last_run, clock.zone)
    day = last_run.astimezone(clock.zone).date()
    _, midnight = clock.span(day)
    if next_run >= midnight:
        return next_run
    end_of_day = midnight - timedelta(microseconds=1)  # so that a run at midnight counts
    return every.next_after(end_of_day, clock.zone)
