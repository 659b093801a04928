"""Measures a command and its child processes: wall time, CPU time and peak memory."""

import os
import re
import resource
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
class ResourceUsage:
    """What a command used and printed.

    start_time, end_time: seconds since the epoch. peak_bytes: proportional memory, so shared pages count once.
    """

    start_time: float
    end_time: float
    cpu_s: float
    peak_bytes: int
    status: int
    output: str

    @property
    def wall_s(self) -> float:
        return self.end_time - self.start_time


def read_own_peak_bytes() -> int:
    """Return the most memory that this process has had. `ru_maxrss` would begin at that of its parent."""
    (peak_kib,) = re.findall(r"VmHWM:\s*(\d+)", Path("/proc/self/status").read_text())
    return 1024 * int(peak_kib)


def children_cpu_s() -> float:
    """Return the CPU time of all commands that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure_command(
    command: Sequence[str | Path],
    environment: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    stdin_file: Path | None = None,
) -> ResourceUsage:
    """Run a command, and sample the CPU time and memory of its process tree."""
    start_time = time.time()
    env = {**os.environ, **(environment or {})}
    with stdin_file.open() if stdin_file else nullcontext() as stdin:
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
    end_time = time.time()
    sampler.stop()
    return ResourceUsage(start_time, end_time, sampler.cpu_s, sampler.peak_bytes, process.returncode, output)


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
            memory = sum(self._sample(process, with_memory) for process in self._list_processes())
            self.peak_bytes = max(self.peak_bytes, memory)

    def _list_processes(self) -> list[psutil.Process]:
        try:
            return [self._root, *self._root.children(recursive=True)]
        except psutil.NoSuchProcess:
            return []

    def _sample(self, process: psutil.Process, with_memory: bool) -> int:
        """Record the CPU time of a process. Return its memory in bytes, or 0 if that is not sampled."""
        try:
            times = process.cpu_times()
            self._cpu_s_by_process[process.pid, process.create_time()] = times.user + times.system
            return int(process.memory_full_info().pss) if with_memory else 0
        except psutil.Error:
            return 0
