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
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import TracebackType

import time_machine

from aggregator.errors import AggregatorError
from benchmarks.workloads import Case
from tests.index.full_disk import fill
from tests.index.middleman import Middleman

TIMEOUT_S = 60.0  # for one workload
SLOW_S = 0.15  # that another process keeps the disk busy
KILLED_S = 0.05  # within which a process is killed, after the step at which it is to happen
NETWORK_FAULTS = ("busy", "overloaded", "reset", "unanswered")
STEPS = 4  # the fault strikes at one of the first steps of a workload


class Breaking:
    """One fault. Use it as a context; `done` does the work, and returns what it had acknowledged."""

    def __init__(self, case: Case) -> None:
        self._case, self._chance = case, random.Random(case.seed)
        self._at = self._chance.randrange(STEPS)
        self._filler = case.folder.parent / "filler"
        self._middleman = Middleman(case.address) if case.fault == "lost connections" else None

    def __enter__(self) -> "Breaking":
        if self._middleman:
            self._middleman.__enter__()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        if self._middleman:
            self._middleman.__exit__(kind, error, at)

    def done(self, work: Callable[[str, Callable[[str], None]], None]) -> list[str]:
        """Run the work in a child process with the fault. work: gets the INDEX, and reports each acknowledged write."""
        address = self._case.address
        if self._middleman:
            address = self._middleman.address
            self._middleman.spoilt = self._chance.choices(NETWORK_FAULTS, k=self._chance.randint(1, 3))
        ready, other = os.pipe()
        process = multiprocessing.get_context("fork").Process(target=self._child, args=(work, address, other, ready))
        process.start()
        os.close(other)
        with os.fdopen(ready, "rb") as pipe:
            acknowledged = pipe.read().decode().split()
        process.join(TIMEOUT_S)
        process.kill()
        self._filler.unlink(missing_ok=True)
        return acknowledged

    def _child(self, work: Callable[[str, Callable[[str], None]], None], address: str, out: int, unused: int) -> None:
        os.close(unused)
        steps = 0

        def report(acknowledged: str) -> None:
            nonlocal steps
            if acknowledged:
                os.write(out, f"{acknowledged}\n".encode())
            if steps == self._at:
                self._break()
            steps += 1

        try:
            work(address, report)
        except (AggregatorError, OSError):
            pass  # failing is allowed, as long as acknowledged writes survive
        finally:
            os._exit(0)

    def _break(self) -> None:
        match self._case.fault:
            case "killed":
                signal.signal(signal.SIGALRM, signal.SIG_DFL)  # which ends the process wherever it is
                signal.setitimer(signal.ITIMER_REAL, max(1e-4, self._chance.random() * KILLED_S))
            case "full disk":
                fill(self._filler)
            case "slow disk":
                threading.Thread(target=self._hold, daemon=True).start()
            case "clock steps":
                step = timedelta(seconds=self._chance.choice((-86_400, -3600, -1, 1, 3600, 86_400)))
                time_machine.travel(datetime.now(UTC) + step).start()
            case "damaged files":
                self._damage()

    def _hold(self) -> None:
        """Hold the database's write lock, so that all other writers wait."""
        with sqlite3.connect(Path(self._case.address.removeprefix("embedded:")) / "record.sqlite") as record:
            record.execute("BEGIN IMMEDIATE")
            time.sleep(SLOW_S)

    def _damage(self) -> None:
        """Corrupt the full-text index, which can always be rebuilt."""
        for folder in Path(self._case.address.removeprefix("embedded:")).glob("fulltext-*"):
            files = sorted(path for path in folder.iterdir() if path.is_file())
            if not files or self._chance.random() < 0.3:
                shutil.rmtree(folder, ignore_errors=True)
                continue
            file = self._chance.choice(files)
            file.write_bytes(file.read_bytes()[: self._chance.randrange(40)])
