from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.index import Index
from aggregator.operations.health.job_status import DeliveryStatus, JobStatus, load_delivery_status
from aggregator.utils.days import Clock
from tests.support.job_history import record_job_run

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)
MINUTE, HOUR = timedelta(minutes=1), timedelta(hours=1)


def get_status_at(index: Index, now: datetime, zone: str = "UTC", **jobs: str) -> DeliveryStatus:
    config = Config.load()
    config = config.model_copy(update={"jobs": {**config.jobs, **jobs}})
    return load_delivery_status(index, config, Clock(ZoneInfo(zone), now))


def test_a_job_that_never_ran_differs_from_one_that_is_turned_off(index: Index) -> None:
    assert get_status_at(index, NOON, digest="") == DeliveryStatus(JobStatus("never"), JobStatus("off"))


@pytest.mark.parametrize(("minutes", "state"), [(1, "ok"), (25, "ok"), (26, "overdue"), (-60, "never")])
def test_alerts_are_overdue_once_a_long_crawl_cannot_explain_the_delay(index: Index, minutes: int, state: str) -> None:
    record_job_run(index, "alerts", NOON)
    assert get_status_at(index, NOON + minutes * MINUTE).alerts.state == state


@pytest.mark.parametrize(
    ("zone", "every", "due"),
    [
        ("UTC", "0 6-23 * * *", NOON + 18 * HOUR),
        ("America/New_York", "0 6-23 * * *", NOON + 23 * HOUR),
        ("UTC", "0 * * * *", NOON + 12 * HOUR),
        ("UTC", "0 6 * * 1", NOON + 66 * HOUR),
        ("UTC", "1d", NOON + 24 * HOUR),
    ],
)
def test_the_next_digest_is_the_first_run_of_a_later_day(index: Index, zone: str, every: str, due: datetime) -> None:
    record_job_run(index, "digest", NOON)
    assert get_status_at(index, NOON + 3 * HOUR, zone, digest=every).digest == JobStatus("ok", NOON, due)


def test_a_digest_is_overdue_when_the_morning_run_is_missed(index: Index) -> None:
    record_job_run(index, "digest", NOON)
    assert get_status_at(index, NOON + 19 * HOUR).digest.state == "overdue"


def test_a_failed_run_is_reported_until_one_succeeds(index: Index) -> None:
    record_job_run(index, "digest", NOON, failed=True)
    assert get_status_at(index, NOON).digest.state == "failed"
    record_job_run(index, "digest", NOON)
    assert get_status_at(index, NOON).digest.state == "ok"


def test_a_run_in_progress_is_ok_unless_the_previous_run_crashed(index: Index) -> None:
    JobHistory(index).record_start("alerts", NOON, "test", 1)
    assert get_status_at(index, NOON).alerts.state == "ok"
    JobHistory(index).record_start("alerts", NOON, "test", 2)
    assert get_status_at(index, NOON).alerts.state == "failed"
