"""Search on whole texts: `python -m benchmarks.known_items [--errors] [--keep DIR] [--server URL/NAME]`.

Runs the scorer of the benchmark data, which makes queries from the stories' own words and asks the web application.
Exits with status 1 if a result misses its floor.
"""

import argparse
import re
import subprocess
import sys
from pathlib import Path

from benchmarks import labelled
from benchmarks.results import Results


def run_scorer(scorer_file: Path, section: str) -> None:
    """Pass the arguments on to the scorer, and compare each share of right answers with its floor."""
    command = [sys.executable, str(scorer_file), *sys.argv[1:]]
    scorer = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    details, _, summary = scorer.stdout.rstrip().rpartition("\n")
    print(details)
    scores = re.findall(r"(\w+) (\d+)/(\d+)", summary)
    if scorer.returncode or not scores:
        sys.exit(f"{summary}\nThe scorer gave no result.")
    results = Results()
    for name, right, tried in scores:
        results.record(f"{name} {right} of {tried}", **{name: int(right) / int(tried), f"{name}_right": int(right)})
    results.check_floors(section)


def main() -> None:
    """Run the benchmark."""
    argparse.ArgumentParser(description=__doc__).parse_known_args()
    run_scorer(labelled.locate("known-items", "evaluate.py"), "known_items")


if __name__ == "__main__":
    main()
