"""The schedule knows the maintenance jobs by their names alone."""

from aggregator.crawl.schedule.job import MAINTENANCE_JOB_NAMES
from aggregator.operations.jobs.maintenance import MAINTENANCE_JOBS


def test_each_name_has_a_job_and_each_job_a_name() -> None:
    assert tuple(MAINTENANCE_JOBS) == MAINTENANCE_JOB_NAMES
