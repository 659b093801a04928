"""Events in whole texts: `python -m benchmarks.whole_texts [occasions] [outlets] [--errors]`.

occasions: whether one tabloid's stories of different occasions stay apart, and big news keeps its own headline.
outlets: events, update alerts and "had it first", for several outlets on the same days.

`benchmarks.scorers.events` scores the outlets, and the scorer of the occasions comes with the labelled data. Exits with
status 1 if a result misses its floor.
"""

import argparse
import re

from benchmarks import labelled
from benchmarks.results import Results
from benchmarks.scorers import events

FIGURE = re.compile(r"\b(?!of )([a-z]\w*) ([\d.]+)")  # "split 9 of 118"


def score_occasions(prints_errors: bool) -> str:
    """Return a report whose last line has the figures."""
    arguments = ["--errors"] if prints_errors else []
    return labelled.run_scorer(labelled.locate("occasions", "score.py"), *arguments)


def score_outlets(prints_errors: bool) -> str:
    """Print the details, and return the line with the figures."""
    root = labelled.locate("outlets")
    return events.score_files(root / "labels.jsonl", root / "stories.jsonl.gz", prints_errors=prints_errors)


PARTS = {"occasions": score_occasions, "outlets": score_outlets}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("parts", nargs="*", help=f"some of {', '.join(PARTS)}; by default all")
    parser.add_argument("--errors", action="store_true", help="print the headlines of each mistake")
    options = parser.parse_args()
    if unknown := set(options.parts) - PARTS.keys():
        parser.error(f"Unknown part {min(unknown)!r}. Use one of: {', '.join(PARTS)}")
    results = Results()
    for part in options.parts or PARTS:
        output = PARTS[part](options.errors)
        figures = FIGURE.findall(output.splitlines()[-1].lower())
        results.record(output, **{name: float(value) for name, value in figures})
    results.check_floors("whole_texts")


if __name__ == "__main__":
    main()
