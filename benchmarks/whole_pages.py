"""People whose page is mostly about somebody or something else: `python -m benchmarks.whole_pages`.

The labels say which tags of an earlier release are right and which are wrong, so a new wrong tag is not seen. Exits
with status 1 if a result misses its floor.
"""

import argparse

from benchmarks import labelled
from benchmarks.results import Results


def main() -> None:
    """Run the scorer of the labelled data, and compare its results with the floors."""
    argparse.ArgumentParser(description=__doc__.partition("\n")[0]).parse_args()
    summary = labelled.run_scorer(labelled.locate("whole-pages", "evaluate.py")).splitlines()[-1]
    words = summary.split()
    figures = {name: float(words[words.index(name) + 1]) for name in ("wrong_people", "wrong_tags", "right_kept")}
    results = Results()
    results.record(summary, **figures)
    results.check_floors("whole_pages")


if __name__ == "__main__":
    main()
