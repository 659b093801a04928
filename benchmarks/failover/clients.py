"""The clients during a run: a thread that keeps searching, idle processes, and a webhook that receives alerts."""

import json
import multiprocessing
import random
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import cycle
from multiprocessing.connection import Connection
from threading import Event, Thread
from urllib.parse import urlsplit

from aggregator.errors import IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Node
from aggregator.model import Story
from benchmarks.failover.checks import ReceivedAlert, SearchOutcome

SEARCH_INTERVAL_S = 0.2
PAGE_SIZE = 12
TIMEOUT_S = 10.0  # the default of INDEX_TIMEOUT_S


def path_of(url: str) -> str:
    """Return the path of a URL. Unlike the port, it is the same in every run."""
    return urlsplit(url).path


@contextmanager
def keep_searching(address: str, query: Node) -> Iterator[list[SearchOutcome]]:
    """Search in a thread. Yields the list that the outcomes are added to."""
    outcomes: list[SearchOutcome] = []
    stopping = Event()

    def run(index: Index) -> None:
        for outcome in _search_repeatedly(index, query):
            outcomes.append(outcome)
            if stopping.is_set():
                return

    with closing(open_index(address, timeout_s=TIMEOUT_S)) as index, ThreadPoolExecutor(1) as pool:
        future = pool.submit(run, index)
        try:
            yield outcomes
        finally:
            stopping.set()
            future.result()  # any other exception is a fault


class IdleClient:
    """A process that has opened the index and sends nothing, like a web server without readers. Call `close`."""

    def __init__(self, address: str, query: Node) -> None:
        context = multiprocessing.get_context("spawn")
        self._pipe, other_end = context.Pipe()
        self._process = context.Process(target=_search_on_demand, args=(other_end, address, query))
        self._process.start()
        other_end.close()
        self._pipe.recv()

    def start_searching(self, duration_s: float) -> None:
        """Let the process search for so long, and return at once."""
        self._pipe.send(duration_s)

    def wait_for_outcomes(self) -> list[SearchOutcome]:
        """Return the outcomes of all its searches."""
        return list(self._pipe.recv())

    def close(self) -> None:
        """End the process."""
        self._process.kill()
        self._process.join()
        self._pipe.close()


def _search_on_demand(pipe: Connection, address: str, query: Node) -> None:
    random.seed(0)  # all clients shuffle alike, so those whose addresses begin with different nodes use different ones
    with closing(open_index(address, timeout_s=TIMEOUT_S)) as index:
        pipe.send("ready")
        duration_s = pipe.recv()
        end_s = time.monotonic() + duration_s
        outcomes = []
        for outcome in _search_repeatedly(index, query):
            outcomes.append(outcome)
            if time.monotonic() > end_s:
                break
        pipe.send(outcomes)


def _search_repeatedly(index: Index, query: Node) -> Iterator[SearchOutcome]:
    """Search without end, alternating between three methods."""
    for search in cycle((_search_ranked, _search_page_by_page, _export)):
        started_s = time.monotonic()
        try:
            paths, error = tuple(path_of(story.url) for story in search(index, query)), ""
        except IndexUnavailable as failure:
            paths, error = (), str(failure)
        yield SearchOutcome(paths, error, time.monotonic() - started_s)
        time.sleep(SEARCH_INTERVAL_S)


def _search_ranked(index: Index, query: Node) -> Iterator[Story]:
    return (hit.story for hit in index.search(Search(query, limit=100, deduplicated=False)).hits)


def _search_page_by_page(index: Index, query: Node) -> Iterator[Story]:
    search = Search(query, "newest", PAGE_SIZE, deduplicated=False)
    while True:
        response = index.search(search)
        yield from (hit.story for hit in response.hits)
        if response.next is None:
            return
        search = replace(search, after=response.next)


def _export(index: Index, query: Node) -> Iterator[Story]:
    return index.scan(query)


class AlertReceiver(ThreadingHTTPServer):
    """A webhook. before_response: called once, when the next message has arrived and its sender is still waiting."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _WebhookHandler)
        self.address = f"127.0.0.1:{self.server_port}"
        self.alerts: list[ReceivedAlert] = []
        self.before_response: Callable[[], None] | None = None


class _WebhookHandler(BaseHTTPRequestHandler):
    server: AlertReceiver

    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        for alert in message["alerts"]:
            received = ReceivedAlert(self.headers["webhook-id"], path_of(alert["url"]), alert["update"])
            self.server.alerts.append(received)
        if self.server.before_response:
            self.server.before_response()
            self.server.before_response = None
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


@contextmanager
def receive_alerts() -> Iterator[AlertReceiver]:
    with AlertReceiver() as receiver:
        Thread(target=receiver.serve_forever, daemon=True).start()
        try:
            yield receiver
        finally:
            receiver.shutdown()
