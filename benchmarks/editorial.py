"""Events as an editor would judge them: `python -m benchmarks.editorial [newsroom] [front] [languages]`.

newsroom: headlines, digests, threads and searches by name, on seven weeks of real news.
front: the first twelve cards of the front page, on the days on which the digest is scored.
languages: events within French, and between French and English.

Each takes about a minute of CPU. Except for `front`, the scorer comes with the labelled data.
"""

import argparse
import os
import re
import shlex
import sys

from benchmarks import labelled
from benchmarks.front_page import score_front_pages
from benchmarks.results import Results

PARTS = ("newsroom", "front", "languages")
FIGURE = re.compile(r"([a-z]\w*)(?: ([\d.]+))+")  # of precision, recall and F1, it captures the last


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("parts", nargs="*", help=f"some of {', '.join(PARTS)}; by default all")
    parts = parser.parse_args().parts or PARTS
    os.environ["AGG"] = shlex.join((sys.executable, "-m", "aggregator"))
    results = Results()
    for part in parts:
        output = score_front_pages() if part == "front" else labelled.run_scorer(labelled.locate(part, "evaluate.py"))
        results.record(output, **{name: float(value) for name, value in FIGURE.findall(output.splitlines()[-1])})
    results.check_floors("editorial")


if __name__ == "__main__":
    main()
