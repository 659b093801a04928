"""A job is the crawl of one site, or a maintenance task for the whole index."""

import os
from dataclasses import dataclass
from datetime import datetime

from aggregator.config import Config

CRAWL = "crawl "  # the name of a crawl job is this prefix and the name of its site
MAINTENANCE_JOB_NAMES = ("heat", "alerts", "digest", "newcomers", "health", "retention", "compaction", "wikidata")
# No alert goes out without the first job, and no incident without the second. So they go before all other jobs.
ESSENTIAL_JOBS = ("alerts", "health")
DEFAULT_JOBS = ("alerts", "digest", "newcomers", "health", "retention", "compaction")  # those that a new project runs
SCHEDULER_VARIABLE = "CELEBRITY_AGGREGATOR_JOB"  # is set in the environment of a job that a scheduler has started
# A crawl prints this line to tell its scheduler that it will spend most of its time waiting.
WAITING_LINE = "waiting for a long Crawl-delay"

OMITTED_JOBS_ADVICE = 'list every job in JOBS, with "" as the schedule of those that you don\'t want'


@dataclass(frozen=True, slots=True)
class Job:
    """A job and its next run.

    name: a name such as "alerts" or "crawl glimmer".
    due: when the job became or will become due.
    is_hot: it crawls a site that covers one of the hottest events.
    postponed_from: when a crawl first became due, if it did not start before the quiet hours began.
    early_start: the time from which `--due` takes the job, if that is a little before its regular interval ends.
    """

    name: str
    due: datetime
    is_hot: bool = False
    postponed_from: datetime | None = None
    early_start: datetime | None = None

    def may_start(self, now: datetime) -> bool:
        """Return whether `--due` takes the job. A scheduler polls often enough to wait until it is `due`."""
        return self.due <= now or (self.early_start is not None and self.early_start <= now)

    @property
    def is_essential(self) -> bool:
        """Whether the job goes before all others that are due."""
        return self.name in ESSENTIAL_JOBS

    @property
    def site(self) -> str:
        """The site to crawl, or "" if the job is not a crawl."""
        return self.name.removeprefix(CRAWL) if self.name.startswith(CRAWL) else ""

    @property
    def command(self) -> tuple[str, ...]:
        """The arguments to `aggregator` that run this job."""
        return command(self.name)


def crawl_job_name(site: str) -> str:
    """Return the name of the job that crawls a site. The lease for that site has the same name."""
    return f"{CRAWL}{site}"


def command(name: str) -> tuple[str, ...]:
    """Return the arguments to `aggregator` that run a job."""
    if name.startswith(CRAWL):
        return ("crawl", name.removeprefix(CRAWL), "--due", "--format", "json")
    return ("job", name, "--due")


def describe_omitted_jobs(config: Config) -> str:
    """Say which of the usual jobs are off because JOBS doesn't name them. Return an empty string if it names all."""
    usual_jobs = (*DEFAULT_JOBS, "heat") if config.hot_faster else DEFAULT_JOBS
    omitted = [name for name in usual_jobs if name not in config.jobs]
    if not omitted:
        return ""
    return f"these jobs are off, because JOBS leaves them out: {', '.join(omitted)}"


def is_run_by_scheduler() -> bool:
    """Return whether `run`, `serve` or a worker has started this process, and not cron or a person."""
    return SCHEDULER_VARIABLE in os.environ
