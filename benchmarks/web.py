"""The CPU time of pages and feeds, and a load test: `python -m benchmarks.web [--size N] [--index DIR]`.

Both parts use invented stories (`benchmarks/corpus.py`) in an embedded index.

1. Each page and feed is requested alone. A story is added before each request, as during a crawl, so that the cache
   rarely helps. Prints the CPU time of the slowest. --index keeps this index for the next run.
2. One process serves many connections, each of which requests pages, feeds and the API without a pause. Prints the
   responses per second, the latency by kind, and the errors.

Exits with 1 if there was an error or a page is too slow.
"""

import argparse
import itertools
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
from aggregator.service.context import AppContext
from aggregator.text.days import Clock
from aggregator.web.app import create_app
from aggregator.web.server import create_server, listen
from benchmarks.corpus import START, Corpus, fill, person_id, time_of
from benchmarks.results import Results

START_S = 300.0  # that filling the index may take
TRIES = 5  # requests for each page whose CPU time is measured
SLOWEST_SHOWN = 5  # slowest pages that are printed
KINDS = ("page", "feed", "API", "static")


def serve(folder: Path, stories: int, ready: Connection) -> None:
    """Fill an index and serve it until the process is ended."""
    fill(f"embedded:{folder}", stories)
    corpus, index = Corpus(), open_index(f"embedded:{folder}")
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    app_context = AppContext(config, index, corpus.gazetteer(), partial(Clock.of, config.timezone))
    app_context.prepare()
    with listen("127.0.0.1", 0) as requests:
        ready.send(requests.getsockname()[1])
        create_server(create_app(app_context)).run([requests])


def cost(results: Results, folder: Path, size: int) -> None:
    """Measure and print the CPU time of the slowest pages and feeds."""
    corpus, config = Corpus(), Config.load().model_copy(update={"web_rate": 100_000.0})
    fill(f"embedded:{folder}", size)
    clock = Clock(ZoneInfo("UTC"), time_of(size))
    first = next(corpus.stories(1))
    arriving = (
        replace(first, id=item, canonical_url=item, cluster=item, published=clock.now - timedelta(hours=1))
        for item in map("new{}".format, itertools.count())
    )
    with closing(open_index(f"embedded:{folder}")) as index:
        app_context = AppContext(config, index, corpus.gazetteer(), lambda: clock)
        app_context.prepare()
        client, took = TestClient(create_app(app_context)), dict[str, float]()
        for kind, path in addresses(corpus, clock.now.date() - timedelta(days=1)):
            for _ in range(TRIES if kind in ("page", "feed") else 0):
                index.load([next(arriving)])
                index.refresh()
                started = time.process_time()
                client.get(path).raise_for_status()
                took[path] = min(took.get(path, START_S), time.process_time() - started)
    slowest = sorted(took, key=took.__getitem__, reverse=True)[:SLOWEST_SHOWN]
    for path in slowest:
        print(f"  {1000 * took[path]:5.0f} ms of CPU {path}")
    results.record_cpu_time(page=took[slowest[0]])
    results.record(f"{size:,} stories: a page takes {results.figures['page_units']:.1f} units at most")


def addresses(corpus: Corpus, day: date) -> list[tuple[str, str]]:
    """The kind and path of each request. day: that of the digest."""
    people = [person_id(name) for name in corpus.names[:20]]
    queries = [quote_plus(item.text) for item in corpus.queries(40)]
    return [
        ("page", "/"),
        ("page", "/?page=2"),
        ("page", "/sites"),
        ("page", "/celebrities"),
        ("page", f"/digests/{day}"),
        ("page", f"/clusters/{0:016x}"),
        ("page", f"/stories/{0:016x}"),
        *(("page", f"/celebrities/{item}") for item in people),
        *(("page", f"/search?q={item}") for item in queries[:20]),
        *(("feed", f"/feeds/celebrities/{item}.atom") for item in people[:10]),
        *(("feed", f"/feeds/search.json?q={item}") for item in queries[:10]),
        *(("API", f"/api/v1/search?q={item}") for item in queries[20:]),
        *(("API", f"/api/v1/celebrities/{item}") for item in people[10:]),
        ("API", "/api/v1/clusters"),
        ("API", "/api/v1/celebrities/trending"),
        ("static", "/style.css"),
        ("static", "/healthz"),
    ]


def read(port: int, number: int, seconds: float, paths: Sequence[tuple[str, str]]) -> list[tuple[str, float, str]]:
    """One reader on one connection: the kind of each request, its milliseconds, and what went wrong."""
    connection, samples = HTTPConnection("127.0.0.1", port, timeout=60), []
    end = time.monotonic() + seconds
    turn = number * 7
    while time.monotonic() < end:
        kind, path = paths[turn % len(paths)]
        turn += 1
        started, fault = time.perf_counter(), ""
        try:
            connection.request("GET", path, headers={"X-Forwarded-For": f"198.51.100.{number}"})
            response = connection.getresponse()
            response.read()
            if response.status >= 400:
                fault = f"{response.status} {path}"
        except (OSError, HTTPException) as error:
            fault = f"{type(error).__name__} {path}"
            connection.close()
        samples.append((kind, 1000 * (time.perf_counter() - started), fault))
    connection.close()
    return samples


def run(results: Results, stories: int, connections: int, seconds: float) -> None:
    """Run the load test and print its results."""
    context = multiprocessing.get_context("spawn")
    ready, other = context.Pipe()
    with tempfile.TemporaryDirectory() as folder:
        serving = context.Process(target=serve, args=(Path(folder) / "index", stories, other), daemon=True)
        serving.start()
        if not ready.poll(START_S):
            sys.exit("the server did not start")
        port, paths = ready.recv(), addresses(Corpus(), START.date())
        with ThreadPoolExecutor(connections) as pool:
            readers = [pool.submit(read, port, number, seconds, paths) for number in range(connections)]
            samples = [item for reader in readers for item in reader.result()]
        serving.terminate()
        serving.join()
    times: defaultdict[str, list[float]] = defaultdict(list)
    for kind, took, _ in samples:
        times[kind].append(took)
    for kind in filter(times.__contains__, KINDS):
        p95 = quantiles(times[kind], n=20)[-1] if len(times[kind]) > 1 else times[kind][0]
        results.record(
            f"  {kind:6s} {len(times[kind]):6d} answers, p50 {median(times[kind]):7.1f} ms, p95 {p95:7.1f} ms"
        )
    faults = Counter(fault for *_, fault in samples if fault)
    for fault, count in faults.most_common(10):
        print(f"  error {count} x {fault}")
    results.record(
        f"{connections} connections: {len(samples) / seconds:,.0f} answers a second, {faults.total()} errors",
        answers=len(samples),
        errors=faults.total(),
    )


def main() -> None:
    """Run it."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--stories", type=int, default=2_000)
    parser.add_argument("--connections", type=int, default=64)
    parser.add_argument("--seconds", type=float, default=10.0)
    parser.add_argument("--size", type=int, default=20_000, help="stories in the index whose pages are timed")
    parser.add_argument("--index", type=Path)
    options = parser.parse_args()
    results = Results()
    with tempfile.TemporaryDirectory() as scratch:
        cost(results, (options.index or Path(scratch) / "index").absolute(), options.size)
    run(results, options.stories, options.connections, options.seconds)
    results.check_floors("web")


if __name__ == "__main__":
    main()
