"""Measures the peak memory use of a process and its children."""

import threading
from typing import Self

import psutil

INTERVAL_S = 0.2


class MemoryMonitor:
    """A context manager. peak_bytes: the highest total of all processes, with shared pages counted once."""

    def __init__(self, pid: int) -> None:
        self.peak_bytes = 0
        self._root = pid
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._sample, name="memory", daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stop.set()
        self._thread.join()

    def _sample(self) -> None:
        while not self._stop.wait(INTERVAL_S):
            self.peak_bytes = max(self.peak_bytes, sum(map(_measure_bytes, _list_process_tree(self._root))))


def _list_process_tree(pid: int) -> list[psutil.Process]:
    try:
        root = psutil.Process(pid)
        return [root, *root.children(recursive=True)]
    except psutil.NoSuchProcess:
        return []


def _measure_bytes(process: psutil.Process) -> int:
    try:
        memory = process.memory_full_info()
    except psutil.Error:
        return 0
    return int(getattr(memory, "pss", memory.uss))
