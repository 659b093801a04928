"""The parts of the benchmark that use a year of news as readers, the scheduler and an operator do."""

import time
from collections import defaultdict
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from datetime import timedelta
from functools import partial
from statistics import median
from tempfile import TemporaryDirectory
from uuid import uuid4

from elasticsearch import Elasticsearch

from aggregator.index import open_index
from benchmarks.corpus import FILL_TIMEOUT_S, time_of
from benchmarks.scale.client import fetch_page
from benchmarks.scale.commands import BACKFILL_PAGES, FurtherSite
from benchmarks.scale.news import YearCorpus, next_number
from benchmarks.scale.people import require_headline
from benchmarks.scale.questions import ORDINARY_PAGE, YEAR_KINDS, list_questions, search_path, time_plain_query
from benchmarks.scale.report import SizeTable
from benchmarks.scale.workers import serve_with_workers
from benchmarks.scale.workloads import ReadingWorkload, WatchingWorkload, in_own_process, rewrite_newest_story
from benchmarks.search_speed import p95
from tests.support.backends import temporary_server_index

TURNS = 7  # of each measurement, after one that is not counted
READERS = (1, 8, 32)
SEARCHES = 64  # that each number of readers shares
WORKERS, WORKERS_READERS = (1, 2), 8
MIB = 1 << 20


class YearBenchmark:
    """Measures the indexes of one backend. addresses: by their size, from the smallest to the largest."""

    def __init__(self, table: SizeTable, addresses: Mapping[int, str]) -> None:
        self._report = table.report
        self._addresses = addresses
        self._largest = addresses[max(addresses)]
        self._server_url = self._largest.rpartition("/")[0] if table.backend == "elasticsearch" else ""
        self._news = YearCorpus()

    def questions(self) -> None:
        """Time each kind of question, with one of the most covered people in each turn, and check the answers."""
        times: dict[str, dict[int, list[float]]] = defaultdict(lambda: defaultdict(list))
        with ExitStack() as stack:
            readers = [
                stack.enter_context(in_own_process(ReadingWorkload, address)) for address in self._addresses.values()
            ]
            for rank in range(TURNS, -1, -1):
                for size, reader in zip(self._addresses, readers, strict=True):
                    for kind, elapsed_ms in self._ask(reader, size, rank).items():
                        times[kind][size].append(elapsed_ms)
            self._report("questions, memory", "MB", [reader.peak_mb()[0] for reader in readers])
        medians = {kind: [median(turns[1:]) for turns in by_size.values()] for kind, by_size in times.items()}
        for kind, values in medians.items():
            self._report(kind, "ms", values)
        for kind in YEAR_KINDS:
            self._report(f"{kind} to page", "ratio", [medians[kind][-1] / medians[ORDINARY_PAGE][-1]])

    def readers(self) -> None:
        """Let several readers at once search the largest index for different names, through a real server."""
        with closing(open_index(self._largest)) as index, in_own_process(ReadingWorkload, self._largest) as server:
            search = partial(_search_name, server.serve(time_of(next_number(index))))
            search(self._news.names[SEARCHES])
            for count in READERS:
                rewrite_newest_story(index)
                server.clear_cache()
                started_s = time.perf_counter()
                with ThreadPoolExecutor(count) as pool:
                    times = list(pool.map(search, self._news.names[:SEARCHES]))
                self._report(f"{count} readers, searches", "a second", [SEARCHES / (time.perf_counter() - started_s)])
                self._report(f"{count} readers, median", "ms", [median(times)])
                self._report(f"{count} readers, p95", "ms", [p95(times)])
            self._report("server, peak memory", "MiB", [server.peak_resident_bytes() / MIB])

    def workers(self) -> None:
        """Let eight readers search the largest index through a new server with each number of workers."""
        timed_names, warm_up_names = self._news.names[:SEARCHES], self._news.names[SEARCHES:][: SEARCHES // 2]
        for count in WORKERS:
            with serve_with_workers(self._largest, count) as port, ThreadPoolExecutor(WORKERS_READERS) as pool:
                search = partial(_search_name, port)
                list(pool.map(search, warm_up_names))
                started_s = time.perf_counter()
                list(pool.map(search, timed_names))
                self._report(f"{count} workers, searches", "a second", [SEARCHES / (time.perf_counter() - started_s)])

    def crawl(self) -> None:
        """Time a scheduled crawl of one story. The first one loads the program, and may build the window file."""
        with ExitStack() as stack:
            sites = [FurtherSite(address, stack) for address in self._addresses.values()]
            crawls = [stack.enter_context(closing(site.time_crawls(1 + TURNS))) for site in sites]
            first, *turns = zip(*crawls, strict=True)
        self._report("first crawl", "s", first)
        self._report("crawl of one story", "s", [median(times) for times in zip(*turns, strict=True)])

    def watches(self) -> None:
        """Time a check of the watches, each time after new stories."""
        with ExitStack() as stack:
            checkers = [
                stack.enter_context(in_own_process(WatchingWorkload, address)) for address in self._addresses.values()
            ]
            _, *turns = [[checker.check().elapsed_ms for checker in checkers] for _ in range(1 + TURNS)]
        self._report("check of watches", "ms", [median(times) for times in zip(*turns, strict=True)])

    def backfill(self) -> None:
        """Time a further site's backfill into an empty index and into the largest, and then its takedown.

        A second backfill of the same days finds their weeks in the window file, so it lacks the cost that comes once.
        """
        with ExitStack() as stack:
            empty = FurtherSite(self._create_empty_index(stack), stack).backfill()
            list(FurtherSite(self._largest, stack).time_crawls(1))  # a takedown has deleted the last run's window file
            site = FurtherSite(self._largest, stack)
            full = site.backfill()
            second = site.backfill()
            page_ms = [1000 * usage.wall_s / BACKFILL_PAGES for usage in (empty, full)]
            self._report("backfilled page, empty and full", "ms", page_ms)
            self._report("backfill, cost that comes once", "s", [full.wall_s - second.wall_s])
            self._report("backfill, cost of each page", "ms", [1000 * second.wall_s / BACKFILL_PAGES])
            self._report("backfill, peak memory", "MiB", [full.peak_bytes / MIB])
            self._report("health", "s", [site.run("health", expected="are healthy|cause +opened").wall_s])
            self._report("forget URL", "s", [site.forget_story().wall_s])
            self._report("forget SITE", "s", [site.forget_others().wall_s])

    def _ask(self, reader: ReadingWorkload, size: int, rank: int) -> dict[str, float]:
        """Return the milliseconds of one question of each kind, and of its plain query."""
        address, times = self._addresses[size], {}
        with closing(open_index(address)) as index:
            yesterday = time_of(next_number(index)).date() - timedelta(days=1)
            questions = list_questions(self._news, rank, size, yesterday)
            for kind, question in questions.items():
                rewrite_newest_story(index)
                times[kind] = reader.time_question(question).elapsed_ms
        if self._server_url:
            with Elasticsearch(self._server_url, request_timeout=FILL_TIMEOUT_S) as client:
                client.info()  # opens the connection
                for kind, question in questions.items():
                    if query := question.plain_query:
                        times[f"{kind}, plain query"] = time_plain_query(client, address.rpartition("/")[2], query)
        return times

    def _create_empty_index(self, stack: ExitStack) -> str:
        if self._server_url:
            return stack.enter_context(temporary_server_index(self._server_url, uuid4().hex))
        return f"embedded:{stack.enter_context(TemporaryDirectory())}"


def _search_name(port: int, name: str) -> float:
    path = search_path(name)
    elapsed_ms, text = fetch_page(port, path)
    require_headline(text, name, path)
    return elapsed_ms
