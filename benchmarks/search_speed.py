"""Indexing and search speed, as printed by `python -m benchmarks.search --stories 20000 200000`.

Loads invented stories (`benchmarks/corpus.py`) into both backends. Measures stories loaded per second, p50 and p95 by
kind of query for one client, throughput for eight client processes, the overhead of the API, and SQLite's FTS5 on the
plain-word queries. At the smallest size it also compares the totals and the top ten results of the two backends.
"""

import multiprocessing
import os
import sys
import tempfile
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from http.client import HTTPConnection
from itertools import islice
from pathlib import Path
from statistics import mean, median, quantiles
from urllib.parse import urlencode

from aggregator.config import Config
from aggregator.index import Index, Search, open_index
from aggregator.index.query.fields import Lookup
from aggregator.search import Searcher, SearchRequest
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.server import create_server, listen
from benchmarks.corpus import Corpus, Query, mark_as_threaded
from benchmarks.peers.fts5 import Fts5
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch
from tests.elasticsearch_server.session import server as elasticsearch

BACKENDS = ("embedded", "elasticsearch")
QUERIES = 600
CLIENTS = 8
CONCURRENT_S = 8.0  # duration of a turn of concurrent clients
WARM_UP = {"embedded": 0, "elasticsearch": 6}  # turns that do not count: a new JVM needs a minute to compile its code
TURNS = 3  # the turn with the median rate is reported
PARITY_QUERIES = 300
PLAIN_WORD_KINDS = ("name", "nickname", "name, topic", "misspelt name", "words")
BATCH = 1_000

Times = dict[str, list[float]]  # kind → milliseconds


def make_searcher(index: Index, corpus: Corpus) -> Searcher:
    """Return a searcher that knows the people of the corpus."""
    gazetteer = corpus.gazetteer()
    return Searcher(index, lambda: gazetteer, Lookup(gazetteer.lookup_ids, gazetteer.nearest))


def make_request(query: Query) -> SearchRequest:
    """Return the query as the CLI and the web app send it, without the extras shown next to the results."""
    return SearchRequest(query.text, Search(sort="newest" if query.is_news else "relevance"))


def time_queries(queries: Iterable[Query], search: Callable[[Query], object]) -> Times:
    """Run the queries sequentially and time each."""
    times: defaultdict[str, list[float]] = defaultdict(list)
    for query in queries:
        started_s = time.perf_counter()
        search(query)
        times[query.kind].append(1000 * (time.perf_counter() - started_s))
    return times


def flatten(times: Times) -> list[float]:
    """Return the times of all kinds of query in one list."""
    return [time_ms for kind_times in times.values() for time_ms in kind_times]


def p95(times: Sequence[float]) -> float:
    """Return the 95th percentile."""
    return quantiles(times, n=20)[-1]


def report_times(results: Results, name: str, times: Times) -> None:
    """Print p50 and p95 for each kind of query and overall."""
    for kind, kind_times in (*times.items(), ("all", flatten(times))):
        print(f"  {kind:14s} p50 {median(kind_times):7.2f} ms  p95 {p95(kind_times):7.2f} ms")
    all_times = flatten(times)
    results.figures |= {f"{name}_p50_ms": median(all_times), f"{name}_p95_ms": p95(all_times)}


def measure_loading(results: Results, name: str, index: Index, corpus: Corpus, size: int) -> None:
    """Fill the index and report the speed. Generating the stories is not timed."""
    mark_as_threaded(index)
    elapsed_s, stories = 0.0, corpus.stories(size)
    while batch := list(islice(stories, BATCH)):
        started_s = time.perf_counter()
        index.load(batch)
        elapsed_s += time.perf_counter() - started_s
    started_s = time.perf_counter()
    index.refresh()
    elapsed_s += time.perf_counter() - started_s
    results.record(f"{name}: {size / elapsed_s:,.0f} stories/s loaded", **{f"{name}_loaded_per_s": size / elapsed_s})


def measure_concurrent(address: str, turn: int) -> tuple[float, list[float]]:
    """Run concurrent clients. Returns queries per second and each query's time in ms. Queries differ by turn."""
    context = multiprocessing.get_context("spawn")
    barrier, queue = context.Barrier(CLIENTS), context.Queue()
    offsets = (QUERIES * (turn + 1) + 7 * number for number in range(CLIENTS))
    clients = [context.Process(target=_run_client, args=(address, first, barrier, queue)) for first in offsets]
    for client in clients:
        client.start()
    times = [time_ms for _ in clients for time_ms in queue.get(timeout=120)]
    for client in clients:
        client.join()
    return len(times) / CONCURRENT_S, times


def _run_client(
    address: str, first: int, barrier: threading.Barrier, queue: multiprocessing.Queue[list[float]]
) -> None:
    corpus, index = Corpus(), open_index(address)
    searcher, queries = make_searcher(index, corpus), list(corpus.queries(first + QUERIES))[first:]
    searcher.find(make_request(queries[0]))
    barrier.wait()
    times: list[float] = []
    end = time.perf_counter() + CONCURRENT_S
    while (started_s := time.perf_counter()) < end:
        searcher.find(make_request(queries[len(times) % len(queries)]))
        times.append(1000 * (time.perf_counter() - started_s))
    queue.put(times)
    index.close()


def measure_api_overhead(index: Index, corpus: Corpus) -> float:
    """Return the overhead of the API over a direct search, in ms at p50."""
    config = Config.load().model_copy(update={"web_rate": 1e9})
    service = AppContext(config, index, corpus.gazetteer(), partial(Clock.of, config.timezone))
    queries = [query for query in corpus.queries(QUERIES // 2) if not query.is_news]
    direct = time_queries(
        queries, lambda query: service.searcher.find(SearchRequest(query.text, Search(limit=10, highlighted=True)))
    )
    with _serve_api(service) as connection:
        over_http = time_queries(queries, lambda query: _search_api(connection, query.text))
    return median(flatten(over_http)) - median(flatten(direct))


@contextmanager
def _serve_api(service: AppContext) -> Iterator[HTTPConnection]:
    listener = listen("127.0.0.1", 0)
    web_server = create_server(create_app(service))
    thread = threading.Thread(target=web_server.run, args=([listener],))
    thread.start()
    connection = HTTPConnection(*listener.getsockname()[:2])
    try:
        yield connection
    finally:
        connection.close()
        web_server.should_exit = True
        thread.join()


def _search_api(connection: HTTPConnection, text: str) -> None:
    connection.request("GET", f"/api/v1/search?{urlencode({'q': text, 'limit': 10})}")
    response = connection.getresponse()
    if response.status != 200:
        sys.exit(f"the API returned {response.status} for {text!r}: {response.read()[:300]!r}")
    response.read()


def compare_backends(results: Results, first: Index, second: Index, corpus: Corpus) -> None:
    """Compare the results of two backends."""
    overlaps, differing = [], 0
    searchers = [make_searcher(index, corpus) for index in (first, second)]
    for query in corpus.queries(PARITY_QUERIES):
        first_response, second_response = (searcher.find(make_request(query)).response for searcher in searchers)
        differing += first_response.total != second_response.total
        first_ids, second_ids = (
            {hit.story.id for hit in response.hits} for response in (first_response, second_response)
        )
        overlaps.append(len(first_ids & second_ids) / len(first_ids | second_ids) if first_ids | second_ids else 1.0)
    results.record(
        f"backends: overlap of the top ten {mean(overlaps):.4f}, {differing} of {PARITY_QUERIES} totals differ",
        overlap=mean(overlaps),
        totals_differing=differing,
    )


def measure_backend(results: Results, name: str, address: str, corpus: Corpus, size: int) -> Index:
    """Run all measurements for one backend and size. Returns the open index."""
    index = open_index(address)
    measure_loading(results, name, index, corpus, size)
    for turn in range(WARM_UP[name]):
        measure_concurrent(address, TURNS + turn)
    searcher = make_searcher(index, corpus)
    time_queries(corpus.queries(24), lambda query: searcher.find(make_request(query)))  # warms the caches
    print(f"{name}, {size:,} stories, one client:")
    with Stopwatch() as watch:
        query_times = time_queries(corpus.queries(QUERIES), lambda query: searcher.find(make_request(query)))
    report_times(results, name, query_times)
    results.figures[f"{name}_query_units"] = watch.units / QUERIES
    print(f"  {results.figures[f'{name}_query_units']:.2f} units of this process's CPU time per query")
    turns = [measure_concurrent(address, turn) for turn in range(TURNS)]
    print(f"  each turn of {CLIENTS} clients: {', '.join(f'{rate:,.0f}' for rate, _ in turns)} queries/s")
    rate, times = sorted(turns)[TURNS // 2]
    results.record(
        f"{name}, {CLIENTS} clients: {rate:,.0f} queries/s, p50 {median(times):.1f} ms, p95 {p95(times):.1f} ms",
        **{f"{name}_queries_per_s": rate},
    )
    overhead_ms = measure_api_overhead(index, corpus)
    results.record(f"{name}, the API adds {overhead_ms:.1f} ms at p50", **{f"{name}_api_ms": overhead_ms})
    return index


def compare_with_fts5(results: Results, folder: Path, index: Index, corpus: Corpus, size: int) -> None:
    """Compare the embedded index with FTS5 on the plain-word queries."""
    peer = Fts5(folder / "fts5.sqlite", corpus.stories(size))
    queries = [query for query in corpus.queries(QUERIES) if query.kind in PLAIN_WORD_KINDS]
    searcher = make_searcher(index, corpus)
    our_times = flatten(time_queries(queries, lambda query: searcher.find(make_request(query))))
    fts5_times = flatten(time_queries(queries, lambda query: peer.find(query.text)))
    peer.close()
    results.record(
        f"SQLite FTS5 on the same words: p50 {median(fts5_times):.1f} ms, p95 {p95(fts5_times):.1f} ms: "
        f"{median(fts5_times) / median(our_times):.1f} and {p95(fts5_times) / p95(our_times):.1f} times ours",
        fts5_p50_ratio=median(fts5_times) / median(our_times),
        fts5_p95_ratio=p95(fts5_times) / p95(our_times),
    )


def run(results: Results, sizes: Sequence[int], backends: Sequence[str]) -> None:
    """Measure all sizes. *results* keeps the figures of the largest."""
    corpus = Corpus()
    for size in sorted(sizes):
        with tempfile.TemporaryDirectory() as name, elasticsearch(lasting=True) as url:
            addresses = {"embedded": f"embedded:{name}/index", "elasticsearch": f"{url}/load-{os.getpid()}-{size}"}
            indexes = {
                backend: measure_backend(results, backend, addresses[backend], corpus, size) for backend in backends
            }
            if "embedded" in indexes:
                compare_with_fts5(results, Path(name), indexes["embedded"], corpus, size)
            if len(indexes) == len(BACKENDS) and size == min(sizes):
                compare_backends(results, indexes["embedded"], indexes["elasticsearch"], corpus)
            for index in indexes.values():
                index.close()
