"""Records runs of scheduled jobs without running them."""

from datetime import datetime

from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.index import Index


def record_job_run(index: Index, job: str, when: datetime, *, failed: bool = False) -> None:
    """Record a run of the job that started and ended at *when*. Its summary names a private watch."""
    JobHistory(index).record_start(job, when, "test", 1)
    JobHistory(index).record_end(job, when, 1, "the watch Secret Clients", failed=failed, rhythm=None)
