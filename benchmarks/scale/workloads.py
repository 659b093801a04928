"""Searches, writes and backups on an index of invented stories. Each workload runs in a process of its own."""

import gc
import random
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import islice
from multiprocessing import get_context
from multiprocessing.managers import BaseManager
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

import psutil
from starlette.testclient import TestClient

from aggregator.cli.services.web_app import GC_THRESHOLD
from aggregator.config import Config
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Between
from aggregator.operations.backup import create_backup
from aggregator.search import Searcher, SearchRequest
from aggregator.search.names import lookup
from aggregator.utils.days import Clock
from aggregator.watch import Watch, add_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.store import remove_watch
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.server import create_server, listen
from benchmarks.corpus import SITES, Query, make_page_record, misspell, person_id, time_of
from benchmarks.resources import read_own_peak_bytes
from benchmarks.scale.news import LIVE_DAYS, YearCorpus, next_number
from benchmarks.scale.questions import Question

NAMES, OTHER_QUERIES, PAGES = 100, 240, 20  # timed requests of each kind
NAME_KINDS = ("name", "nickname", "misspelt name", "news")
REPORT_PEOPLE = 3
LONG_WORD_CHARS = 8  # a search corrects two mistakes in such a word, which is the slowest kind
BATCH_SIZE, TIMED_BATCHES = 10, 100
WATCHES, STORIES_PER_CHECK = 20, 20

Request = Query | str  # a search, or the path of a page


@dataclass(frozen=True, slots=True)
class Cost:
    """cpu_ms: of all threads of the process, without a server's."""

    elapsed_ms: float
    cpu_ms: float


class Workload:
    """Holds an open index, and tracks the memory of its process."""

    def __init__(self, address: str) -> None:
        self._index = open_index(address)
        self._next_number = next_number(self._index)
        self._peak_mb = 0.0, 0.0

    def peak_mb(self) -> tuple[float, float]:
        """Return the peak memory of the process itself, and of its mapped files, which the system can reclaim."""
        return self._peak_mb

    def peak_resident_bytes(self) -> int:
        """Return the most memory that the process has ever had, including mapped files."""
        return read_own_peak_bytes()

    def close(self) -> None:
        """Close the index."""
        self._index.close()

    def _start(self) -> None:
        self._started_s = time.perf_counter(), time.process_time()

    def _stop(self) -> Cost:
        elapsed_s, cpu_s = time.perf_counter() - self._started_s[0], time.process_time() - self._started_s[1]
        memory = psutil.Process().memory_info()
        own_mb, mapped_mb = (memory.rss - memory.shared) / 1e6, memory.shared / 1e6
        self._peak_mb = max(self._peak_mb[0], own_mb), max(self._peak_mb[1], mapped_mb)
        return Cost(1000 * elapsed_s, 1000 * cpu_s)


class ReadingWorkload(Workload):
    """Searches and pages, as the web app answers them at the time of the last story."""

    def __init__(self, address: str) -> None:
        super().__init__(address)
        self._corpus = YearCorpus()
        self._clock = Clock(ZoneInfo("UTC"), time_of(self._next_number))
        gazetteer = self._corpus.gazetteer()
        config = Config.load().model_copy(update={"web_rate": 1e9})
        site_names = {f"site{number}": f"Outlet {number}" for number in range(SITES)}
        self._context = AppContext(config, self._index, gazetteer, lambda: self._clock, site_names=site_names)
        self._context.prepare()
        self.app = create_app(self._context)
        self._client = TestClient(self.app)
        names = lookup.build_lookup(lambda: gazetteer, self._clock.period, self._index)
        self._searcher = Searcher(self._index, lambda: gazetteer, names, self._clock.now)
        gc.freeze()  # as `aggregator serve` does
        gc.set_threshold(GC_THRESHOLD)
        self._serving = ExitStack()

    def serve(self, now: datetime) -> int:
        """Set the clock, and serve like `aggregator serve` until the workload is closed. Returns the port."""
        self._clock = Clock(self._clock.zone, now)
        listener = self._serving.enter_context(listen("127.0.0.1", 0))
        self._serving.enter_context(self.app.state.preparer.running())
        server = create_server(self.app)
        self._serving.enter_context(ThreadPoolExecutor(1)).submit(server.run, [listener])
        self._serving.callback(setattr, server, "should_exit", True)
        return int(listener.getsockname()[1])

    def close(self) -> None:
        """Stop serving, and close the index."""
        self._serving.close()
        super().close()

    def requests(self, turn: int) -> dict[str, Sequence[Request]]:
        """Return the requests of each kind. Only days are repeated. Turn 0 has the most covered people."""
        names = self._corpus.names[turn * NAMES :][:NAMES]
        people = [person_id(name) for name in self._corpus.names[turn * NAMES :]]
        queries = dict.fromkeys(self._corpus.queries(2 * OTHER_QUERIES, turn))
        long_words, rng = [word for word in self._corpus.words if len(word) >= LONG_WORD_CHARS], random.Random(turn)
        days = [self._clock.now.date() - timedelta(days=1 + back % LIVE_DAYS) for back in range(2 * PAGES)]
        month_ago = self._clock.now - timedelta(days=30)
        threads = self._index.top_values(Between(month_ago, None), "thread", (turn + 1) * PAGES)[-PAGES:]
        groups = [people[start : start + REPORT_PEOPLE] for start in range(0, REPORT_PEOPLE * PAGES, REPORT_PEOPLE)]
        return {
            "name search": [Query("name", name) for name in names],
            "word search": [query for query in queries if query.kind not in NAME_KINDS][:OTHER_QUERIES],
            "correct word": [Query("words", word) for word in long_words[(turn + 2) * PAGES :][:PAGES]],
            "misspelt word": [Query("words", misspell(word, rng)) for word in long_words[turn * PAGES :][:PAGES]],
            "front page": [f"/?day={day}" for day in days[:PAGES]],
            "celebrity page": [f"/celebrities/{person}" for person in people[:PAGES]],
            "thread": [f"/threads/{thread.value}" for thread in threads],
            "digest": [f"/digests/{day}" for day in days[PAGES:]],
            "report": [
                f"/report?{urlencode({'celebrity': group, 'since': month_ago.date()}, doseq=True)}" for group in groups
            ],
        }

    def clear_cache(self) -> None:
        """Drop the web app's cached results."""
        self._context.cache.clear()

    def time_request(self, request: Request) -> Cost:
        """Answer a request with no cached result. Stories that earlier requests have decoded stay in memory."""
        self.clear_cache()
        self._start()
        if isinstance(request, str):
            self._client.get(request).raise_for_status()
        else:
            search = Search(sort="newest" if request.is_news else "relevance")
            self._searcher.find(SearchRequest(request.text, search))
        return self._stop()

    def time_question(self, question: Question) -> Cost:
        """Like `time_request`, but raises RuntimeError if the answer lacks its news."""
        self.clear_cache()
        self._start()
        answer = self._client.get(question.path).raise_for_status()
        cost = self._stop()
        question.check(answer.text)
        return cost


class WatchingWorkload(Workload):
    """Checks a watch for each of the most covered people. Their messages go to a folder."""

    def __init__(self, address: str) -> None:
        super().__init__(address)
        self._corpus = YearCorpus()
        self._cleanup = ExitStack()
        self._folder = Path(self._cleanup.enter_context(TemporaryDirectory()))
        people_file = self._corpus.write_people(self._folder)
        self._config = Config.load().model_copy(update={"people_file": people_file})
        for person in map(person_id, self._corpus.names[:WATCHES]):
            watch = Watch(person, f"celebrity:{person}", (f"file:{self._folder}",), time_of(self._next_number))
            add_watch(self._index, watch)
            self._cleanup.callback(remove_watch, self._index, person)

    def check(self) -> Cost:
        """Add stories, and time the check that follows. Raises RuntimeError if a watch fails."""
        self._index.put(list(self._corpus.stories(STORIES_PER_CHECK, self._next_number)))
        self._index.refresh()
        self._next_number += STORIES_PER_CHECK
        self._start()
        result = check_watches(self._index, self._config, time_of(self._next_number))
        if result.faults or not any(self._folder.glob("*.jsonl")):
            raise RuntimeError(f"the watches have failed, or have never sent a message: {result}")
        return self._stop()

    def close(self) -> None:
        """Remove the watches, and close the index."""
        self._cleanup.close()
        super().close()


class WritingWorkload(Workload):
    """Stores, deduplicates, groups and indexes further stories, as a crawl does."""

    def __init__(self, address: str) -> None:
        super().__init__(address)
        self._stories = YearCorpus().stories((TIMED_BATCHES + 1) * BATCH_SIZE, self._next_number)
        self._generating_s = 0.0
        self.add_batch()  # loads the stories of the last weeks for comparison
        self._index.refresh()
        self._first_cpu_s = time.process_time() - self._generating_s

    def add_batch(self) -> Cost:
        """Add BATCH_SIZE stories. A background thread makes them searchable later."""
        started_s = time.thread_time()
        batch = list(islice(self._stories, BATCH_SIZE))
        self._generating_s += time.thread_time() - started_s
        self._start()
        self._index.get_pages([story.url for story in batch])
        self._index.put(batch)
        self._index.put_pages([make_page_record(story) for story in batch])
        self._index.cluster_pending()
        return self._stop()

    def finish(self) -> float:
        """Make the timed stories searchable, and return the CPU time of all threads for each, in ms."""
        self._index.refresh()
        return 1000 * (time.process_time() - self._first_cpu_s - self._generating_s) / (TIMED_BATCHES * BATCH_SIZE)


class BackupWorkload(Workload):
    """Creates a backup, as `aggregator backup` does."""

    def back_up(self, folder: Path) -> Cost:
        """Add a backup to a folder."""
        locations = {"archive_dir": folder / "archive", "digest_dir": folder / "digests"}
        self._start()
        create_backup(self._index, Config.load().model_copy(update=locations), folder, time_of(self._next_number))
        return self._stop()


def rewrite_newest_story(index: Index) -> None:
    """Give readers a new state of the index, without changing its stories."""
    index.load([hit.story for hit in index.search(Search(sort="newest", limit=1)).hits])
    index.refresh()


class _Processes(BaseManager):
    """Runs an object in another process."""


for _workload in (ReadingWorkload, WatchingWorkload, WritingWorkload, BackupWorkload):
    _Processes.register(_workload.__name__, _workload)


@contextmanager
def in_own_process[W: Workload](kind: type[W], address: str) -> Iterator[W]:
    """Yield a proxy for a workload in a new process."""
    with _Processes(ctx=get_context("spawn")) as process:
        workload: W = getattr(process, kind.__name__)(address)
        try:
            yield workload
        finally:
            workload.close()
