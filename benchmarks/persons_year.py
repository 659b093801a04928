"""The big news of a person's year: `python -m benchmarks.persons_year [--show LIST] [--labels FILE]`.

Runs the scorer of the benchmark data, which counts that news in searches, on the front page and in timelines.
Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path

from benchmarks import labelled
from benchmarks.results import Results

_SCORES = re.compile(r"(\w+) +found +(\d+) repeats +(\d+)")


def main() -> None:
    """Run the benchmark."""
    _, arguments = argparse.ArgumentParser(description=__doc__).parse_known_args()
    labelled.locate("year", "stories.jsonl.gz")
    command = [sys.executable, str(labelled.locate("persons-year", "evaluate.py")), *arguments]
    environment = os.environ | {"AGG": str(Path(sys.executable).with_name("aggregator"))}
    scorer = subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=True)
    results = Results()
    for line in scorer.stdout.splitlines():
        scores = _SCORES.match(line)
        figures = {scores[1]: int(scores[2]), f"{scores[1]}_repeats": int(scores[3])} if scores else {}
        results.record(line, **figures)
    results.check_floors("persons_year")


if __name__ == "__main__":
    main()
