"""Adds up the measurements of a server's workers, which keep them in a shared folder."""

import os
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from prometheus_client import ProcessCollector
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.multiprocess import MultiProcessCollector
from prometheus_client.registry import Collector

FOLDER_VARIABLE = "PROMETHEUS_MULTIPROC_DIR"  # the client reads it when it is imported


def share_metrics(folder: Path) -> None:
    """Let the processes that this one starts from now on keep their measurements in a folder."""
    _add_this_process(folder)
    os.environ[FOLDER_VARIABLE] = str(folder)


def is_shared(folder: Path) -> bool:
    """Return whether a folder still has the file of `share_metrics`. As its oldest, a cleaner deletes that first."""
    return _pid_file(folder).exists()


def find_shared_folder() -> Path:
    """Return the folder that `share_metrics` was given before this worker was started."""
    return Path(os.environ[FOLDER_VARIABLE])


class WorkersCollector(Collector):
    """Reports the calls and requests of all workers, and the memory and CPU time of the server's living processes."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        _add_this_process(folder)

    def collect(self) -> Iterator[Metric]:
        if self._folder.is_dir():  # if a cleaner has deleted it, this worker is about to be replaced
            yield from MultiProcessCollector(None, str(self._folder)).collect()  # type: ignore[no-untyped-call]
        totals: Counter[str] = Counter()
        pids = {file.stem for file in self._folder.glob("*.pid")}
        for pid in pids.union([str(os.getpid()), str(os.getppid())]):  # these two are known without their files
            totals.update(_measure_process(pid))
        memory_bytes = totals["process_resident_memory_bytes"]
        yield GaugeMetricFamily("process_resident_memory_bytes", "Memory of the server's processes.", memory_bytes)
        yield CounterMetricFamily("process_cpu_seconds", "Their CPU time.", totals["process_cpu_seconds"])


def _add_this_process(folder: Path) -> None:
    _pid_file(folder).touch()


def _pid_file(folder: Path) -> Path:
    return folder / f"{os.getpid()}.pid"


def _measure_process(pid: str) -> dict[str, float]:
    """Return the client's usual values for a process, by name. There are none if it has ended."""
    metrics = ProcessCollector(pid=lambda: pid, registry=None).collect()
    return {metric.name: metric.samples[0].value for metric in metrics}
