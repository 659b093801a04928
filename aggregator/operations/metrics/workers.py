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
    os.environ[FOLDER_VARIABLE] = str(folder)
    _add_this_process(folder)


class WorkersCollector(Collector):
    """Reports the calls and requests of all workers, and the memory and CPU time of the server's living processes."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        _add_this_process(folder)

    def collect(self) -> Iterator[Metric]:
        yield from MultiProcessCollector(None, str(self._folder)).collect()  # type: ignore[no-untyped-call]
        totals: Counter[str] = Counter()
        for file in self._folder.glob("*.pid"):
            totals.update(_measure_process(file.stem))
        memory_bytes = totals["process_resident_memory_bytes"]
        yield GaugeMetricFamily("process_resident_memory_bytes", "Memory of the server's processes.", memory_bytes)
        yield CounterMetricFamily("process_cpu_seconds", "Their CPU time.", totals["process_cpu_seconds"])


def _add_this_process(folder: Path) -> None:
    (folder / f"{os.getpid()}.pid").touch()


def _measure_process(pid: str) -> dict[str, float]:
    """Return the client's usual values for a process, by name. There are none if it has ended."""
    metrics = ProcessCollector(pid=lambda: pid, registry=None).collect()
    return {metric.name: metric.samples[0].value for metric in metrics}
