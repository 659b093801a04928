"""Events in whole texts: `python -m benchmarks.whole_texts [occasions] [outlets] [--errors]`.

occasions: whether one tabloid's stories of different occasions stay apart, and big news keeps its own headline.
outlets: events, update alerts and "had it first", for several outlets on the same days.

The scorers come with the labelled data. Exits with status 1 if a result misses its floor.
"""

import argparse
import re

from benchmarks import labelled
from benchmarks.results import Results

ERROR_OPTIONS = {"occasions": "--errors", "outlets": "--show"}  # of each part's scorer
FIGURE = re.compile(r"\b(?!of )([a-z]\w*) ([\d.]+)")  # "split 9 of 118"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("parts", nargs="*", help=f"some of {', '.join(ERROR_OPTIONS)}; by default all")
    parser.add_argument("--errors", action="store_true", help="print the headlines of each mistake")
    options = parser.parse_args()
    if unknown := set(options.parts) - ERROR_OPTIONS.keys():
        parser.error(f"Unknown part {min(unknown)!r}. Use one of: {', '.join(ERROR_OPTIONS)}")
    results = Results()
    for part in options.parts or ERROR_OPTIONS:
        arguments = [ERROR_OPTIONS[part]] if options.errors else []
        output = labelled.run_scorer(labelled.locate(part, "score.py"), *arguments)
        figures = FIGURE.findall(output.splitlines()[-1].lower())
        results.record(output, **{name: float(value) for name, value in figures})
    results.check_floors("whole_texts")


if __name__ == "__main__":
    main()
