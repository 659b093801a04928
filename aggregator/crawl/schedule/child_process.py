"""Runs a command that ends with its parent: python -m aggregator.crawl.schedule.child_process PARENT_PID COMMAND…"""

import os
import runpy
import signal
import sys

from aggregator.crawl.schedule.job import SCHEDULER_VARIABLE
from aggregator.utils.parent_exit import signal_on_parent_exit


def main() -> None:
    """Run the command `aggregator` in this process, which gets SIGTERM when its parent exits."""
    parent_pid = int(sys.argv.pop(1))
    signal_on_parent_exit(signal.SIGTERM)
    if os.getppid() != parent_pid:
        sys.exit(f"the parent process {parent_pid} has already exited")
    os.environ[SCHEDULER_VARIABLE] = "1"
    runpy.run_module("aggregator", run_name="__main__")


if __name__ == "__main__":
    main()
