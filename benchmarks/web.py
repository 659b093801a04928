"""The CPU time of pages and feeds, and a load test: `python -m benchmarks.web [--size N] [--index DIR]`.

Both parts use invented stories (`benchmarks/corpus.py`) in an embedded index.

1. Each page and feed is requested alone. A story is added before each request, as during a crawl, so that the cache
   rarely helps. Prints the CPU time of the slowest. --index keeps this index for the next run.
2. One process serves many connections, each of which requests pages, feeds and the API without a pause. Prints the
   responses per second, the latency by kind, and the errors.

Exits with status 1 if there was an error or a page is too slow.
"""

import argparse
import itertools
import math
import multiprocessing
import sys
import tempfile
import time
from collections import Counter, defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from http.client import HTTPConnection, HTTPException
from multiprocessing.connection import Connection
from pathlib import Path
from statistics import median, quantiles
from urllib.parse import quote_plus
from zoneinfo import ZoneInfo

from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.server import create_server, listen
from benchmarks.corpus import START, Corpus, fill, person_id, time_of
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch

START_TIMEOUT_S = 300.0  # includes filling the index
TRIES = 5  # requests for each page whose CPU time is measured
SLOWEST_SHOWN = 5  # slowest pages that are printed
KINDS = ("page", "feed", "API", "static")


def serve(folder: Path, stories: int, port_pipe: Connection) -> None:
    """Fill an index and serve it until the process is ended."""
    fill(f"embedded:{folder}", stories)
    corpus, index = Corpus(), open_index(f"embedded:{folder}")
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    app_context = AppContext(config, index, corpus.gazetteer(), partial(Clock.of, config.timezone))
    app_context.prepare()
    with listen("127.0.0.1", 0) as listener:
        port_pipe.send(listener.getsockname()[1])
        create_server(create_app(app_context)).run([listener])


def measure_page_cpu(results: Results, folder: Path, size: int) -> None:
    """Measure and print the CPU time of the slowest pages and feeds."""
    corpus, config = Corpus(), Config.load().model_copy(update={"web_rate": 100_000.0})
    fill(f"embedded:{folder}", size)
    clock = Clock(ZoneInfo("UTC"), time_of(size))
    first = next(corpus.stories(1))
    new_stories = (
        replace(first, id=story_id, canonical_url=story_id, cluster=story_id, published=clock.now - timedelta(hours=1))
        for story_id in map("new{}".format, itertools.count())
    )
    with closing(open_index(f"embedded:{folder}")) as index:
        app_context = AppContext(config, index, corpus.gazetteer(), lambda: clock)
        app_context.prepare()
        client, units_by_path = TestClient(create_app(app_context)), dict[str, float]()
        for kind, path in list_requests(corpus, clock.now.date() - timedelta(days=1)):
            for _ in range(TRIES if kind in ("page", "feed") else 0):
                index.load([next(new_stories)])
                index.refresh()
                with Stopwatch() as watch:
                    client.get(path).raise_for_status()
                units_by_path[path] = min(units_by_path.get(path, math.inf), watch.units)
    slowest = sorted(units_by_path, key=units_by_path.__getitem__, reverse=True)[:SLOWEST_SHOWN]
    for path in slowest:
        print(f"  {units_by_path[path]:5.1f} units of CPU time: {path}")
    results.figures["page_units"] = units_by_path[slowest[0]]
    results.record(f"{size:,} stories: a page takes {results.figures['page_units']:.1f} units at most")


def list_requests(corpus: Corpus, day: date) -> list[tuple[str, str]]:
    """Return the kind and path of each request. day: that of the digest."""
    people = [person_id(name) for name in corpus.names[:20]]
    queries = [quote_plus(query.text) for query in corpus.queries(40)]
    return [
        ("page", "/"),
        ("page", "/?page=2"),
        ("page", "/sites"),
        ("page", "/celebrities"),
        ("page", f"/digests/{day}"),
        ("page", f"/clusters/{0:016x}"),
        ("page", f"/stories/{0:016x}"),
        *(("page", f"/celebrities/{person}") for person in people),
        *(("page", f"/search?q={query}") for query in queries[:20]),
        *(("feed", f"/feeds/celebrities/{person}.atom") for person in people[:10]),
        *(("feed", f"/feeds/search.json?q={query}") for query in queries[:10]),
        *(("API", f"/api/v1/search?q={query}") for query in queries[20:]),
        *(("API", f"/api/v1/celebrities/{person}") for person in people[10:]),
        ("API", "/api/v1/clusters"),
        ("API", "/api/v1/celebrities/trending"),
        ("static", "/style.css"),
        ("static", "/healthz"),
    ]


def run_client(
    port: int, number: int, seconds: float, paths: Sequence[tuple[str, str]]
) -> list[tuple[str, float, str]]:
    """Send requests on one connection. Return the kind of each request, its milliseconds, and its error if any."""
    connection, samples = HTTPConnection("127.0.0.1", port, timeout=60), []
    end = time.monotonic() + seconds
    turn = number * 7
    while time.monotonic() < end:
        kind, path = paths[turn % len(paths)]
        turn += 1
        started_s, problem = time.perf_counter(), ""
        try:
            connection.request("GET", path, headers={"X-Forwarded-For": f"198.51.100.{number}"})
            response = connection.getresponse()
            response.read()
            if response.status >= 400:
                problem = f"{response.status} {path}"
        except (OSError, HTTPException) as error:
            problem = f"{type(error).__name__} {path}"
            connection.close()
        samples.append((kind, 1000 * (time.perf_counter() - started_s), problem))
    connection.close()
    return samples


def run_load_test(results: Results, stories: int, connections: int, seconds: float) -> None:
    """Run the load test and print its results."""
    context = multiprocessing.get_context("spawn")
    parent_end, child_end = context.Pipe()
    with tempfile.TemporaryDirectory() as folder:
        server_process = context.Process(target=serve, args=(Path(folder) / "index", stories, child_end), daemon=True)
        server_process.start()
        if not parent_end.poll(START_TIMEOUT_S):
            sys.exit("the server did not start")
        port, paths = parent_end.recv(), list_requests(Corpus(), START.date())
        with ThreadPoolExecutor(connections) as pool:
            clients = [pool.submit(run_client, port, number, seconds, paths) for number in range(connections)]
            samples = [sample for client in clients for sample in client.result()]
        server_process.terminate()
        server_process.join()
    times: defaultdict[str, list[float]] = defaultdict(list)
    for kind, elapsed_ms, _ in samples:
        times[kind].append(elapsed_ms)
    for kind in filter(times.__contains__, KINDS):
        p95 = quantiles(times[kind], n=20)[-1] if len(times[kind]) > 1 else times[kind][0]
        results.record(
            f"  {kind:6s} {len(times[kind]):6d} responses, p50 {median(times[kind]):7.1f} ms, p95 {p95:7.1f} ms"
        )
    errors = Counter(error for *_, error in samples if error)
    for error, count in errors.most_common(10):
        print(f"  error {count} x {error}")
    results.record(
        f"{connections} connections: {len(samples) / seconds:,.0f} responses per second, {errors.total()} errors",
        answers=len(samples),
        errors=errors.total(),
    )


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--stories", type=int, default=2_000)
    parser.add_argument("--connections", type=int, default=64)
    parser.add_argument("--seconds", type=float, default=10.0)
    parser.add_argument("--size", type=int, default=20_000, help="stories in the index whose pages are timed")
    parser.add_argument("--index", type=Path)
    options = parser.parse_args()
    results = Results()
    with tempfile.TemporaryDirectory() as scratch:
        measure_page_cpu(results, (options.index or Path(scratch) / "index").absolute(), options.size)
    run_load_test(results, options.stories, options.connections, options.seconds)
    results.check_floors("web")


if __name__ == "__main__":
    main()
