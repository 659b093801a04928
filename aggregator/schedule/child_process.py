"""Runs a command that ends with its parent: python -m aggregator.schedule.child_process PARENT_PID COMMAND…"""

import ctypes
import os
import runpy
import signal
import sys

PR_SET_PDEATHSIG = 1  # has Linux send a signal when the parent exits, so that kill -9 leaves no crawl running


def main() -> None:
    parent_pid = int(sys.argv.pop(1))
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
    if os.getppid() != parent_pid:
        sys.exit(f"the parent process {parent_pid} has already exited")
    runpy.run_module("aggregator", run_name="__main__")


if __name__ == "__main__":
    main()
