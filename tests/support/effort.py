"""Measures CPU time in a unit that doesn't depend on the machine's speed or load."""

import sys
from collections.abc import Callable
from time import process_time

UNIT_ITERATIONS = 1_000_000  # about 30 to 300 ms
SAMPLE_DIVISOR = 4  # only a quarter of the iterations are run


def measure_effort(work: Callable[[], object]) -> float:
    """Return the CPU time of `work`, as a multiple of the time of an empty loop with a million iterations."""
    trace = sys.gettrace()
    sys.settrace(None)  # coverage tracing slows some code down much more than other code
    try:
        before_s = measure_unit_s()
        work_s = _measure_cpu_s(work)
        return 2 * work_s / (before_s + measure_unit_s())
    finally:
        sys.settrace(trace)


def measure_unit_s(clock: Callable[[], float] = process_time) -> float:
    """Return the CPU seconds that an empty loop with a million iterations currently takes."""
    return SAMPLE_DIVISOR * _measure_cpu_s(_run_empty_loop, clock)


def _run_empty_loop() -> None:
    for _ in range(UNIT_ITERATIONS // SAMPLE_DIVISOR):
        pass


def _measure_cpu_s(work: Callable[[], object], clock: Callable[[], float] = process_time) -> float:
    start = clock()
    work()
    return clock() - start
