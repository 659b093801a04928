"""Three Elasticsearch nodes on loopback that form one cluster."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from elasticsearch import Elasticsearch

from tests.elasticsearch_server import Node, start
from tests.support.ports import find_free_ports

NAMES = ("node0", "node1", "node2")
HEAP_MB = 384
START_LIMIT_S = 600  # a node is restarted while the crawls keep the machine busy
GREEN_LIMIT_S = 180


class ElasticCluster:
    """The nodes keep their ports and their data in *folder* when they are restarted. Call `close` to end them."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        first_port = find_free_ports(2 * len(NAMES))
        self._ports = {name: first_port + 2 * number for number, name in enumerate(NAMES)}  # the next is for transport
        self._running: dict[str, Node] = {}

    def address(self, index: str) -> str:
        """Return the INDEX setting that names all nodes."""
        return f"http://{','.join(f'127.0.0.1:{port}' for port in self._ports.values())}/{index}"

    def start(self) -> None:
        """Start the nodes that are not running, and wait until every shard has its replica."""
        with ThreadPoolExecutor() as pool:  # a node does not answer until a second one is up
            list(pool.map(self._start_node, set(NAMES) - self._running.keys()))
        with self._client() as client:
            client.cluster.health(wait_for_status="green", wait_for_nodes=len(NAMES), timeout=f"{GREEN_LIMIT_S}s")

    def kill_master(self) -> str:
        """Kill the elected master with SIGKILL, and return its name."""
        with self._client() as client:
            name = str(client.cat.master(h="node")).strip()
        self._running.pop(name).kill()
        return name

    def close(self) -> None:
        """Kill all nodes."""
        while self._running:
            self._running.popitem()[1].kill()

    def _client(self) -> Elasticsearch:
        return Elasticsearch([node.url for node in self._running.values()], request_timeout=GREEN_LIMIT_S + 10)

    def _start_node(self, name: str) -> None:
        settings = {
            "cluster.name": "failover",
            "cluster.initial_master_nodes": ",".join(NAMES),
            "discovery.type": "multi-node",
            "discovery.seed_hosts": ",".join(f"127.0.0.1:{port + 1}" for port in self._ports.values()),
            "node.name": name,
            "transport.port": str(self._ports[name] + 1),
        }
        self._running[name] = start(
            self._folder / name,
            heap_mb=HEAP_MB,
            port=self._ports[name],
            leashed=True,
            settings=settings,
            limit_s=START_LIMIT_S,
        )
