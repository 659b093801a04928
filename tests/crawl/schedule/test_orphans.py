"""As process 1 of a container, the scheduler inherits the orphans of its jobs, and must leave no zombie."""

import os
import subprocess
import sys
from pathlib import Path

import psutil
import pytest

from tests.support.mock_site import MockSite
from tests.support.project import Project, wait_until

SCHEDULER = """
import sys
from aggregator.config import Config
from aggregator.utils.parent_exit import adopt_orphans
from aggregator.crawl.schedule.forking import ForkServer
from aggregator.crawl.schedule.runner import JobRunner

adopt_orphans()
runner = JobRunner(200, fork_server=ForkServer(Config.load()) if sys.argv[1] == "forked" else None)
print(runner.run("crawl paper").summary, flush=True)
sys.stdin.read()
runner.stop()
"""


def count_descendants(process: psutil.Process) -> tuple[int, int]:
    """Return the number of children, and of all descendants."""
    return len(process.children()), len(process.children(recursive=True))


# The fork server stays, and collects its last supervisor when the next crawl starts.
@pytest.mark.parametrize(("kind", "expected"), [("forked", (1, 2)), ("spawned", (0, 0))])
def test_a_crawl_leaves_no_process_behind(tmp_path: Path, kind: str, expected: tuple[int, int]) -> None:
    with MockSite() as site:
        project = Project(tmp_path, site.address)
        project.add_site("paper", feeds=(site.add_feed("/feed", "/story/lighthouse"),))
        with subprocess.Popen(
            [sys.executable, "-c", SCHEDULER, kind],
            env=os.environ | project.environment(READ_PROCESSES="1"),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as scheduler:
            assert scheduler.stdout
            assert "1 fetched" in scheduler.stdout.readline()
            wait_until(lambda: count_descendants(psutil.Process(scheduler.pid)) == expected, 60)
