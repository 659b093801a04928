"""Measures CPU time in units. A unit is the time that this machine needs to count to a million."""

import time
from statistics import median
from typing import Self

from tests.support.effort import measure_unit_s

UNIT_SAMPLES = 3  # before the work, and again after it


class Stopwatch:
    """Times a `with` block. A machine's speed can halve within seconds, so the unit is measured at both its ends."""

    def __init__(self) -> None:
        self.cpu_s = 0.0  # of this process
        self.sampling_s = 0.0  # the CPU time that `sample_unit` has taken since the start
        self._started_s = 0.0
        self._units_s: list[float] = []

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def start(self) -> None:
        """Begin to time work that doesn't fit into one block."""
        self.sample_unit()
        self.sampling_s = 0.0
        self._started_s = time.process_time()

    def stop(self) -> None:
        """Set `cpu_s` to the time since the start."""
        self.cpu_s = time.process_time() - self._started_s - self.sampling_s
        self.sample_unit()

    def sample_unit(self) -> None:
        """Measure the unit now. Long work calls this between its steps, which adds nothing to its own time."""
        started_s = time.thread_time()  # without the threads that index in the background
        self._units_s += (measure_unit_s(time.thread_time) for _ in range(UNIT_SAMPLES))
        self.sampling_s += time.thread_time() - started_s

    @property
    def unit_s(self) -> float:
        """The median of the measured units."""
        return median(self._units_s)

    @property
    def units(self) -> float:
        """The CPU time of the block in units."""
        return self.cpu_s / self.unit_s
