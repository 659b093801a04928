"""Search by celebrity in Korean, Indian, Nigerian and hip-hop news: `python -m benchmarks.markets [--errors]`.

Runs the scorer of the benchmark data. Exits with status 1 if a result misses its floor.
"""

import argparse
import re

from benchmarks import labelled
from benchmarks.results import Results

_SCORES = re.compile(r"\w+ *(?: \w+ \d+/\d+)+")
_SCORE = re.compile(r"(\w+) (\d+)/(\d+)")


def parse_scores(line: str) -> dict[str, float]:
    """Return the figures in a line such as "korea listed 3/4 right 1/2". All but `right` are counts."""
    if not _SCORES.fullmatch(line):
        return {}
    market = line.split()[0]
    figures: dict[str, float] = {}
    for name, found, tried in _SCORE.findall(line):
        figures[f"{market}_{name}"] = int(found) / max(int(tried), 1) if name == "right" else int(found)
    return figures


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--errors", action="store_true", help="print each failure")
    arguments = ["--errors"] if parser.parse_args().errors else []
    output = labelled.run_scorer(labelled.locate("markets", "evaluate.py"), *arguments)
    results = Results()
    for line in output.splitlines()[:-1]:  # the last line repeats the figures
        results.record(line, **parse_scores(line))
    results.check_floors("markets")


if __name__ == "__main__":
    main()
