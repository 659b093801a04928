"""Injects a fault into a workload that runs in a child process, for `benchmarks.faults`."""

import multiprocessing
import os
import random
import shutil
import signal
import sqlite3
import threading
import time
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import TracebackType
from typing import Self

import time_machine

from aggregator.errors import AggregatorError
from benchmarks.workloads import Case
from tests.support.fault_proxy import FaultProxy
from tests.support.full_disk import fill_disk

TIMEOUT_S = 60.0  # for one workload
LOCK_HELD_S = 0.15  # a slow disk is simulated by holding the database's write lock
MAX_KILL_DELAY_S = 0.05  # after the chosen step
NETWORK_FAULTS = ("busy", "overloaded", "reset", "unanswered")
STEPS = 4  # the fault strikes at one of the first steps of a workload


class FaultInjector:
    """A context manager that injects the fault of one case."""

    def __init__(self, case: Case) -> None:
        self._case, self._rng = case, random.Random(case.seed)
        self._fault_step = self._rng.randrange(STEPS)
        self._filler_file = case.folder.parent / "filler"
        self._proxy = FaultProxy(case.address) if case.fault == "lost connections" else None

    def __enter__(self) -> Self:
        if self._proxy:
            self._proxy.__enter__()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        if self._proxy:
            self._proxy.__exit__(kind, error, traceback)

    def run(self, job: Callable[[str, Callable[[str], None]], None]) -> list[str]:
        """Run the job in a child process with the fault, and return the ids of the acknowledged writes.

        job: receives the index address, and a callback for each step.
        """
        address = self._case.address
        if self._proxy:
            address = self._proxy.address
            self._proxy.faults = self._rng.choices(NETWORK_FAULTS, k=self._rng.randint(1, 3))
        read_fd, write_fd = os.pipe()
        process = multiprocessing.get_context("fork").Process(
            target=self._run_child, args=(job, address, write_fd, read_fd)
        )
        process.start()
        os.close(write_fd)
        with os.fdopen(read_fd, "rb") as pipe:
            acknowledged = pipe.read().decode().split()
        process.join(TIMEOUT_S)
        process.kill()
        self._filler_file.unlink(missing_ok=True)
        return acknowledged

    def _run_child(
        self, job: Callable[[str, Callable[[str], None]], None], address: str, write_fd: int, read_fd: int
    ) -> None:
        os.close(read_fd)
        steps = 0

        def report(acknowledged: str) -> None:
            nonlocal steps
            if acknowledged:
                os.write(write_fd, f"{acknowledged}\n".encode())
            if steps == self._fault_step:
                self._inject_fault()
            steps += 1

        try:
            job(address, report)
        except AggregatorError, OSError:
            pass  # failing is allowed, as long as acknowledged writes survive
        finally:
            os._exit(0)

    def _inject_fault(self) -> None:
        match self._case.fault:
            case "killed":
                signal.signal(signal.SIGALRM, signal.SIG_DFL)  # which ends the process wherever it is
                signal.setitimer(signal.ITIMER_REAL, max(1e-4, self._rng.random() * MAX_KILL_DELAY_S))
            case "full disk":
                fill_disk(self._filler_file)
            case "slow disk":
                threading.Thread(target=self._hold_write_lock, daemon=True).start()
            case "clock steps":
                step = timedelta(seconds=self._rng.choice((-86_400, -3600, -1, 1, 3600, 86_400)))
                time_machine.travel(datetime.now(UTC) + step).start()
            case "damaged files":
                self._damage_files()

    def _hold_write_lock(self) -> None:
        """Hold the database's write lock, so that all other writers wait."""
        with (
            closing(sqlite3.connect(Path(self._case.address.removeprefix("embedded:")) / "record.sqlite")) as record,
            record,
        ):
            record.execute("BEGIN IMMEDIATE")
            time.sleep(LOCK_HELD_S)

    def _damage_files(self) -> None:
        """Corrupt the full-text index, which can always be rebuilt."""
        for folder in Path(self._case.address.removeprefix("embedded:")).glob("fulltext-*"):
            files = sorted(path for path in folder.iterdir() if path.is_file())
            if not files or self._rng.random() < 0.3:
                shutil.rmtree(folder, ignore_errors=True)
                continue
            file = self._rng.choice(files)
            file.write_bytes(file.read_bytes()[: self._rng.randrange(40)])
