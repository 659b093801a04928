"""Measures a command and its child processes: wall time, CPU time and peak memory."""

import os
import subprocess
import threading
import time
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass
from pathlib import Path

import psutil

SAMPLE_INTERVAL_S = 0.05  # a process that exits between two samples keeps its last one
MEMORY_SAMPLE_STEP = 4  # memory is expensive to read, so only every fourth sample has it
EARLY_INTERVAL_S, EARLY_SAMPLES = 0.01, 30  # frequent and all with memory, so that short commands are measured too


@dataclass(frozen=True, slots=True)
class Cost:
    """began, ended: seconds since the epoch. peak_bytes: of proportional memory (shared pages counted once)."""

    began: float
    ended: float
    cpu_s: float
    peak_bytes: int
    status: int
    output: str

    @property
    def wall_s(self) -> float:
        return self.ended - self.began


def measured(
    command: Sequence[str | Path],
    environment: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    given: Path | None = None,
) -> Cost:
    """Run a command and sample its process tree. given: a file for its standard input."""
    began = time.time()
    env = {**os.environ, **(environment or {})}
    with given.open() if given else nullcontext() as stdin:
        process = subprocess.Popen(
            [*map(str, command)],
            env=env,
            cwd=cwd,
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
    sampler = _Sampler(process.pid)
    sampler.start()
    output, _ = process.communicate()
    ended = time.time()
    sampler.stop()
    return Cost(began, ended, sampler.cpu_s, sampler.peak_bytes, process.returncode, output)


class _Sampler(threading.Thread):
    def __init__(self, pid: int) -> None:
        super().__init__(daemon=True)
        self.peak_bytes = 0
        self._root = psutil.Process(pid)
        self._cpu_s_by_process: dict[tuple[int, float], float] = {}
        self._stopped = threading.Event()

    @property
    def cpu_s(self) -> float:
        return sum(self._cpu_s_by_process.values())

    def stop(self) -> None:
        self._stopped.set()
        self.join()

    def run(self) -> None:
        samples = 0
        while not self._stopped.wait(EARLY_INTERVAL_S if samples < EARLY_SAMPLES else SAMPLE_INTERVAL_S):
            with_memory = samples < EARLY_SAMPLES or samples % MEMORY_SAMPLE_STEP == 0
            samples += 1
            memory = sum(self._read(process, with_memory) for process in self._tree())
            self.peak_bytes = max(self.peak_bytes, memory)

    def _tree(self) -> list[psutil.Process]:
        try:
            return [self._root, *self._root.children(recursive=True)]
        except psutil.NoSuchProcess:
            return []

    def _read(self, process: psutil.Process, with_memory: bool) -> int:
        try:
            times = process.cpu_times()
            self._cpu_s_by_process[process.pid, process.create_time()] = times.user + times.system
            return int(process.memory_full_info().pss) if with_memory else 0
        except psutil.Error:
            return 0
