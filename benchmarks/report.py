"""The time of a coverage report on the three most covered people: `python -m benchmarks.report [--stories N]`.

It uses invented stories (`benchmarks/corpus.py`) in an embedded index. --index keeps that index for the next run.
"""

import argparse
import tempfile
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from aggregator.index import open_index
from aggregator.index.query.nodes import Between, Everything
from aggregator.utils.days import Clock
from aggregator.watch.report import build_report
from benchmarks.corpus import Corpus, fill, time_of
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch

PEOPLE = 3
PERIODS_DAYS = (7, 30, 365)


def measure(folder: Path, stories: int) -> Results:
    """Print and return the CPU time of a report for each of the periods."""
    fill(f"embedded:{folder}", stories)
    results, gazetteer = Results(), Corpus().gazetteer()
    clock = Clock(ZoneInfo("UTC"), time_of(stories))
    with closing(open_index(f"embedded:{folder}")) as index:
        people = [bucket.value for bucket in index.top_values(Everything(), "celebrity", PEOPLE)]
        for days in PERIODS_DAYS:
            period = Between(clock.now - timedelta(days=days), None)
            with Stopwatch() as watch:
                report = build_report(index, gazetteer, people, period, clock)
            covered = sum(person.totals.stories for person in report.people)
            print(f"{stories:,} stories, {days} days: {watch.cpu_s:.2f} s of CPU for a report on {covered:,} stories")
            results.figures[f"days_{days}_units"] = watch.units
    return results


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--stories", type=int, default=200_000)
    parser.add_argument("--index", type=Path)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        results = measure((options.index or Path(scratch) / "index").absolute(), options.stories)
    results.check_floors("report")


if __name__ == "__main__":
    main()
