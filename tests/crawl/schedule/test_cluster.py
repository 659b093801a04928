"""Two workers and a beat on a real Redis crawl for several simulated days, without overlaps or lost stories."""

from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, closing
from datetime import timedelta
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from tests.support.backends import temporary_server_index
from tests.support.fault_proxy import FaultProxy
from tests.support.publishing_sites import PublishingSites
from tests.support.redis_broker import start_redis
from tests.support.worker_cluster import (
    DELAY_S,
    START,
    SharedClock,
    WorkerCluster,
    find_overlapping_crawls,
)

pytestmark = pytest.mark.timeout(2400)
NOTHING_QUEUED = "cannot queue jobs"


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    """Stops the servers and processes of a test, in reverse order."""
    with ExitStack() as exit_stack:
        yield exit_stack


def start_cluster(stack: ExitStack, folder: Path, sites: int, days: int, broker: str, index: str = "") -> WorkerCluster:
    """Start the mock sites, two workers and a beat."""
    clock = SharedClock(folder / "clock")
    mock_sites = stack.enter_context(PublishingSites(sites, days, 2.0, START, clock))
    cluster = stack.enter_context(
        WorkerCluster(folder, mock_sites, clock, index or f"embedded:{folder / 'index'}", broker)
    )
    for name in ("beat", "ann", "bob"):
        cluster.start(name)
    return cluster


def assert_crawls_were_polite(cluster: WorkerCluster) -> None:
    """Check that no site had two crawls at once, and that the download delay was kept."""
    for site in cluster.mock_sites.sites:
        assert find_overlapping_crawls(site) == []
        for first, *later in site.requests_by_process().values():
            # Load can shorten the gap between two arrivals, but not the time since the first, which the others await.
            assert all(request.started_s - first.started_s >= 0.9 * DELAY_S * n for n, request in enumerate(later))


def assert_each_story_indexed_once(cluster: WorkerCluster, address: str) -> None:
    with closing(open_index(address)) as index:
        url_counts = Counter(story.url for story in index.scan(Everything()))
    assert url_counts == Counter({url: 1 for site in cluster.mock_sites.sites for url in site.urls()})


def test_two_workers_index_every_story_of_four_sites_once(stack: ExitStack, tmp_path: Path) -> None:
    broker = start_redis(stack, tmp_path)
    cluster = start_cluster(stack, tmp_path, 4, 2, broker.url)
    cluster.run_until(START + timedelta(days=2))
    assert_crawls_were_polite(cluster)
    assert_each_story_indexed_once(cluster, f"embedded:{tmp_path / 'index'}")
    for site in cluster.mock_sites.sites:
        path_counts = Counter(request.path for request in site.requests)
        assert {path for path, times in path_counts.items() if times > 1} <= {"/", "/feed", "/robots.txt"}
        assert path_counts["/"] <= 3  # once a day, to notice a feed that has stopped
        assert 2 <= path_counts["/feed"] <= 7
    logs = cluster.read_logs()
    assert broker.password not in logs
    assert "Traceback" not in logs
    assert all(f"crawl {site.name}: " in logs for site in cluster.mock_sites.sites)


def test_no_story_is_lost_when_processes_are_killed_and_the_queue_is_lost(stack: ExitStack, tmp_path: Path) -> None:
    broker = start_redis(stack, tmp_path, persistent=False)
    cluster = start_cluster(stack, tmp_path, 3, 2, broker.url)
    faults = 0

    def inject_fault(request_count: int) -> None:
        nonlocal faults
        if request_count < 5 * (faults + 1) or faults >= 5:
            return
        faults += 1
        if faults == 4:
            broker.kill()
            broker.start()
        else:
            cluster.kill_and_restart(("ann", "bob", "beat")[faults % 3])

    cluster.run_until(START + timedelta(days=2), inject_fault)
    assert cluster.restarts >= 4
    assert_crawls_were_polite(cluster)
    assert_each_story_indexed_once(cluster, f"embedded:{tmp_path / 'index'}")


@pytest.mark.elasticsearch
def test_no_story_is_lost_during_an_elasticsearch_outage(stack: ExitStack, tmp_path: Path, elasticsearch: str) -> None:
    address = stack.enter_context(temporary_server_index(elasticsearch, f"test-{uuid4().hex[:12]}"))
    proxy = stack.enter_context(FaultProxy(address))
    cluster = start_cluster(stack, tmp_path, 2, 2, start_redis(stack, tmp_path).url, proxy.address)

    def inject_fault(request_count: int) -> None:
        if request_count >= 5 and not cluster.restarts:
            proxy.is_down = True
            cluster.kill_and_restart("ann")  # a worker that starts during the outage must wait for the index
        if proxy.is_down and NOTHING_QUEUED in cluster.read_logs():
            proxy.is_down = False

    cluster.run_until(START + timedelta(days=2), inject_fault)
    assert NOTHING_QUEUED in cluster.read_logs()
    assert_crawls_were_polite(cluster)
    assert_each_story_indexed_once(cluster, address)
