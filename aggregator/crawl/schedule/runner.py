"""Runs each job in a child process, so that a job that hangs or crashes affects no other."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from tempfile import TemporaryFile
from threading import Lock, Thread
from typing import IO

from aggregator.crawl.schedule.forking import ForkedCommand, ForkServer
from aggregator.crawl.schedule.job import WAITING_LINE, command
from aggregator.crawl.schedule.job_summary import NOT_DUE, NOTHING_TO_DO, summarise_output
from aggregator.utils.parent_exit import reap_process_group

NORMAL_STATUSES = frozenset({0, 3, 130})  # done; done, but a site failed; interrupted
DRAIN_S = 25.0  # the time between SIGTERM and SIGKILL, in which a crawl waits for the responses to its open requests
POLL_S = 0.5
MAX_OUTPUT_BYTES = 64 << 10
MAX_WAITING_JOBS = 32  # each is a process that needs memory, so further ones keep their places


@dataclass(frozen=True, slots=True)
class JobExit:
    """How the process of a job ended.

    status: the exit status, or minus the number of the signal that killed the process.
    was_stopped: the job reached its time limit, or the scheduler is stopping.
    """

    job: str
    status: int
    summary: str
    took_s: float
    was_stopped: bool = False

    @property
    def is_normal(self) -> bool:
        """Whether the job ran to its end and stored its own result."""
        return self.status in NORMAL_STATUSES and not self.was_stopped

    @property
    def was_skipped(self) -> bool:
        """Whether the job found that it was not due, as when its settings differ from the scheduler's."""
        return self.is_normal and self.summary in (NOT_DUE, NOTHING_TO_DO)


class _ProcessGroup(subprocess.Popen[bytes]):
    """A process in a session of its own. `kill` ends its children too."""

    def kill(self) -> None:
        with suppress(ProcessLookupError):
            os.killpg(self.pid, signal.SIGKILL)


class JobRunner:
    """Runs jobs in child processes with a time limit. This class is thread-safe.

    limit_s: how long a job may run before it gets SIGTERM.
    drain_s: how long it may then take to end before it is killed.
    fork_server: starts the jobs. Without it, each job starts a new interpreter.
    """

    def __init__(self, limit_s: float, drain_s: float = DRAIN_S, fork_server: ForkServer | None = None) -> None:
        self._limit_s = limit_s
        self._drain_s = drain_s
        self._fork_server = fork_server
        self._processes: set[_ProcessGroup | ForkedCommand] = set()
        self._waiting: dict[_ProcessGroup | ForkedCommand, str] = {}  # the names of their jobs
        self._lock = Lock()
        self._is_stopping = False

    @property
    def waiting_jobs(self) -> set[str]:
        """The running crawls that obey a long Crawl-delay. They hardly work, so they take none of CRAWLS_AT_ONCE."""
        with self._lock:
            return set(self._waiting.values())

    def run(self, job: str) -> JobExit:
        """Run a job and wait for it."""
        start = time.monotonic()
        with TemporaryFile() as output:  # a pipe would stay open if the child left a process behind
            with self._lock:
                if self._is_stopping:
                    return JobExit(job, -signal.SIGTERM, "was not started", 0.0, was_stopped=True)
                process = self._start(job, output)
                self._processes.add(process)
            try:
                timed_out = self._wait(process, on_poll=partial(self._note_if_waiting, job, process, output))
            finally:
                with self._lock:
                    self._processes.discard(process)
                    self._waiting.pop(process, None)
            if isinstance(process, _ProcessGroup):  # as process 1 of a container, we inherit the job's orphans
                Thread(target=reap_process_group, args=(process.pid,), daemon=True).start()
            if timed_out:
                summary = f"stopped after CRAWL_LIMIT_S = {self._limit_s:g} s"
            else:
                output.seek(0)
                stdout = output.read(MAX_OUTPUT_BYTES).decode(errors="replace")
                summary = summarise_output(job, stdout.replace(WAITING_LINE, ""))
        took_s = time.monotonic() - start
        return JobExit(job, process.returncode, summary, took_s, was_stopped=timed_out or self._is_stopping)

    def stop(self) -> None:
        """Terminate all processes and start no more. `run` then returns within `drain_s`."""
        with self._lock:
            self._is_stopping = True
            for process in self._processes:
                process.terminate()
            if self._fork_server:
                self._fork_server.close()

    def _start(self, job: str, output: IO[bytes]) -> _ProcessGroup | ForkedCommand:
        if self._fork_server:
            return self._fork_server.start(command(job), output)
        arguments = [sys.executable, "-m", "aggregator.crawl.schedule.child_process", str(os.getpid()), *command(job)]
        return _ProcessGroup(arguments, stdin=subprocess.DEVNULL, stdout=output, start_new_session=True)

    def _note_if_waiting(self, job: str, process: _ProcessGroup | ForkedCommand, output: IO[bytes]) -> None:
        printed = os.pread(output.fileno(), MAX_OUTPUT_BYTES, 0)  # `seek` would move the position at which it writes
        with self._lock:
            if WAITING_LINE.encode() in printed and len(self._waiting) < MAX_WAITING_JOBS:
                self._waiting[process] = job

    def _wait(self, process: _ProcessGroup | ForkedCommand, on_poll: Callable[[], None]) -> bool:
        """Wait until a process has ended, and return whether it was stopped for exceeding the time limit.

        A process that is still alive `drain_s` after SIGTERM is killed.
        """
        deadline = time.monotonic() + self._limit_s
        kill_at: float | None = None
        timed_out = False
        while True:
            with suppress(subprocess.TimeoutExpired):
                process.wait(POLL_S)
                return timed_out
            on_poll()
            now = time.monotonic()
            if kill_at is not None:
                if now > kill_at:
                    process.kill()
            elif self._is_stopping:  # `stop` has sent SIGTERM; after a second one Scrapy drops its open requests
                kill_at = now + self._drain_s
            elif now > deadline:
                timed_out = True
                kill_at = now + self._drain_s
                process.terminate()
