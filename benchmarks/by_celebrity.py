"""Search by celebrity on whole texts: `python -m benchmarks.by_celebrity [--errors] [--keep DIR]`.

Runs the scorer of the benchmark data, which checks whose story each one is, and whether a person's own come first.
Exits with status 1 if a result misses its floor.
"""

import argparse

from benchmarks import labelled
from benchmarks.known_items import run_scorer


def main() -> None:
    """Run the benchmark."""
    argparse.ArgumentParser(description=__doc__).parse_known_args()
    results = run_scorer(labelled.locate("by-celebrity", "score.py"))
    results.check_floors("by_celebrity")


if __name__ == "__main__":
    main()
