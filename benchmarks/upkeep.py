"""The rates of a takedown and of retagging: `python -m benchmarks.upkeep [--part NAME] [--runs 3]`.

Both read everything that is stored. This measures their CPU time on a small archive of real pages and a small embedded
index of real stories, after one run that is not counted, and calculates the time for a year. It has no floors.
"""

import argparse
import gzip
import json
import time
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from itertools import chain, islice
from pathlib import Path
from statistics import mean, median
from tempfile import TemporaryDirectory

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.retag_queue import UPGRADE, RetagTask, add_task
from aggregator.model import Page
from aggregator.operations.importing.importer import import_files
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.pipeline.archive.packing import locate_records, pack_files
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import walk_files
from aggregator.pipeline.takedowns.target import TakedownTarget
from benchmarks import labelled
from benchmarks.packing import FETCHES, load_gossip_pages
from benchmarks.results import format_spread
from benchmarks.scale.news import YEAR_STORIES
from tests.support.archive_runs import FETCHED, write_past_run

STORIES, SITES = 400, 10
STORY_URL = "https://site0.example/news/ida-umberquill-sings"
TAKEDOWNS = {"one page": {STORY_URL}, "two pages": {STORY_URL, f"{STORY_URL}/2"}}


def measure_takedowns(folder: Path, runs: int) -> None:
    """Time the search of an archive for the pages of a story, before and after packing."""
    pages = []
    for number, body in enumerate(chain(*load_gossip_pages())):
        site = f"site{number % SITES}"
        url = f"https://{site}.example/news/story-{number}"
        pages += [Page(url=url, body=body, site=site, fetched=FETCHED)] * FETCHES
    print(f"{len(pages)} pages of {mean(len(page.body) for page in pages) / 1000:.0f} kB, from {SITES} sites")
    path = write_past_run(folder, *pages)
    for state in ("not packed", "packed"):
        if state == "packed":
            pack_files({path: locate_records(path) or []})
            (path,) = walk_files(folder)
        for name, urls in TAKEDOWNS.items():
            target = TakedownTarget("", frozenset(), frozenset(), frozenset(urls), frozenset())
            times_ms = _time_runs(partial(remove_pages, path, target.covers_record), len(pages), runs)
            _print_rate(f"takedown of a story of {name}, {state}", times_ms, FETCHES * YEAR_STORIES)


def measure_retagging(folder: Path, runs: int) -> None:
    """Time the work of the job `retag` after an upgrade that changes no tag."""
    with gzip.open(labelled.locate("outlets", "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        rows = [json.loads(line) for line in islice(lines, STORIES)]
    file = labelled.write_jsonl(folder / "stories.jsonl", rows)
    config = Config.load()
    with closing(open_index(f"embedded:{folder / 'index'}")) as index:
        list(import_files(index, config, [file]))
        count = index.counts().stories
        print(f"{count} stories of {mean(len(row['text']) for row in rows):,.0f} characters")
        retag = partial(_retag_all, index, QueueRetagger(index, config))
        _print_rate("retagging", _time_runs(retag, count, runs), YEAR_STORIES)


def _retag_all(index: Index, retagger: QueueRetagger) -> None:
    add_task(index, UPGRADE, RetagTask())
    while retagger.run_batch(datetime.now(UTC)):
        pass
    if retagger.stats.failed or not retagger.stats.read:
        raise RuntimeError(f"not all stories were tagged again: {retagger.stats}")


def _time_runs(work: Callable[[], object], items: int, runs: int) -> list[float]:
    """Return the CPU time for an item in each run, in ms."""
    work()  # loads the code and the people
    times_ms = []
    for _ in range(runs):
        started_s = time.process_time()
        work()
        times_ms.append(1000 * (time.process_time() - started_s) / items)
    return times_ms


def _print_rate(label: str, times_ms: list[float], year_items: int) -> None:
    minutes = median(times_ms) * year_items / 60_000
    print(f"  {label}: {format_spread(times_ms)} ms each, so {minutes:.0f} minutes for {year_items:,}", flush=True)


def main() -> None:
    """Run the benchmark."""
    parts = {"takedown": measure_takedowns, "retag": measure_retagging}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--part", choices=parts, action="append", help="by default, both")
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    if options.runs < 1:
        parser.error("--runs must be at least 1")
    for part in options.part or parts:
        with TemporaryDirectory() as folder:
            parts[part](Path(folder), options.runs)


if __name__ == "__main__":
    main()
