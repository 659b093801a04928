"""The beat puts due jobs into the queue."""

from contextlib import nullcontext
from threading import Event, Thread

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.beat import KEY, Beat
from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.tasks import BrokerUnavailable
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import Index
from aggregator.utils.store.lease import LeaseManager
from tests.support.clock import FakeClock
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture
def plan(config: Config) -> Plan:
    """A plan with two sites."""
    return Plan(config, {"a": "", "b": ""})


def test_due_jobs_are_queued_once(index: Index, plan: Plan, clock: FakeClock) -> None:
    sent_jobs: list[Job] = []
    beats = [Beat(lambda: nullcontext(index), lambda: plan, sent_jobs.append) for _ in range(2)]
    assert [beat.queue_due_jobs(index, clock()) for beat in beats] == [2, 0]
    assert [job.name for job in sent_jobs] == ["crawl a", "crawl b"]


def test_jobs_are_queued_after_a_broker_outage(index: Index, plan: Plan, clock: FakeClock) -> None:
    sent_jobs: list[Job] = []

    def raise_unavailable(job: Job) -> None:
        raise BrokerUnavailable("BROKER: the queue cannot be reached")

    assert Beat(lambda: nullcontext(index), lambda: plan, raise_unavailable).queue_due_jobs(index, clock()) == 0
    assert not queue.queued_jobs(index, clock())
    assert Beat(lambda: nullcontext(index), lambda: plan, sent_jobs.append).queue_due_jobs(index, clock()) == 2


def test_a_job_that_left_the_queue_and_did_not_start_is_queued_again(
    index: Index, plan: Plan, clock: FakeClock
) -> None:
    waiting: list[Job] = []
    beat = Beat(
        lambda: nullcontext(index), lambda: plan, waiting.append, waiting_jobs=lambda: [job.name for job in waiting]
    )
    start, limit = clock(), queue.START_LIMIT
    assert beat.queue_due_jobs(index, start) == 2
    assert [beat.queue_due_jobs(index, start + factor * limit) for factor in (1, 5)] == [0, 0]  # no worker is free
    waiting.pop(0)  # a worker takes the job and dies
    assert [beat.queue_due_jobs(index, start + factor * limit) for factor in (6, 6.5, 7, 9)] == [0, 0, 1, 0]
    assert [job.name for job in waiting] == ["crawl b", "crawl a"]


def test_a_second_beat_stands_by_until_the_first_has_ended(
    index: Index, plan: Plan, caplog: pytest.LogCaptureFixture
) -> None:
    leases = LeaseManager(index)
    first = leases.acquire(KEY)
    sent_jobs: list[Job] = []
    beat: Beat

    def send(job: Job) -> None:
        sent_jobs.append(job)
        if len(sent_jobs) == 2:
            beat.stop()

    beat = Beat(lambda: nullcontext(index), lambda: plan, send, poll_s=0.01)
    thread = Thread(target=beat.run)
    thread.start()
    while not any("standing by: beat: held by" in message for message in caplog.messages):
        assert not sent_jobs
        Event().wait(0.01)
    leases.release(first)
    thread.join(WAIT_LIMIT_S)
    assert len(sent_jobs) == 2
    assert index.get_entry("lease", KEY) is None


def test_a_second_outage_of_the_broker_is_logged_like_the_first(index, plan, clock, caplog):
    def send(job):
        if not is_up:
            raise BrokerUnavailable("away")

    beat = Beat(lambda: nullcontext(index), lambda: plan, send)
    for step, is_up in enumerate((False, False, True, False)):  # noqa: B007 - `send` reads it
        beat.queue_due_jobs(index, clock() + step * queue.EXPIRY)
    assert caplog.messages.count("away") == 2
