"""What people type, on real news: `python -m benchmarks.searches [--errors] [--keep DIR]`.

Runs the scorer of the labelled data, which loads four sets of stories into projects and asks their API. It needs
libfaketime. Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path

from benchmarks import labelled
from benchmarks.results import Results

_SCORES = re.compile(r"good (?P<good>\d+) of \d+, exact (?P<exact>\d+) of \d+")


def main() -> None:
    """Pass the arguments on to the scorer, and compare its result with the floors."""
    argparse.ArgumentParser(description=__doc__).parse_known_args()
    command = [sys.executable, str(labelled.locate("searches", "evaluate.py")), *sys.argv[1:]]
    environment = os.environ | {"AGG": str(Path(sys.executable).with_name("aggregator"))}
    output = subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=False).stdout
    details, _, summary = output.rstrip().rpartition("\n")
    print(details)
    scores = _SCORES.fullmatch(summary)
    if scores is None:
        sys.exit(f"{summary}\nThe scorer gave no result.")
    results = Results()
    results.record(summary, good=int(scores["good"]), exact=int(scores["exact"]))
    results.check_floors("searches")


if __name__ == "__main__":
    main()
