"""`aggregator beat` puts due jobs into the workers' queue. Any number may run, but only one is active at a time."""

import logging
from collections.abc import Callable, Collection
from contextlib import AbstractContextManager, suppress
from datetime import UTC, datetime
from queue import Empty, SimpleQueue

from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.once_logger import OnceLogger
from aggregator.crawl.schedule.tasks import BrokerUnavailable
from aggregator.crawl.schedule.timing.plan import Plan, cache_plan
from aggregator.errors import describe_error
from aggregator.index.base import Index
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.keeper import LeaseKeeper
from aggregator.utils.store.lease import LeaseHeld, LeaseLost, LeaseManager

log = logging.getLogger(__name__)
KEY = "beat"  # the name of the lease that the active beat holds
POLL_S = 5.0


class Beat:
    """Queues due jobs while it holds the lease.

    send: puts a job into the queue. It may raise BrokerUnavailable.
    waiting_jobs: returns the names of the jobs that no worker has taken yet, or raises BrokerUnavailable. Without it, a
        job that the broker has lost is queued again only after `queue.EXPIRY`.
    """

    def __init__(
        self,
        open_index: Callable[[], AbstractContextManager[Index]],
        load_plan: Callable[[], Plan],
        send: Callable[[Job], None],
        poll_s: float = POLL_S,
        waiting_jobs: Callable[[], Collection[str]] | None = None,
    ) -> None:
        self._open_index = open_index
        self._load_plan = cache_plan(load_plan)
        self._send = send
        self._poll_s = poll_s
        self._waiting_jobs = waiting_jobs
        self._lost_jobs = queue.LostJobFinder()
        self._holder = LeaseHolder.current()
        self._is_stopping = False
        self._messages = OnceLogger(log)
        self._wakeups: SimpleQueue[None] = SimpleQueue()  # an Event can deadlock if a signal handler sets it

    def run(self) -> None:
        """Run until `stop` is called. If the index or the broker is unavailable, wait for it to come back."""
        while not self._is_stopping:
            try:
                # A beat that stands by must follow edits too, because its monitor judges the work by the last plan.
                self._load_plan()
                with self._open_index() as index:
                    self._run_with_lease(index)
            except Exception as error:  # noqa: BLE001 - the index may come back, and no other error may end the beat
                self._messages.log(f"cannot queue jobs: {describe_error(error)}", error)
            self._wait()

    def stop(self) -> None:
        """Make `run` return. This is safe to call from a signal handler."""
        self._is_stopping = True
        self._wakeups.put(None)

    def queue_due_jobs(self, index: Index, now: datetime) -> int:
        """Send each due job to the broker unless it is already in the queue, and return how many were sent."""
        self._unmark_lost_jobs(index, now)
        count = 0
        for job in self._load_plan().due(index, now):
            if not queue.mark_queued(index, job.name, now):
                continue
            try:
                self._send(job)
            except BrokerUnavailable as error:
                queue.mark_dequeued(index, job.name)
                self._messages.log(str(error))
                break
            count += 1
            self._messages.reset()
            log.info("%s: queued", job.name)
        return count

    def _unmark_lost_jobs(self, index: Index, now: datetime) -> None:
        """Let the jobs be queued again that have left the broker's queue and never started."""
        if self._waiting_jobs is None:
            return
        with suppress(BrokerUnavailable):  # `queue_due_jobs` logs the error when it sends a job
            for name in self._lost_jobs.unmark_lost(index, now, self._waiting_jobs, self._load_plan().job_names):
                log.warning("%s: left the queue, but has not started", name)

    def _run_with_lease(self, index: Index) -> None:
        """Queue jobs until the lease is lost or `stop` is called. Return at once if another beat holds the lease."""
        leases = LeaseManager(index, self._holder)
        keeper = LeaseKeeper(leases, self._log_lost_lease)
        try:
            keeper.acquire(KEY)
            self._messages.log("this is the active beat")
            while keeper.held(KEY) and not self._is_stopping:
                self.queue_due_jobs(index, datetime.now(UTC))
                self._wait()
        except LeaseHeld as error:
            self._messages.log(f"standing by: {error}")
        finally:
            keeper.close()

    def _log_lost_lease(self, error: LeaseLost) -> None:
        self._messages.log(str(error))

    def _wait(self) -> None:
        """Sleep until the next poll, or until `stop` is called."""
        with suppress(Empty):
            self._wakeups.get(timeout=self._poll_s)
