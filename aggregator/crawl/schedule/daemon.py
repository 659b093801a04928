"""`aggregator run`: runs due jobs on one machine until it is stopped."""

import logging
from collections import Counter
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import AbstractContextManager, suppress
from datetime import UTC, datetime, timedelta
from queue import Empty, SimpleQueue

from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.once_logger import OnceLogger
from aggregator.crawl.schedule.runner import MAX_WAITING_JOBS, JobExit, JobRunner
from aggregator.crawl.schedule.timing.plan import RELOAD_S, Plan, cache_plan
from aggregator.errors import describe_error
from aggregator.index.base import Index
from aggregator.utils.pauses import growing_pause

log = logging.getLogger(__name__)
POLL_S = 5.0
FIRST_BACKOFF = timedelta(minutes=1)  # the pause after the process of a job has failed; each further failure doubles it
MAX_DOUBLINGS = 6  # so the longest pause is about an hour
LONGEST_BACKOFF = FIRST_BACKOFF * 2**MAX_DOUBLINGS
# A job that finds itself not due has seen an edit that our plan lacks. After this pause, the plan has been reloaded.
PAUSE_AFTER_SKIP = timedelta(seconds=RELOAD_S + POLL_S)
IndexOpener = Callable[[], AbstractContextManager[Index]]


class Daemon:
    """Polls for due jobs and runs them. What is due follows from the index, so a restart loses nothing."""

    def __init__(
        self, open_index: IndexOpener, load_plan: Callable[[], Plan], runner: JobRunner, concurrency: int
    ) -> None:
        self._open_index = open_index
        self._load_plan = cache_plan(load_plan)
        self._runner = runner
        self._concurrency = concurrency
        self._running: dict[str, Future[JobExit]] = {}
        self._failures: Counter[str] = Counter()
        self._retry_at: dict[str, datetime] = {}
        self._last_started = ""
        self._errors = OnceLogger(log)
        self._is_stopping = False
        self._wakeups: SimpleQueue[None] = SimpleQueue()  # an Event can deadlock if a signal handler sets it

    def run(self) -> None:
        """Run until `stop` is called. Then stop the running jobs and wait for them."""
        with ThreadPoolExecutor(self._concurrency + MAX_WAITING_JOBS, "job") as pool:
            while not self._is_stopping:
                try:
                    for job in self._wait_for_due_jobs():
                        self._start(job, pool)
                except Exception as error:  # noqa: BLE001 - in a thread of `serve`, nothing would restart the scheduler
                    self._errors.log(f"cannot start jobs: {describe_error(error)}", error)
                self._wait()
            self._runner.stop()
        self._collect_finished_jobs()

    def stop(self) -> None:
        """Make `run` stop the running jobs and return. This is safe to call from a signal handler."""
        self._is_stopping = True
        self._wakeups.put(None)

    def _wait_for_due_jobs(self) -> list[Job]:
        """Poll until jobs can start, and return as many as there is room for. Return none if `stop` is called.

        The index stays open between these polls. Each call opens it again, because a restore may have replaced it.
        """
        with self._open_index() as index:
            while not self._is_stopping:
                free_slots = self._concurrency - len(self._running.keys() - self._runner.waiting_jobs)
                if free_slots > 0:
                    now = datetime.now(UTC)
                    due_jobs = self._load_plan().due(index, now)
                    jobs = [job for job in due_jobs if self._can_start(job, now)]
                    # An essential job that takes longer than its interval must not keep all others from running.
                    jobs.sort(key=lambda job: job.name == self._last_started)
                    self._errors.reset()
                    if jobs:
                        return jobs[:free_slots]
                self._wait()
        return []

    def _start(self, job: Job, pool: ThreadPoolExecutor) -> None:
        future = pool.submit(self._runner.run, job.name)
        future.add_done_callback(lambda _: self._wakeups.put(None))
        self._running[job.name] = future
        self._last_started = job.name

    def _wait(self) -> None:
        """Sleep until the next poll, the end of a job or a call of `stop`. Then handle the jobs that have ended."""
        with suppress(Empty):
            self._wakeups.get(timeout=0 if self._is_stopping else POLL_S)
        self._collect_finished_jobs()

    def _can_start(self, job: Job, now: datetime) -> bool:
        """Return whether a job is neither running nor pausing after a failure or a skip."""
        if job.name in self._running:
            return False
        retry_at = self._retry_at.get(job.name, now)
        was_clock_set_back = retry_at - now > LONGEST_BACKOFF
        return retry_at <= now or was_clock_set_back

    def _collect_finished_jobs(self) -> None:
        for name, future in tuple(self._running.items()):
            if not future.done():
                continue
            del self._running[name]
            try:
                self._handle_exit(future.result())
            except Exception as error:  # noqa: BLE001 - a full disk may have no room for the job's output
                self._errors.log(f"cannot start jobs: {describe_error(error)}", error)
                self._handle_exit(JobExit(name, status=1, summary="was not started", took_s=0.0))

    def _handle_exit(self, result: JobExit) -> None:
        """Log how a job has ended. If it has failed or was skipped, note when it may start again."""
        if result.is_normal or result.was_stopped:
            del self._failures[result.job]
            log.info("%s: %s, in %.0f s", result.job, result.summary, result.took_s)
            if result.was_skipped:
                self._retry_at[result.job] = datetime.now(UTC) + PAUSE_AFTER_SKIP
            return
        self._failures[result.job] += 1
        backoff = growing_pause(self._failures[result.job], first=FIRST_BACKOFF, longest=LONGEST_BACKOFF)
        self._retry_at[result.job] = datetime.now(UTC) + backoff
        log.warning("%s: failed with status %d, retrying in %s", result.job, result.status, backoff)
