"""What a story costs in the archive, and what packing a day costs: `python -m benchmarks.packing [--stories 2000]`.

Sizes come from real pages, each used once: different stories of one site, and stories that were fetched twice. No real
day of pages is available, so a story's bytes are calculated from what each kind of page adds to a packed file.
Time and memory come from a generated day, whose pages are real ones with some parts scrambled.
"""

import argparse
import json
import lzma
import multiprocessing
import random
import string
import time
import zlib
from collections import defaultdict
from collections.abc import Callable, Sequence
from datetime import timedelta
from pathlib import Path
from statistics import mean
from tempfile import TemporaryDirectory

from aggregator.model import Page
from aggregator.pipeline.archive import packed, runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.lookup import find_pages
from aggregator.pipeline.archive.page_removal import remove_pages
from benchmarks import labelled
from benchmarks.resources import read_own_peak_bytes
from benchmarks.results import Results
from settings import RECHECK_AGES_H
from tests.support.archive_runs import FETCHED, write_past_run

START = FETCHED.replace(hour=0, minute=0)
SITES, CRAWLS_A_DAY, STORIES_A_DAY = 50, 24, 2000
FETCH_AGES_H = (0, *RECHECK_AGES_H)
FETCHES = len(FETCH_AGES_H)
DAYS_OF_A_STORY = mean(len({(hour + age) // 24 for age in FETCH_AGES_H}) for hour in range(24))
FIRST_YEAR = "2022"  # older pages are much smaller than today's
MAX_RECHECK_DAYS = 6
SCRAMBLED_BYTES = 500  # in one place


def load_gossip_pages() -> list[list[bytes]]:
    """Recent gossip pages, by site and year."""
    groups = defaultdict(list)
    for page in labelled.read_pages("extraction", "gossip"):
        if (year := (page.truth["published"] or "")[:4]) >= FIRST_YEAR:
            groups[page.publisher, year].append(page.html)
    return list(groups.values())


def load_news_pages() -> list[list[bytes]]:
    """The pages of one crawl of general news, by site."""
    groups = defaultdict(list)
    for page in labelled.read_pages("extraction"):
        if page.source == "fundus-evaluation":
            groups[page.publisher].append(page.html)
    return list(groups.values())


def load_rechecks() -> list[list[bytes]]:
    """Two fetches of each story."""
    folder, groups = labelled.locate("rechecks"), []
    for pair in map(json.loads, (folder / "pairs.jsonl").read_text(encoding="utf-8").splitlines()):
        if pair["days"] <= MAX_RECHECK_DAYS:
            pages = lzma.decompress((folder / "pages" / f"{pair['id']}.xz").read_bytes())
            groups.append([pages[: pair["first"]["bytes"]], pages[pair["first"]["bytes"] :]])
    return groups


def pack(folder: Path) -> None:
    compact(folder, START + timedelta(days=9), pack=True)


def measure_sizes(groups: Sequence[Sequence[bytes]]) -> tuple[int, int]:
    """The bytes before and after packing. Each group has an archive of its own."""
    before = after = 0
    for bodies in groups:
        with TemporaryDirectory() as name:
            pages = (Page(f"https://news.example/{n}", body, "news", START) for n, body in enumerate(bodies))
            before += write_past_run(Path(name), *pages).stat().st_size
            pack(Path(name))
            after += runs.size_bytes(Path(name))
    return before, after


def measure_further_pages(label: str, groups: Sequence[Sequence[bytes]]) -> float:
    """The share of their size that packing leaves of the pages after the first of each group."""
    groups = [group for group in groups if len(group) > 1]
    before, after = measure_sizes(groups)
    first_before, first_after = measure_sizes([group[:1] for group in groups])
    share = (after - first_after) / (before - first_before)
    print(f"{label}: {share:.1%} of its size ({sum(map(len, groups))} pages in {len(groups)} groups)")
    return share


def report_story(results: Results, gossip: list[list[bytes]]) -> None:
    bodies = [body for group in gossip for body in group]
    page_bytes = mean(map(len, bodies))
    before, after = measure_sizes([[body] for body in bodies])
    print(f"a gossip page alone: {after / before:.1%} of its size ({len(bodies)} pages of {page_bytes / 1e3:.0f} kB)")
    other_story = measure_further_pages("after another story of its site", gossip)
    measure_further_pages("the same for general news", load_news_pages())
    recheck = measure_further_pages("after an earlier fetch of its story", load_rechecks())
    alone = SITES / STORIES_A_DAY + FETCHES * page_bytes / packed.MAX_FRAME_BYTES  # the first of a site or a frame
    pages = alone * after / before + (DAYS_OF_A_STORY - alone) * other_story + (FETCHES - DAYS_OF_A_STORY) * recheck
    page_kb = before / len(bodies) / 1e3
    traffic_kb = FETCHES * mean(len(zlib.compress(body)) for body in bodies) / 1e3
    results.record(
        f"a story with {FETCHES} fetches on {DAYS_OF_A_STORY} days: {traffic_kb:.0f} kB of traffic with gzip, "
        f"{FETCHES * page_kb:.0f} kB archived, {pages * page_kb:.0f} kB packed ({pages / FETCHES:.1%})",
        packed_share=pages / FETCHES,
    )


def scramble(body: bytes, share: float, seed: str) -> bytes:
    """Exchange the letters in some parts of a page, which makes them new but leaves them as compressible."""
    rng, letters, result = random.Random(seed), string.ascii_letters.encode(), bytearray(body)
    table = bytes.maketrans(letters, bytes(rng.sample(letters, len(letters))))
    for start in rng.sample(range(len(body)), int(share * len(body) / SCRAMBLED_BYTES)):
        result[start : start + SCRAMBLED_BYTES] = body[start : start + SCRAMBLED_BYTES].translate(table)
    return bytes(result)


def write_day(folder: Path, templates: Sequence[bytes], stories: int) -> None:
    crawls = SITES * CRAWLS_A_DAY
    for crawl in range(min(crawls, stories * FETCHES)):
        site = crawl % SITES
        pages: list[Page] = []
        for number in range(crawl, stories * FETCHES, crawls):
            url = f"https://site{site}.example/{int(number / SITES * DAYS_OF_A_STORY / FETCHES)}"
            body = scramble(scramble(templates[site % len(templates)], 0.1, url), 0.02, str(number))
            pages.append(Page(url, body, f"site{site}", START + timedelta(minutes=crawl, seconds=len(pages))))
        write_past_run(folder, *pages)


def read_in_order(folder: Path) -> None:
    assert sum(1 for path in runs.list_files(folder, runs.DONE) for _ in runs.read_pages(path))


def find_one_page(folder: Path) -> None:
    assert list(find_pages(folder, START))


def remove_one_page(folder: Path) -> None:
    paths = runs.list_files(folder, runs.DONE)
    assert sum(remove_pages(path, lambda record: record.page.fetched == START) for path in paths) == 1


def measure_task(task: Callable[[Path], None], folder: Path) -> tuple[float, float]:
    """CPU seconds, and the peak MiB of this process."""
    start_s = time.process_time()
    task(folder)
    return time.process_time() - start_s, read_own_peak_bytes() / 2**20


def main() -> None:
    """Print the figures. Exit with status 1 if one misses its floor."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--stories", type=int, default=STORIES_A_DAY, help="of the generated day; 0 leaves it out")
    stories, results, gossip = parser.parse_args().stories, Results(), load_gossip_pages()
    report_story(results, gossip)
    if stories:
        with TemporaryDirectory() as name:
            folder = Path(name)
            write_day(folder, [body for group in gossip for body in group], stories)
            print(f"a generated day of {stories} stories: {runs.size_bytes(folder) / 1e6:.0f} MB")
            for task in (pack, read_in_order, find_one_page, remove_one_page):
                with multiprocessing.get_context("spawn").Pool(1) as pool:
                    cpu_s, mib = pool.apply(measure_task, (task, folder))
                figures = {f"{task.__name__}_cpu_s": cpu_s, f"{task.__name__}_mib": mib}
                results.record(f"  {task.__name__}: {cpu_s:.2f} CPU s, {mib:.0f} MiB", **figures)
            print(f"  packed, it has {runs.size_bytes(folder) / 1e6:.0f} MB")
    results.check_floors("packing")


if __name__ == "__main__":
    main()
