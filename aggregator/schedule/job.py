"""A job is the crawl of one site, or a maintenance task for the whole index."""

import os
from dataclasses import dataclass
from datetime import datetime

CRAWL = "crawl "  # followed by the site, the name of a crawl job
SCHEDULER_VARIABLE = "CELEBRITY_AGGREGATOR_JOB"  # is set in the environment of a job that a scheduler has started


@dataclass(frozen=True, slots=True)
class Job:
    """due: when the job became or will become due. is_hot: its site covers one of the hottest events."""

    name: str
    due: datetime
    is_hot: bool = False

    @property
    def site(self) -> str:
        """The site to crawl. Empty for other jobs."""
        return self.name.removeprefix(CRAWL) if self.name.startswith(CRAWL) else ""

    @property
    def command(self) -> tuple[str, ...]:
        return command(self.name)


def crawl_job_name(site: str) -> str:
    return f"{CRAWL}{site}"


def command(name: str) -> tuple[str, ...]:
    """The arguments to `aggregator` that run a job."""
    if name.startswith(CRAWL):
        return ("crawl", name.removeprefix(CRAWL), "--due", "--format", "json")
    return ("job", name, "--due")


def is_run_by_scheduler() -> bool:
    """Whether `run`, `serve` or a worker has started this process, and not cron or a person."""
    return SCHEDULER_VARIABLE in os.environ
