"""Cost of `forget` with 20 addresses, compared with one: `python -m benchmarks.takedowns [--sizes N...] [--packed]`.

Fills a project with invented stories of ten sites, each with a record in the page log and a page of 40 kB in the
archive, 200 to a day. Every 20th story of a site has moved. The addresses are all on one site, whose pages must then be
searched for each, and are spread over the days, so that many files are rewritten. Both commands run at the same time on
copies of the project, so that a busy machine slows them alike. Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import shutil
import sys
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing, redirect_stderr, suppress
from dataclasses import replace
from datetime import timedelta
from io import StringIO
from itertools import batched
from pathlib import Path

from aggregator import cli
from aggregator.index import open_index
from aggregator.index.query.visibility import ALL_STORED
from aggregator.model import Fetch, Page, PageRecord, Story
from aggregator.pipeline.archive.compaction import compact
from aggregator.utils.urls import story_id
from benchmarks import export_changes
from benchmarks.corpus import mark_as_threaded
from benchmarks.results import Results
from tests.support.archive_runs import write_past_run

SIZES = (2_000, 20_000)
ADDRESSES = 20
SITES = 10
STORIES_PER_DAY = 200
MOVED_EVERY = 20
MENU = "".join(f'<li><a href="/section/{number}/">Section number {number}</a></li>' for number in range(700))


def make_story(number: int) -> Story:
    """Return a story that is already grouped."""
    story = export_changes.make_story(number)
    site = f"site{number % SITES}"
    url = f"https://{site}.example/news/{'-'.join(story.title.split()[:5])}-{number}"
    has_moved = number // SITES % MOVED_EVERY == 1
    id = story_id(f"{url}-old" if has_moved else url)
    at = export_changes.START + timedelta(days=number / STORIES_PER_DAY)
    story = replace(story, id=id, cluster=id, site=site, url=url, canonical_url=url)
    story = replace(story, published=at, fetched=at, first_seen=at, published_precision="minute")
    return replace(story, fetches=(Fetch(at, story.text_hash),))


def make_page(story: Story) -> Page:
    """Return the archived page of a story."""
    head = f'<title>{story.title}</title><link rel="canonical" href="{story.url}">'
    html = f"<html><head>{head}</head><body><ul>{MENU}</ul><p>{story.body}</p></body></html>"
    return Page(story.url, html.encode(), story.site, story.fetched)


def fill_project(folder: Path, size: int, *, is_packed: bool) -> None:
    """Create the index and the archive."""
    with closing(open_index(f"embedded:{folder / 'index'}")) as index:
        mark_as_threaded(index)
        for stories in batched(map(make_story, range(size)), STORIES_PER_DAY):
            index.load(stories)
            index.put_pages([PageRecord(each.url, each.site, each.fetched, story=each.id) for each in stories])
            write_past_run(folder / "archive", *map(make_page, stories))
        index.refresh()
        index.ids_at([], ALL_STORED)  # the first call creates an SQL index, which a project in use has already
    if is_packed:
        compact(folder / "archive", make_story(size).fetched + timedelta(days=7), pack=True)


def run_forget(folder: Path, urls: list[str]) -> float:
    """Run the command in this process, which must be a new one. Returns its CPU time in seconds, with its start."""
    os.environ["AGGREGATOR_INDEX"] = f"embedded:{folder / 'index'}"
    os.environ["AGGREGATOR_ARCHIVE_DIR"] = str(folder / "archive")
    os.environ["AGGREGATOR_DIGEST_DIR"] = str(folder / "digests")
    sys.argv = ["aggregator", "forget", *urls, "--yes"]
    with redirect_stderr(StringIO()) as messages, suppress(SystemExit):
        cli.main()
    assert f", {len(urls)} page" in messages.getvalue(), messages.getvalue()
    assert f"deleted: {len(urls)} stor" in messages.getvalue(), messages.getvalue()
    return time.process_time()


def measure_size(folder: Path, size: int, *, is_packed: bool) -> list[float]:
    """Return the CPU time of a takedown of one address, and that of many."""
    one, many = folder / "one", folder / "many"
    fill_project(one, size, is_packed=is_packed)
    shutil.copytree(one, many)
    step = size // SITES // ADDRESSES
    urls = [make_story(SITES * (position * step + position % step)).url for position in range(ADDRESSES)]
    with ProcessPoolExecutor(2, max_tasks_per_child=1) as pool:
        return list(pool.map(run_forget, (one, many), (urls[:1], urls)))


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--sizes", type=int, nargs="+", default=list(SIZES))
    parser.add_argument("--packed", action="store_true", help="pack the archive's days")
    options = parser.parse_args()
    if min(options.sizes) < SITES * ADDRESSES:
        parser.error(f"--sizes must be at least {SITES * ADDRESSES}")
    results, ratios = Results(), []
    for size in options.sizes:
        with tempfile.TemporaryDirectory() as folder:
            one_s, many_s = measure_size(Path(folder), size, is_packed=options.packed)
        ratios.append(many_s / one_s)
        results.record(
            f"{size:,} stories: {many_s:.1f} s of CPU time for {ADDRESSES} addresses, "
            f"{ratios[-1]:.2f} times the {one_s:.1f} s for one",
            cpu_ratio=max(ratios),
        )
    results.check_floors("takedowns")


if __name__ == "__main__":
    main()
