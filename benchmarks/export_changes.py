"""Cost of `export --changes`, compared with a full export: `python -m benchmarks.export_changes [--sizes N...]`.

Fills an embedded index with invented stories of 100 words. They are short, so the work for the state weighs more than
with real ones. At each size, one run brings the folder up to date. Then a run without changes and a full export run at
the same time, so that a busy machine slows both alike. Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import random
import sys
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from aggregator import cli
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.utils.urls import story_id
from benchmarks.corpus import mark_as_threaded, tag_person
from benchmarks.resources import read_own_peak_bytes
from benchmarks.results import Results

SIZES = (20_000, 200_000)
BATCH_SIZE = 1_000
BODY_WORDS = 100
WORDS = [f"word{number}" for number in range(500)]
START = datetime(2026, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class ExportCost:
    """The CPU time of one export, and the most resident memory of its process."""

    cpu_s: float
    peak_bytes: int


def make_story(number: int) -> Story:
    """Return a story that is already grouped, so that loading it takes little work."""
    rng = random.Random(number)
    site = f"site{number % 100}"
    url = f"https://{site}.example/news/{number}"
    published = START + timedelta(minutes=number)
    return Story(
        id=story_id(url),
        url=url,
        canonical_url=url,
        site=site,
        fetched=published,
        first_seen=published,
        published=published,
        title=" ".join(rng.choices(WORDS, k=9)),
        body=" ".join(rng.choices(WORDS, k=BODY_WORDS)),
        people=(tag_person(f"Person {rng.randrange(1000)}", 0),),
        cluster=story_id(url),
    )


def fill_index(address: str, numbers: range) -> None:
    """Add the stories with these numbers."""
    with closing(open_index(address)) as index:
        mark_as_threaded(index)
        for start in range(0, len(numbers), BATCH_SIZE):
            index.load([make_story(number) for number in numbers[start : start + BATCH_SIZE]])
        index.refresh()


def run_export(arguments: list[str]) -> ExportCost:
    """Run the command in this process, which must be a new one."""
    sys.argv = ["aggregator", "export", *arguments]
    started_s = time.process_time()
    with suppress(SystemExit):  # `measure_size` checks what it has written
        cli.main()
    cpu_s = time.process_time() - started_s
    return ExportCost(cpu_s, read_own_peak_bytes())


def run_exports(*arguments: list[str]) -> list[ExportCost]:
    """Run one export for each list of arguments, all at once and each in a process of its own."""
    with ProcessPoolExecutor(len(arguments), max_tasks_per_child=1) as pool:
        return list(pool.map(run_export, arguments))


def measure_size(folder: Path, size: int) -> tuple[ExportCost, ExportCost]:
    """Return the cost of a run without changes, and that of a full export."""
    changes, full_file = folder / "changes", folder / "full.jsonl"
    run_exports(["--changes", str(changes)])
    unchanged, full = run_exports(["--changes", str(changes)], ["--out", str(full_file)])
    with full_file.open("rb") as file:
        assert sum(1 for _ in file) == size, "the full export lacks stories"
    assert max(changes.glob("*.jsonl")).stat().st_size == 0, "the second run has failed or has found changes"
    return unchanged, full


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--sizes", type=int, nargs="+", default=list(SIZES))
    sizes = sorted(set(parser.parse_args().sizes))
    results = Results()
    ratios, extra_bytes, story_cpu_s = [], [], []
    with tempfile.TemporaryDirectory() as folder:
        address = os.environ["AGGREGATOR_INDEX"] = f"embedded:{folder}/index"
        for stored, size in zip([0, *sizes], sizes, strict=False):
            fill_index(address, range(stored, size))
            unchanged, full = measure_size(Path(folder), size)
            ratios.append(unchanged.cpu_s / full.cpu_s)
            extra_bytes.append((unchanged.peak_bytes - full.peak_bytes) / size)
            story_cpu_s.append(unchanged.cpu_s / size)
            results.record(
                f"{size:,} stories: {unchanged.cpu_s:.1f} s of CPU time without changes, {ratios[-1]:.2f} times the "
                f"{full.cpu_s:.1f} s of a full export; {extra_bytes[-1]:.0f} bytes more memory for each story",
                cpu_ratio=max(ratios),
                extra_story_bytes=max(extra_bytes),
            )
    if len(sizes) > 1:
        growth = story_cpu_s[-1] / story_cpu_s[0]
        results.record(f"each story takes {growth:.2f} times as long at the largest size", story_growth=growth)
    results.check_floors("export_changes")


if __name__ == "__main__":
    main()
