"""One run: the outlets publish five waves of articles, and the workers crawl them, with or without failures."""

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from aggregator.crawl.schedule.job import crawl_job_name
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.errors import IndexUnavailable
from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Between, Everything, Node, Words, all_of
from aggregator.model import Story
from aggregator.utils.store.lease import active_leases
from aggregator.watch import Watch, add_watch
from aggregator.watch.state import load_state
from benchmarks.failover.checks import ReceivedAlert, SearchOutcome
from benchmarks.failover.clients import IdleClient, keep_searching, receive_alerts
from benchmarks.failover.machines import SHARDS, Machines
from benchmarks.failover.news import OUTLETS, Article, serve_outlet
from benchmarks.failover.nodes import NAMES, ElasticCluster
from tests.redis_server import RedisServer

RUN_LIMIT_S = 1500  # a run takes ten minutes longer if the worker is killed while it has claimed the watch
WATCH = "lawsuits"
POLL_S = 1.0
UNFETCHED_AT_KILL = range(2, 7)  # of the eight articles that an outlet has in a wave
SILENCE_S = 60  # after the cluster has dropped a node; the client of Elasticsearch would try it again within 30 s


@dataclass(frozen=True, slots=True)
class Observations:
    """What a run has left behind, and what its clients have seen.

    arrivals_s: the times of all requests, by outlet. searches: those of the client that searches all the time.
    searches_after_drop: by client, those that began while a node was paused and the cluster had dropped it.
    timeouts: the steps not done within RUN_LIMIT_S.
    """

    stories: Sequence[Story]
    arrivals_s: Mapping[str, Sequence[float]]
    alerts: Sequence[ReceivedAlert]
    searches: Sequence[SearchOutcome]
    searches_after_drop: Mapping[str, Sequence[SearchOutcome]]
    timeouts: Sequence[str]
    elapsed_s: float


class FailoverRun:
    """Starts all services except Elasticsearch, and registers them on *stack*. The index has the name of *folder*."""

    def __init__(self, stack: ExitStack, folder: Path, cluster: ElasticCluster, articles: Sequence[Article]) -> None:
        folder.mkdir()
        self._stack = stack
        self._cluster = cluster
        self._articles = articles
        self._name = folder.name
        self._address = cluster.address(self._name)
        self._index = stack.enter_context(closing(open_index(self._address, shards=SHARDS, replicas=1)))
        self._outlets = [stack.enter_context(serve_outlet(name)) for name in OUTLETS]
        self._receiver = stack.enter_context(receive_alerts())
        self._machines = Machines(
            folder,
            self._outlets,
            {name for article in articles for name in article.couple},
            INDEX=self._address,
            BROKER=stack.enter_context(RedisServer(folder / "redis")).url,
            WEBHOOK_PRIVATE_HOSTS=self._receiver.address,
        )
        stack.callback(self._machines.close)
        self._searches_after_drop: dict[str, Sequence[SearchOutcome]] = {}
        self._timeouts: list[str] = []
        self._started_s = time.monotonic()

    def run(self, *, with_failures: bool) -> Observations:
        """Crawl all waves. A client searches for the stories of the first wave while the others are crawled."""
        webhook = f"http://{self._receiver.address}/alerts"
        add_watch(self._index, Watch(WATCH, "sues", (webhook,), datetime.now(UTC), pace="urgent"))
        self._publish(0)
        self._machines.start()
        self._wait_until_processed()
        later = min(article.published for article in self._articles if article.wave > 0)
        query = all_of(Words("sues"), Between(None, later))
        with keep_searching(self._address, query) as searches:
            pause_node = partial(self._pause_node, query, searches)
            steps: list[Callable[[], None]] = [self._kill_master, self._kill_worker, self._restart, pause_node]
            for wave, disturb in enumerate(steps, 1):
                self._publish(wave)
                if with_failures:
                    disturb()
                self._wait_until_indexed()
            self._wait_until_processed()
        arrivals_s = {outlet.name: [request.started_s for request in outlet.requests] for outlet in self._outlets}
        stories = list(self._index.scan(Everything()))
        elapsed_s = time.monotonic() - self._started_s
        return Observations(
            stories, arrivals_s, self._receiver.alerts, searches, self._searches_after_drop, self._timeouts, elapsed_s
        )

    def _publish(self, wave: int) -> None:
        for outlet in self._outlets:
            outlet.publish([article for article in self._articles if article.wave == wave])
        self._log(f"wave {wave} is published")

    def _kill_master(self) -> None:
        """Kill the master before a watch has recorded its delivery, and before a crawl has stored its stories."""
        slow_outlet = self._outlets[-1]
        slow_outlet.serves_articles.clear()

        def kill() -> None:
            name = self._cluster.kill_master()
            self._log(
                f"killed the master {name} during an alert, with {slow_outlet.count_unfetched()} pages left to fetch"
            )
            slow_outlet.serves_articles.set()

        self._receiver.before_response = kill
        self._wait("an alert", slow_outlet.serves_articles.is_set)

    def _kill_worker(self) -> None:
        def try_to_kill() -> bool:
            leases = active_leases(self._index, datetime.now(UTC))
            for outlet in self._outlets:
                lease = leases.get(crawl_job_name(outlet.name))
                name = self._machines.find_worker(lease.holder.pid) if lease else None
                if name and outlet.count_unfetched() in UNFETCHED_AT_KILL:
                    self._machines.kill(name)
                    self._log(
                        f"killed {name}, which had {outlet.count_unfetched()} pages of {outlet.name} left to fetch"
                    )
                    return True
            return False

        self._wait("the middle of a crawl", try_to_kill)

    def _restart(self) -> None:
        self._machines.start()
        self._cluster.start()
        self._log("the worker and the node are back, and the cluster is green")

    def _pause_node(self, query: Node, searches: Sequence[SearchOutcome]) -> None:
        """Pause a node before a crawl has stored its stories, and resume it when the wave is indexed.

        searches: of the busy client, so far. Each node also has an idle client, which searches only after the drop.
        """
        slow_outlet = self._outlets[-1]
        slow_outlet.serves_articles.clear()
        idle_clients = [
            self._stack.enter_context(closing(IdleClient(self._cluster.address(self._name, first), query)))
            for first in range(len(NAMES))
        ]
        with self._cluster.pause_data_node() as name:
            self._log(f"paused {name}, with {slow_outlet.count_unfetched()} pages left to fetch")
            slow_outlet.serves_articles.set()
            self._wait(f"the cluster to drop {name}", self._cluster.has_dropped_node)
            self._log(f"the cluster has dropped {name}")
            first_after_drop = len(searches) + 1  # one may be under way
            for client in idle_clients:
                client.start_searching(SILENCE_S)
            for number, client in enumerate(idle_clients, 1):
                self._searches_after_drop[f"idle client {number}"] = client.wait_for_outcomes()
            self._wait_until_indexed()
            self._searches_after_drop["the busy client"] = searches[first_after_drop:]
        self._log(f"{name} is back, and the cluster is green")

    def _wait_until_indexed(self) -> None:
        published = sum(len(outlet.stories) for outlet in self._outlets)
        everything = Search(limit=0, deduplicated=False)
        if self._wait(f"{published} stories", lambda: self._index.search(everything).total >= published):
            self._log(f"{published} stories are indexed")

    def _wait_until_processed(self) -> None:
        """Wait until a check of the watch has seen all stories. It first clusters them and refreshes the index."""
        self._wait_until_indexed()
        indexed_at = datetime.now(UTC)

        def is_checked() -> bool:
            job = JobHistory(self._index).get("alerts")
            has_run = job is not None and job.began > indexed_at and not job.failures
            return has_run and not load_state(self._index, WATCH).holder  # or the job has skipped the watch

        self._wait("a check of the watch", is_checked)

    def _wait(self, subject: str, condition: Callable[[], bool]) -> bool:
        while time.monotonic() - self._started_s < RUN_LIMIT_S:
            with suppress(IndexUnavailable):
                if condition():
                    return True
            time.sleep(POLL_S)
        self._timeouts.append(f"gave up waiting for {subject}")
        self._log(self._timeouts[-1])
        return False

    def _log(self, message: str) -> None:
        print(f"{time.monotonic() - self._started_s:5.0f} s  {message}", flush=True)
