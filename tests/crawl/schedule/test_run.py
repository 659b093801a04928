"""`aggregator run` and `serve --schedule` stop on SIGTERM, and resume after a crash."""

import os
import signal
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from threading import Event
from urllib.request import urlopen

import pytest

from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from tests.support.ports import find_free_ports
from tests.support.publishing_sites import PublishingSites
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.worker_cluster import POLL_S, START, SharedClock, WorkerCluster, find_overlapping_crawls

DRAIN_S = 30.0
pytestmark = pytest.mark.timeout(1200)


@contextmanager
def make_idle_cluster(folder: Path) -> Iterator[WorkerCluster]:
    """Serve two sites that have a day of stories. No process is started."""
    clock = SharedClock(folder / "clock")
    with PublishingSites(2, 1, 8.0, START, clock) as mock_sites:
        clock.jump_to(START + timedelta(days=1))
        with WorkerCluster(folder, mock_sites, clock, f"embedded:{folder / 'index'}", "redis://nowhere") as cluster:
            yield cluster


def wait_for_requests(cluster: WorkerCluster, count: int, name: str = "run") -> None:
    deadline = time.monotonic() + WAIT_LIMIT_S
    while cluster.count_requests() < count:
        assert time.monotonic() < deadline, cluster.read_logs()
        assert cluster.processes[name].poll() is None, cluster.read_logs()
        Event().wait(POLL_S)


@dataclass(frozen=True, slots=True)
class ShutdownResult:
    """The result of sending SIGTERM during a crawl. metrics: scraped just before. survivors: children still alive."""

    metrics: str
    returncode: int
    unfinished_archives: list[Path]
    children: list[int]
    survivors: list[int]


@pytest.fixture(scope="module", params=["run --metrics", "serve --schedule --port"])
def shutdown(tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest) -> ShutdownResult:
    port = find_free_ports(1)
    name, *options = request.param.split()
    with make_idle_cluster(tmp_path_factory.mktemp("stopped")) as cluster:
        cluster.start(name, *options, str(port))
        wait_for_requests(cluster, 5, name)
        with urlopen(f"http://127.0.0.1:{port}/metrics") as response:
            metrics = response.read().decode()
        children = [*_list_child_pids(cluster.processes[name].pid)]
        cluster.processes[name].send_signal(signal.SIGTERM)
        returncode = cluster.processes[name].wait(WAIT_LIMIT_S)
        unfinished_archives = [*cluster.folder.glob("**/incoming/**/*.warc*")]
        survivors = [pid for pid in children if Path(f"/proc/{pid}").exists()]
    return ShutdownResult(metrics, returncode, unfinished_archives, children, survivors)


def test_sigterm_stops_the_daemon_and_its_children_in_good_order(shutdown: ShutdownResult) -> None:
    assert shutdown.returncode == 0
    assert not shutdown.unfinished_archives  # a crawl that had to be killed leaves one
    assert shutdown.children
    assert not shutdown.survivors


def test_the_daemon_exports_its_lag(shutdown: ShutdownResult) -> None:
    assert 'aggregator_schedule_lag_seconds{job="crawl site0",task="crawl site0"} 0.0' in shutdown.metrics


def test_a_restart_after_a_crash_loses_no_story_and_overlaps_no_crawl(tmp_path: Path) -> None:
    with make_idle_cluster(tmp_path) as cluster:
        cluster.start("run")
        wait_for_requests(cluster, 6)
        cluster.kill_and_restart("run")
        cluster.run_until(START + timedelta(days=1))
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        urls = sorted(story.url for story in index.scan(Everything()))
    assert urls == sorted(url for site in cluster.mock_sites.sites for url in site.urls())
    assert [find_overlapping_crawls(site) for site in cluster.mock_sites.sites] == [[], []]
    assert "Traceback" not in cluster.read_logs()


def _list_child_pids(pid: int) -> Iterator[int]:
    for name in os.listdir("/proc"):
        try:
            if name.isdigit() and f"PPid:\t{pid}\n" in Path(f"/proc/{name}/status").read_text():
                yield int(name)
        except OSError:
            continue
