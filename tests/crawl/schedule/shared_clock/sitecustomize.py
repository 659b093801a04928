"""Shifts the clock of every Python process that the scheduler's tests start.

The file that SHARED_CLOCK names holds the offset in seconds, as an 8-byte float. Only the wall clock is shifted, so
timeouts are not affected. Each crawl gets a unique user agent, so that the mock sites can tell crawls apart. Other jobs
are forked by the tests, because a new interpreter needs 2 s to import the program.
"""

import mmap
import os
import runpy
import struct
import sys
import time

if "SHARED_CLOCK" in os.environ:
    import time_machine

    with open(os.environ["SHARED_CLOCK"], "rb") as file:
        _seconds = mmap.mmap(file.fileno(), 8, access=mmap.ACCESS_READ)

    def _time_ns(_: object) -> int:
        return int(time_machine.escape_hatch.time.time_ns()) + int(struct.unpack("d", _seconds[:8])[0] * 1e9)

    def _set_unique_contact() -> None:
        os.environ["AGGREGATOR_CONTACT"] = f"process-{os.getpid()}-{time.monotonic_ns()}"

    time_machine.Traveller.time_ns = _time_ns  # type: ignore[assignment]
    time_machine.travel(0).start()
    if "aggregator.crawl.schedule.fork_server" in sys.orig_argv:
        os.register_at_fork(after_in_child=_set_unique_contact)
    if "aggregator.crawl.schedule.child_process" in sys.orig_argv:
        from tests.support import forked

        runpy.run_module = forked.run_module_forked  # type: ignore[assignment]
