"""Times what a reader waits for while stories arrive, with a web server in a process of its own."""

import random
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from datetime import timedelta
from itertools import cycle
from math import ceil
from urllib.parse import quote_plus

from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Between
from aggregator.model import Story
from benchmarks.corpus import FILL_TIMEOUT_S, STORIES_PER_DAY, Corpus, time_of
from benchmarks.scale.client import fetch_page
from benchmarks.scale.news import YearCorpus, next_number
from benchmarks.scale.people import choose_people, time_people, time_plain_queries
from benchmarks.scale.workloads import ReadingWorkload, in_own_process

PREPARED_KINDS = ("front page", "digest")
UNPREPARED_READS = 20  # of each of these
EVENTS, QUERIES = 40, 2000  # among which readers choose

Paths = Mapping[str, Iterator[str]]  # by kind


@dataclass(frozen=True, slots=True)
class Arrivals:
    """How many seconds pass between two stories, and for how long they arrive.

    min_requests: of each kind. mean_pause_s: between a response and the next request.
    """

    interval_s: float = 86_400 / STORIES_PER_DAY
    duration_s: float = 600.0
    min_requests: int = 200
    mean_pause_s: float = 0.5


def time_waiting(address: str, arrivals: Arrivals) -> dict[str, list[float]]:
    """Return the milliseconds of each request, by kind. The index keeps the stories that have arrived."""
    corpus = YearCorpus()
    with (
        closing(open_index(address, timeout_s=FILL_TIMEOUT_S)) as index,
        in_own_process(ReadingWorkload, address) as server,
    ):
        size = next_number(index)
        count = 1 + UNPREPARED_READS + ceil(arrivals.duration_s / arrivals.interval_s)
        first, *stories = corpus.stories(count, size)
        _add_story(index, first)  # builds the window file
        port = server.serve(time_of(size + count))

        # These come first: once the front page has been read, every write makes the server prepare it again.
        groups = choose_people(index, corpus)
        people = time_people(index, port, server.clear_cache, groups, arrivals.min_requests)
        if not address.startswith("embedded:"):
            people |= time_plain_queries(address, groups, arrivals.min_requests)

        paths = _choose_paths(index, corpus, size + count)
        for kind_paths in paths.values():  # loads the code and the templates
            _time_request(port, next(kind_paths))
        unprepared = _read_after_each_story(index, port, paths, stories[:UNPREPARED_READS])
        return people | _read_at_random_times(index, port, paths, stories[UNPREPARED_READS:], arrivals) | unprepared


def time_front_page(address: str) -> dict[str, list[float]]:
    """Return the milliseconds of the front page right after a new story, and with no cached result."""
    with (
        closing(open_index(address, timeout_s=FILL_TIMEOUT_S)) as index,
        in_own_process(ReadingWorkload, address) as server,
    ):
        size = next_number(index)
        stories = list(YearCorpus().stories(UNPREPARED_READS, size))
        port = server.serve(time_of(size + len(stories)))
        _time_request(port, "/")  # loads the code and the templates
        times = defaultdict(list)
        for story in stories:
            _add_story(index, story)
            times["after a write"].append(_time_request(port, "/"))
            server.clear_cache()
            times["empty cache"].append(_time_request(port, "/"))
        return times


def _choose_paths(index: Index, corpus: Corpus, size: int) -> Paths:
    yesterday = time_of(size) - timedelta(days=1)
    events = index.top_clusters(Between(yesterday, None), EVENTS)
    queries = dict.fromkeys(quote_plus(query.text) for query in corpus.queries(QUERIES))
    shuffled = cycle(random.Random(1).sample(list(queries), len(queries)))
    return {
        "front page": cycle(["/"]),
        "digest": cycle([f"/digests/{yesterday.date()}"]),
        "event": cycle(f"/clusters/{event.cluster}" for event in events),
        "search page": (f"/search?q={query}" for query in shuffled),
        "API search": (f"/api/v1/search?q={query}" for query in shuffled),
    }


def _read_after_each_story(index: Index, port: int, paths: Paths, stories: Sequence[Story]) -> dict[str, list[float]]:
    """Time the worst case: a reader who comes before the server has prepared the page."""
    times = defaultdict(list)
    for story in stories:
        _add_story(index, story)
        for kind in PREPARED_KINDS:
            times[f"unprepared {kind}"].append(_time_request(port, next(paths[kind])))
    return times


def _read_at_random_times(
    index: Index, port: int, paths: Paths, stories: Sequence[Story], arrivals: Arrivals
) -> dict[str, list[float]]:
    """Request each kind of page in turn, until another thread has added all the stories and there are enough times."""

    def add_stories() -> None:
        for story in stories:
            time.sleep(arrivals.interval_s / 2)
            _add_story(index, story)
            time.sleep(arrivals.interval_s / 2)

    rng = random.Random(1)
    times: dict[str, list[float]] = {kind: [] for kind in paths}
    with ThreadPoolExecutor(1) as pool:
        writer = pool.submit(add_stories)
        while not writer.done() or len(times["digest"]) < arrivals.min_requests:
            for kind, kind_paths in paths.items():
                time.sleep(rng.expovariate(1 / arrivals.mean_pause_s))
                times[kind].append(_time_request(port, next(kind_paths)))
        writer.result()
    return times


def _add_story(index: Index, story: Story) -> None:
    index.put([story])
    index.refresh()


def _time_request(port: int, path: str) -> float:
    elapsed_ms, _ = fetch_page(port, path)
    return elapsed_ms
