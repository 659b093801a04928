"""Runs each job in a child process, so that a job that hangs or crashes affects no other."""

import logging
import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import dataclass
from tempfile import TemporaryFile
from threading import Lock

from aggregator.schedule.job import command
from aggregator.schedule.work.summary import summarise_output

log = logging.getLogger(__name__)
NORMAL_STATUSES = frozenset({0, 3, 130})  # done; done, but a site failed; interrupted
DRAIN_S = 25.0  # between SIGTERM and SIGKILL; a crawl waits for the responses to its open requests
POLL_S = 0.5
MAX_OUTPUT_BYTES = 64 << 10


@dataclass(frozen=True, slots=True)
class JobExit:
    """How the process of a job ended. status: the exit status, or minus the number of the signal that killed it."""

    job: str
    status: int
    summary: str
    took_s: float
    was_stopped: bool = False

    @property
    def is_normal(self) -> bool:
        """Whether the job ran to its end and stored its own result."""
        return self.status in NORMAL_STATUSES and not self.was_stopped


class JobRunner:
    """Runs jobs in child processes with a time limit. Thread-safe."""

    def __init__(self, limit_s: float, drain_s: float = DRAIN_S) -> None:
        self._limit_s = limit_s
        self._drain_s = drain_s
        self._processes: set[subprocess.Popen[bytes]] = set()
        self._lock = Lock()
        self._is_stopping = False

    def run(self, job: str) -> JobExit:
        """Run a job and wait for it."""
        start = time.monotonic()
        arguments = [sys.executable, "-m", "aggregator.schedule.child_process", str(os.getpid()), *command(job)]
        with TemporaryFile() as output:  # a pipe would stay open if the child left a process behind
            with self._lock:
                if self._is_stopping:
                    return JobExit(job, -signal.SIGTERM, "was not started", 0.0, was_stopped=True)
                process = subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=output, start_new_session=True)
                self._processes.add(process)
            try:
                timed_out = self._wait(process)
            finally:
                with self._lock:
                    self._processes.discard(process)
            if timed_out:
                summary = f"stopped after CRAWL_LIMIT_S = {self._limit_s:g} s"
            else:
                output.seek(0)
                summary = summarise_output(job, output.read(MAX_OUTPUT_BYTES).decode(errors="replace"))
        return JobExit(job, process.returncode, summary, time.monotonic() - start, timed_out or self._is_stopping)

    def stop(self) -> None:
        """Terminate all processes and start no more. `run` then returns within `drain_s`."""
        with self._lock:
            self._is_stopping = True
            for process in self._processes:
                process.terminate()

    def _wait(self, process: subprocess.Popen[bytes]) -> bool:
        """Returns whether the process was stopped for exceeding the time limit."""
        deadline = time.monotonic() + self._limit_s
        kill_at: float | None = None
        timed_out = False
        while True:
            with suppress(subprocess.TimeoutExpired):
                process.wait(POLL_S)
                return timed_out
            now = time.monotonic()
            if kill_at is not None:
                if now > kill_at:
                    with suppress(ProcessLookupError):
                        os.killpg(process.pid, signal.SIGKILL)
            elif self._is_stopping:  # `stop` has sent SIGTERM; after a second one Scrapy drops its open requests
                kill_at = now + self._drain_s
            elif now > deadline:
                timed_out, kill_at = True, now + self._drain_s
                process.terminate()
