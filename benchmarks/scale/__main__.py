"""The cost of a year of news: `python -m benchmarks.scale [--sizes 36500 365000] [--backend NAME] [--keep DIR]`.

Fills an index of each size with invented stories (`news.py`). Then it times the questions of readers, crawls, watches,
a backfill and takedowns (`year.py`), and fails if an answer lacks the big news that was planted. Further parts time
mixed searches, adding stories and a backup.

Each index has its own process, and these take turns, so that a busy
machine slows all sizes equally. Before each request, the web app's cache is emptied and a story is
written, as during a crawl, which also expires the caches of the index.

The part `wait` requests pages from a real server. It first searches by celebrity without cached results, and fails if a
page has no headline about the person. Then it leaves the caches alone, and reads at random times while stories arrive.

The part `front` requests only the front page, right after a new story and with an empty cache. The part `workers`
counts the searches a second with one worker and with two. Neither has floors.

The floors for growth need two sizes.

--keep leaves the embedded indexes in DIR, and the others on the server in ELASTICSEARCH_URL, for the next run.
`--part fill` measures nothing. Exits with status 1 if a result
misses its floor.
"""

import argparse
import os
import tempfile
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, closing
from functools import partial
from itertools import chain
from pathlib import Path
from statistics import mean, median
from uuid import uuid4

from elasticsearch import Elasticsearch

from aggregator.index import Index, open_index
from aggregator.search.words.common_words import update_common_words
from benchmarks.corpus import time_of
from benchmarks.results import Results, median_unit_s
from benchmarks.scale.news import YEAR_STORIES, fill_indexes, next_number
from benchmarks.scale.people import API, LITTLE_COVERED, MUCH_COVERED, PLAIN_QUERY
from benchmarks.scale.report import SizeTable
from benchmarks.scale.waiting import Arrivals, time_front_page, time_waiting
from benchmarks.scale.workloads import (
    BATCH_SIZE,
    TIMED_BATCHES,
    BackupWorkload,
    Cost,
    ReadingWorkload,
    Workload,
    WritingWorkload,
    in_own_process,
    rewrite_newest_story,
)
from benchmarks.scale.year import YearBenchmark
from benchmarks.search_speed import BACKENDS, p95
from tests.elasticsearch_server.session import server
from tests.support.backends import temporary_server_index

SIZES = (YEAR_STORIES // 10, YEAR_STORIES)
PARTS = ("questions", "readers", "workers", "read", "backup", "front", "wait", "write", "crawl", "watches", "backfill")
SNAPSHOT_TIMEOUT_S = 1800


class ScaleBenchmark:
    """Measures the indexes of one backend. addresses: from the smallest index to the largest."""

    def __init__(self, table: SizeTable, addresses: Sequence[str]) -> None:
        self.report = table.report
        self._backend = table.backend
        self._addresses = addresses

    def read(self) -> None:
        """Time searches and pages, after a turn of other requests that loads the code and warms up the server."""
        with ExitStack() as stack:
            readers = [stack.enter_context(in_own_process(ReadingWorkload, address)) for address in self._addresses]
            indexes = [stack.enter_context(closing(open_index(address))) for address in self._addresses]
            for reader in readers:
                for request in chain(*reader.requests(turn=1).values()):
                    reader.time_request(request)
            for kind, costs in _time_requests_in_turns(readers, indexes).items():
                elapsed = [[cost.elapsed_ms for cost in size_costs] for size_costs in costs]
                self.report(f"{kind}, median", "ms", [median(times) for times in elapsed])
                self.report(f"{kind}, p95", "ms", [p95(times) for times in elapsed])
                self.report(f"{kind}, CPU", "ms", [median(cost.cpu_ms for cost in size_costs) for size_costs in costs])
            self._report_memory("reading", readers)

    def front(self) -> None:
        """Time the front page of a web server after an ordinary write, and with an empty cache."""
        by_index = [time_front_page(address) for address in self._addresses]
        for kind in by_index[0]:
            self.report(f"front page, {kind}", "ms", [median(times[kind]) for times in by_index])

    def wait(self, arrivals: Arrivals) -> None:
        """Time the responses of a web server while stories arrive."""
        by_index = [time_waiting(address, arrivals) for address in self._addresses]
        for kind in by_index[0]:
            self.report(f"wait for {kind}, median", "ms", [median(times[kind]) for times in by_index])
            self.report(f"wait for {kind}, p95", "ms", [p95(times[kind]) for times in by_index])
        if self._backend == "elasticsearch":
            for group in (MUCH_COVERED, LITTLE_COVERED):
                ours, plain = f"{API}, {group}", f"{PLAIN_QUERY}, {group}"
                ratios = [median(times[ours]) / median(times[plain]) for times in by_index]
                self.report(f"API over {plain}", "ratio", ratios)
        print(
            f"  at least {arrivals.min_requests} requests of each kind, and a story every {arrivals.interval_s:.0f} s"
        )

    def write(self) -> None:
        """Time adding stories. The CPU time includes that of indexing in the background."""
        with ExitStack() as stack:
            writers = [stack.enter_context(in_own_process(WritingWorkload, address)) for address in self._addresses]
            turns = [[writer.add_batch() for writer in writers] for _ in range(TIMED_BATCHES)]
            elapsed = [mean(cost.elapsed_ms for cost in costs) / BATCH_SIZE for costs in zip(*turns, strict=True)]
            self.report("adding a story", "ms", elapsed)
            self.report("adding a story, CPU", "ms", [writer.finish() for writer in writers])
            self._report_memory("writing", writers)

    def backup(self) -> None:
        """Time `aggregator backup`, or a first snapshot on Elasticsearch."""
        if self._backend == "elasticsearch":
            self.report("backup", "s", [_take_snapshot(address) for address in self._addresses])
            return
        seconds, megabytes = [], []
        for address in self._addresses:
            with tempfile.TemporaryDirectory() as folder, in_own_process(BackupWorkload, address) as workload:
                seconds.append(workload.back_up(Path(folder)).elapsed_ms / 1000)
                megabytes.append(workload.peak_mb()[0])
        self.report("backup", "s", seconds)
        self.report("backup, memory", "MB", megabytes)

    def _report_memory(self, activity: str, workloads: Sequence[Workload]) -> None:
        own, mapped = zip(*(workload.peak_mb() for workload in workloads), strict=True)
        self.report(f"{activity}, memory", "MB", own)
        self.report(f"{activity}, mapped files", "MB", mapped)


def _time_requests_in_turns(
    readers: Sequence[ReadingWorkload], indexes: Sequence[Index]
) -> Mapping[str, list[list[Cost]]]:
    """Return the costs of each kind of request in each index."""
    requests = [reader.requests(turn=0) for reader in readers]
    costs: dict[str, list[list[Cost]]] = {kind: [[] for _ in readers] for kind in requests[0]}
    for kind, by_index in costs.items():
        for turn_requests in zip(*(reader_requests[kind] for reader_requests in requests), strict=True):
            for reader, index, request, index_costs in zip(readers, indexes, turn_requests, by_index, strict=True):
                rewrite_newest_story(index)
                index_costs.append(reader.time_request(request))
    return costs


def _take_snapshot(address: str) -> float:
    """Return the seconds that a snapshot into an empty repository takes."""
    url, _, name = address.rpartition("/")
    with Elasticsearch(url, request_timeout=SNAPSHOT_TIMEOUT_S) as client:
        client.snapshot.create_repository(name=name, body={"type": "fs", "settings": {"location": name}})
        try:
            response = client.snapshot.create(
                repository=name, snapshot="first", indices=f"{name}-*", wait_for_completion=True
            )
            client.snapshot.delete(repository=name, snapshot="first")
        finally:
            client.snapshot.delete_repository(name=name)
    return float(response["snapshot"]["duration_in_millis"]) / 1000


def measure(
    results: Results,
    backend: str,
    addresses: Mapping[int, str],
    parts: Sequence[str],
    arrivals: Arrivals,
    runs: int = 1,
) -> None:
    """Run the chosen parts on the indexes of one backend. Those that add stories come last."""
    table = SizeTable(results, backend)
    benchmark, year = ScaleBenchmark(table, list(addresses.values())), YearBenchmark(table, addresses)
    counts = []
    for address in addresses.values():
        with closing(open_index(address)) as index:
            update_common_words(index, time_of(next_number(index)))
            counts.append(index.counts())
    print(f"{backend + ', stories':56s}{''.join(f'{count.stories:12,}' for count in counts)}", flush=True)
    benchmark.report("disk", "MB", [count.size_bytes / 1e6 for count in counts])
    wait: Callable[[], None] = partial(benchmark.wait, arrivals)
    reading = year.questions, year.readers, year.workers, benchmark.read, benchmark.backup
    writing = benchmark.front, wait, benchmark.write, year.crawl, year.watches, year.backfill
    for part, run in zip(PARTS, (*reading, *writing), strict=True):
        if part in parts:
            for _ in range(runs):
                run()
            print(f"  the load after the part {part} is {os.getloadavg()[0]:.1f}", flush=True)
    if runs > 1:
        table.print_medians()
    print(f"  this machine counts to a million in {1000 * median_unit_s():.0f} ms")


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--sizes", type=int, nargs="+", default=SIZES)
    parser.add_argument("--backend", choices=BACKENDS, action="append")
    parser.add_argument("--part", choices=("fill", *PARTS), action="append")
    parser.add_argument("--keep", type=Path, metavar="DIR")
    parser.add_argument("--runs", type=int, default=1, help="of each part; the floors apply to their medians")
    parser.add_argument("--interval", type=float, default=Arrivals().interval_s, help="seconds between new stories")
    parser.add_argument("--seconds", type=float, default=Arrivals().duration_s, help="the duration of the part `wait`")
    parser.add_argument(
        "--requests", type=int, default=Arrivals().min_requests, help="of each kind in `wait`, at least"
    )
    parser.add_argument("--pause", type=float, default=Arrivals().mean_pause_s, help="mean seconds between requests")
    options = parser.parse_args()
    if min(options.interval, options.seconds, options.pause, options.runs) <= 0 or options.requests < 2:
        parser.error("--interval, --seconds, --pause and --runs must be above 0, and --requests at least 2")
    arrivals = Arrivals(options.interval, options.seconds, options.requests, options.pause)
    results = Results()
    with ExitStack() as stack:
        by_backend = {}
        for backend in options.backend or BACKENDS:
            if backend == "embedded":
                prefix = f"embedded:{options.keep or stack.enter_context(tempfile.TemporaryDirectory())}/"
            elif options.keep:
                prefix = f"{stack.enter_context(server(lasting=True))}/scale-"
            else:
                prefix = stack.enter_context(
                    temporary_server_index(stack.enter_context(server(lasting=True)), f"{uuid4().hex}-")
                )
            by_backend[backend] = {size: f"{prefix}{size}" for size in sorted(options.sizes)}
        fill_indexes({address: size for addresses in by_backend.values() for size, address in addresses.items()})
        for backend, addresses in by_backend.items():
            measure(results, backend, addresses, options.part or PARTS, arrivals, options.runs)
    if not set(options.part or PARTS) <= {"fill", "front", "workers"}:
        results.check_floors("scale")


if __name__ == "__main__":
    main()
