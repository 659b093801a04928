"""Cost per story as the index grows: `python -m benchmarks.growth [--sizes 2000 200000] [--backend NAME]`.

An index of each size is filled with invented stories that are already clustered: 3,000 per day, four per event, one in
six a duplicate, with some people in very many stories. Then one process per index stores and clusters 400 more, in
batches of ten. The processes take turns, so that a busy machine slows them equally. Finally come 900 stories about one
event, which share two thirds of their sentences. The last 400 of them are timed.

Prints the median and 95th percentile of a write's CPU time per story, the mean CPU time of the whole process (which
includes background indexing), and the memory used for deduplication. The largest index has 50,000 stories within the
deduplication window. Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import random
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import chain, islice
from multiprocessing import get_context
from pathlib import Path
from statistics import median, quantiles
from typing import Any

import psutil

from aggregator.clusters.duplicates import text_keys
from aggregator.index import open_index
from aggregator.model import Profile, Story
from benchmarks.corpus import mark_as_threaded
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch
from tests.elasticsearch_server.session import server
from tests.support.backends import temporary_server_index

SIZES = (2_000, 200_000)
FILL_BATCH_SIZE = 1_000
LATEST = 2_000  # the timed process regenerates this many of the last stories, to continue their events
BATCH_SIZE = 10
TIMED_BATCHES = 40
STORIES_PER_DAY = 3_000
PEOPLE, WORDS = 2_000, 60_000
STORIES_PER_EVENT = 4
DUPLICATE_SHARE = 1 / 6
EVENT_TERMS, OTHER_TERMS = 20, 12  # per story; gives a similarity of about .4 within an event, as in real news
UNTIMED_EVENT_STORIES = 500
SENTENCES, SHARED_SENTENCES, UNIQUE_SENTENCES = (
    40,
    12,
    6,
)  # sentences about the event; how many of these, and of its own, a story has
START = datetime(2026, 1, 1, tzinfo=UTC)


def generate_stories(seed: int, number: int = 0) -> Iterator[Story]:
    """Yield endless clustered stories in date order, starting with story *number*. Their events overlap."""
    rng = random.Random(seed)
    open_events: list[tuple[list[str], list[Story]]] = []
    while True:
        if len(open_events) < STORIES_PER_DAY // STORIES_PER_EVENT:
            open_events.append((_make_event_terms(rng), []))
        event, event_stories = rng.choice(open_events)
        published = START + timedelta(days=number / STORIES_PER_DAY)
        other_terms = [f"word{rng.randrange(WORDS)}" for _ in range(OTHER_TERMS)]
        terms = [*event[:2], *rng.sample(event[2:], EVENT_TERMS), *other_terms]
        story = _make_story(f"s{number}", _make_body(event, rng), terms, published, rng)
        if event_stories and rng.random() < DUPLICATE_SHARE * STORIES_PER_EVENT / (STORIES_PER_EVENT - 1):
            original = rng.choice(event_stories)
            original_id = original.duplicate_of or original.id
            story = replace(
                story, body=original.body, keys=original.keys, profile=original.profile, duplicate_of=original_id
            )
        event_stories.append(replace(story, cluster=event_stories[0].id if event_stories else story.id))
        yield event_stories[-1]
        number += 1
        if len(event_stories) == STORIES_PER_EVENT:
            open_events = [pair for pair in open_events if pair[1] is not event_stories]


def _make_event_terms(rng: random.Random) -> list[str]:
    """Return the terms of an event: two people (low numbers are the most frequent) and thirty words."""
    people = [f"person{int(PEOPLE ** rng.random())}" for _ in range(2)]
    return people + [f"word{rng.randrange(WORDS)}" for _ in range(30)]


def _make_body(event: list[str], rng: random.Random) -> str:
    return " ".join(rng.choice(event[2:]) if rng.random() < 0.5 else f"w{rng.randrange(500)}" for _ in range(250))


def _make_story(key: str, body: str, event: list[str], published: datetime, rng: random.Random) -> Story:
    terms = [*event, *(f"w{rng.randrange(500)}" for _ in range(40))]
    names = tuple(event[:6])
    profile = Profile(dict.fromkeys(terms, 0.12), names, (), (*event[:2], *rng.sample(event[2:], 14)))
    url = f"https://site{rng.randrange(100)}.example/{key}"
    return Story(
        key,
        url,
        url,
        url[8:16],
        published,
        published,
        "A title",
        published=published,
        body=body,
        keys=text_keys(body),
        profile=profile,
        text_hash=key,
    )


def generate_single_event_stories(published: datetime, seed: int = 2) -> Iterator[Story]:
    """Yield endless stories about one event, a minute apart, which share most of their sentences."""
    rng = random.Random(seed)
    event = _make_event_terms(rng)
    shared = [_make_sentence(event, rng) for _ in range(SENTENCES)]
    number = 0
    while True:
        sentences = [
            *rng.sample(shared, SHARED_SENTENCES),
            *(_make_sentence(event, rng) for _ in range(UNIQUE_SENTENCES)),
        ]
        yield _make_story(f"c{number}", ". ".join(sentences), event, published + timedelta(minutes=number), rng)
        number += 1


def _make_sentence(event: list[str], rng: random.Random) -> str:
    return " ".join(rng.choice((*event, f"w{rng.randrange(500)}")) for _ in range(15))


def fill(address: str, size: int) -> None:
    """Store *size* stories that are already clustered."""
    latest = max(0, size - LATEST)
    stream = islice(chain(islice(generate_stories(1), latest), generate_stories(2, latest)), size)
    with closing(open_index(address)) as index:
        mark_as_threaded(index)
        while batch := [*islice(stream, FILL_BATCH_SIZE)]:
            index.load(batch)
        index.refresh()


class Writer:
    """Stores and clusters more stories in a filled index, and measures the cost."""

    def __init__(self, address: str, size: int) -> None:
        latest = max(0, size - LATEST)
        stream = islice(generate_stories(2, latest), size - latest, None)
        self._index = open_index(address)
        first, before_mb = [*islice(stream, BATCH_SIZE)], _rss_mb()
        self._write(first)
        self.dedupe_mb = _rss_mb() - before_mb  # the first write loaded the deduplication window
        self._begin(stream)

    def begin_single_event(self, number: int) -> None:
        """Switch to stories about one event, and store the untimed ones. number: stories in the index so far."""
        stream = generate_single_event_stories(START + timedelta(days=number / STORIES_PER_DAY))
        self._write([*islice(stream, UNTIMED_EVENT_STORIES)])
        self._begin(stream)

    def time_batch_ms(self) -> float:
        """Write the next batch and return the CPU time per story."""
        self._watch.sample_unit()
        batch, started_s = self._batches.pop(), time.thread_time()
        self._write(batch)
        return 1000 * (time.thread_time() - started_s) / BATCH_SIZE

    def totals(self) -> tuple[float, int]:
        """Return the CPU time of the whole process per story in ms, and the memory for deduplication in MB."""
        self._watch.stop()
        return 1000 * self._watch.cpu_s / TIMED_BATCHES / BATCH_SIZE, self.dedupe_mb

    def median_unit_ms(self) -> float:
        """Return the median of the units that were measured between the batches."""
        return 1000 * self._watch.unit_s

    def _begin(self, stream: Iterator[Story]) -> None:
        self._batches = [[*islice(stream, BATCH_SIZE)] for _ in range(TIMED_BATCHES)][::-1]
        self._index.refresh()
        self._watch: Stopwatch = Stopwatch()
        self._watch.start()

    def _write(self, batch: Sequence[Story]) -> None:
        self._index.put(batch)
        self._index.cluster_pending()


_writers: list[Writer] = []  # holds this process's writer


def _rss_mb() -> int:
    return int(psutil.Process().memory_info().rss) >> 20


def _open_writer(address: str, size: int) -> None:
    _writers.append(Writer(address, size))


def _call_writer(name: str, *values: int) -> Any:
    """Call a method of this process's writer."""
    return getattr(_writers[0], name)(*values)


def measure_growth(results: Results, name: str, addresses: Mapping[int, str]) -> None:
    """Fill indexes of these sizes, and time them in turns. Then time the stories about one event in the largest."""
    for size, address in addresses.items():
        fill(address, size)
    with ExitStack() as stack:
        writers = [
            stack.enter_context(ProcessPoolExecutor(1, get_context("spawn"), _open_writer, (address, size)))
            for size, address in addresses.items()
        ]
        turns = [
            [writer.submit(_call_writer, "time_batch_ms").result() for writer in writers] for _ in range(TIMED_BATCHES)
        ]
        medians = [
            _report_costs(results, name, f"{size:,} stories", [turn[position] for turn in turns], writers[position])
            for position, size in enumerate(addresses)
        ]
        growth = medians[-1] / medians[0]
        results.record(f"{name}: {growth:.2f} x from the smallest to the largest", **{f"{name}_growth": growth})
        writers[-1].submit(
            _call_writer, "begin_single_event", max(addresses) + (TIMED_BATCHES + 1) * BATCH_SIZE
        ).result()
        costs = [writers[-1].submit(_call_writer, "time_batch_ms").result() for _ in range(TIMED_BATCHES)]
        _report_costs(results, name, "one event in shared sentences", costs, writers[-1])


def _report_costs(
    results: Results, name: str, label: str, costs: Sequence[float], writer: ProcessPoolExecutor
) -> float:
    """Print the figures of a run and return the median. *results* keeps the maximum over all runs."""
    (process_ms, dedupe_mb), p95_ms = writer.submit(_call_writer, "totals").result(), quantiles(costs, n=20)[-1]
    unit_ms = writer.submit(_call_writer, "median_unit_ms").result()
    figures = {"units": median(costs) / unit_ms, "p95_units": p95_ms / unit_ms, "desk_mb": dedupe_mb}
    results.record(
        f"{name}, {label}: {median(costs):.2f} ms per story, p95 {p95_ms:.2f}; a unit is {unit_ms:.1f} ms; "
        f"whole process {process_ms:.2f} ms; deduplication {dedupe_mb} MB",
        **{f"{name}_{key}": max(value, results.figures.get(f"{name}_{key}", 0)) for key, value in figures.items()},
    )
    return median(costs)


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--sizes", type=int, nargs="+", default=list(SIZES))
    parser.add_argument("--backend", choices=("embedded", "elasticsearch"), action="append")
    options = parser.parse_args()
    results, backends, sizes = Results(), options.backend or ["embedded", "elasticsearch"], sorted(options.sizes)
    if "embedded" in backends:
        with tempfile.TemporaryDirectory() as folder:
            measure_growth(results, "embedded", {size: f"embedded:{Path(folder) / str(size)}" for size in sizes})
    if "elasticsearch" in backends:
        with server(lasting=True) as elastic, temporary_server_index(elastic, f"growth-{os.getpid()}") as address:
            measure_growth(results, "elasticsearch", {size: f"{address}-{size}" for size in sizes})
    results.check_floors("growth")


if __name__ == "__main__":
    main()
