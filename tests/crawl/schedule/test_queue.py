"""The record of which jobs are in the broker's queue."""

from aggregator.crawl.schedule import queue
from aggregator.index import Index
from tests.support.clock import FakeClock


def test_nothing_is_queued_twice(index: Index, clock: FakeClock) -> None:
    assert [queue.mark_queued(index, "crawl a", clock()) for _ in range(3)] == [True, False, False]


def test_a_dequeued_job_may_be_queued_again(index: Index, clock: FakeClock) -> None:
    queue.mark_queued(index, "crawl a", clock())
    queue.mark_dequeued(index, "crawl a")
    assert not queue.queued_jobs(index, clock())
    assert queue.mark_queued(index, "crawl a", clock())


def test_a_queued_job_expires_after_15_minutes(index: Index, clock: FakeClock) -> None:
    queue.mark_queued(index, "crawl a", clock())
    clock.advance(minutes=14)
    assert set(queue.queued_jobs(index, clock())) == {"crawl a"}
    clock.advance(minutes=1)
    assert not queue.queued_jobs(index, clock())
    assert [queue.mark_queued(index, "crawl a", clock()) for _ in range(2)] == [True, False]
