"""Runs the benchmarks that fit into about 30 minutes: `make benchmarks`, or `python -m benchmarks.suite [NAME...]`.

Ends with a table of which met their floors. Exits with status 1 if one failed, was skipped for lack of data, missed a
floor, or didn't measure a floor that needs no option.
"""

import argparse
import re
import subprocess
import sys
import time
from typing import NamedTuple

from benchmarks.results import DATA_DOCS

QUICK = (
    "attribution", "by_celebrity", "claims", "clusters", "digests", "duplicates", "extraction", "follow_ups",
    "headlines", "known_items", "people", "recent", "rechecks", "search", "searches", "story_urls", "threads",
    "whole_pages", "whole_texts", "archives", "persons_year", "markets", "turns", "suspects", "other_languages",
    "listing", "surnames", "same_question", "by_person", "complete", "synonyms",
)  # fmt: skip
SLOW = (
    "alerts", "backfill", "commands", "copying", "crawl", "daemon", "day", "editorial", "export_changes", "failover",
    "faults", "growth", "hiding", "memory", "packing", "report", "scale", "schedule", "takedowns", "urgent_alerts",
    "web", "year",
)  # fmt: skip
SKIPPED = {
    **dict.fromkeys(SLOW, "not within the 30 minutes; run it by name"),
    "held_out": "installs packages",
    "search_release": "needs another checkout",
}
WITHOUT_DATA = (
    "backfill", "commands", "copying", "daemon", "export_changes", "failover", "faults", "growth", "hiding", "report",
    "scale", "schedule", "synonyms", "takedowns", "web",
)  # fmt: skip
# The floors that a benchmark measures only with an option, which the suite doesn't pass.
OPTIONAL_FLOORS = {
    "clusters": {"siblings_over_tfidf": "--peers"},
    "crawl": {"news_please_ratio": "--peers"},
    "day": dict.fromkeys(("cron_story_growth_max", "cron_cpu_ratio_max"), "--cron"),
    "people": {"words_ratio_spacy": "--peers"},
    "search": dict.fromkeys(("overlap", "totals_differing_max", "embedded_query_units_max"), "--stories"),
    "threads": {"memory_growth_max": "--year"},
}
NO_DATA = "labelled data not found"
_SUMMARY = re.compile(r"Measured .*: \d+ met, (\d+) missed\.")
_UNMEASURED = re.compile(r"^Not measured: ([^.]+)\.", re.MULTILINE)


class Judgement(NamedTuple):
    """A benchmark's row in the table, and whether it lets the suite pass."""

    result: str
    reason: str
    passes: bool = False


def judge(status: int, output: str, name: str = "") -> Judgement:
    """Judge a benchmark by its exit status and its output."""
    summary = _SUMMARY.search(output)
    if not summary and NO_DATA in output and "Traceback" not in output:
        return Judgement("skipped", NO_DATA)
    if summary and int(summary[1]):
        return Judgement("missed", summary[0])
    if status or not summary:
        return Judgement("failed", output.strip().rpartition("\n")[2])
    if NO_DATA in output:
        return Judgement("partly measured", f"{summary[0]} For the rest: {NO_DATA}")
    if unmeasured := _UNMEASURED.search(output):
        return _judge_unmeasured(name, unmeasured[1].split(", "), summary[0])
    return Judgement("met", summary[0], passes=True)


def _judge_unmeasured(name: str, floors: list[str], summary: str) -> Judgement:
    optional = OPTIONAL_FLOORS.get(name, {})
    if required := [floor for floor in floors if floor not in optional]:
        return Judgement("partly measured", f"{summary} It gave no figure for {', '.join(required)}.")
    options = sorted({optional[floor] for floor in floors})
    return Judgement("partly measured", f"{summary} The rest needs {' and '.join(options)}.", passes=True)


def run(name: str) -> Judgement:
    """Run a benchmark, print its output, and judge it."""
    print(f"\npython -m benchmarks.{name}", flush=True)
    arguments, start_s = [sys.executable, "-m", f"benchmarks.{name}"], time.monotonic()
    process = subprocess.run(arguments, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    print(f"{process.stdout}It took {time.monotonic() - start_s:.0f} s.", flush=True)
    return judge(process.returncode, process.stdout, name)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="only these benchmarks")
    names = parser.parse_args().names
    rows = {name: run(name) for name in names or QUICK}
    print()
    for name, row in rows.items():
        print(f"{name:16}{row.result:17}{row.reason}")
    if not names:
        for name, reason in SKIPPED.items():
            print(f"{name:16}{'not selected':17}{reason}")
    if any(NO_DATA in row.reason for row in rows.values()):
        print(f"\nThe labelled data is not published; see {DATA_DOCS}.")
        print(f"These benchmarks need none: {', '.join(WITHOUT_DATA)}.")
        print("To run one of them: make benchmarks ARGS=schedule")
    if failures := [name for name, row in rows.items() if not row.passes]:
        print(f"\n{len(failures)} of {len(rows)} benchmarks did not pass: {', '.join(failures)}.")
        sys.exit(1)
    print(f"\n{len(rows)} of {len(rows)} benchmarks passed.")


if __name__ == "__main__":
    main()
