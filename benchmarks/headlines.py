"""Tagging of Spanish, Portuguese, French, German and Italian headlines: `python -m benchmarks.headlines [-v]`.

Prints precision, recall and F1 for each language, using the scorer that comes with the labelled headlines. The scorer
compares names, so the gazetteer's display name of a labelled person ("Queen Letizia") is accepted too. Exits with
status 1 if a result misses its floor.
"""

import argparse
import json
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from aggregator.people import Gazetteer, Tagger, load
from aggregator.people.jsonl import tag_lines
from benchmarks import labelled
from benchmarks.results import Results

DATA_PATH = ("people", "languages")


def add_gazetteer_names(headlines: Iterable[dict[str, Any]], gazetteer: Gazetteer) -> Iterator[dict[str, Any]]:
    """Yield the labels, with each person's name in the gazetteer added to their accepted names."""
    for headline in headlines:
        people = []
        for person in headline["celebrities"]:
            labelled_names = [person["name"], *person.get("also", [])]
            matches = [gazetteer.find(name) for name in labelled_names]
            gazetteer_names = [candidates[0].name for candidates in matches if len(candidates) == 1]
            people.append(person | {"also": [*labelled_names[1:], *gazetteer_names]})
        yield headline | {"celebrities": people}


def main() -> None:
    """Tag and score the headlines, and compare the results with the floors."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("-v", action="store_true", help="print every mistake")
    options = parser.parse_args()
    root, gazetteer, results = labelled.locate(*DATA_PATH), load(), Results()
    script = root / "evaluate.py"
    with tempfile.TemporaryDirectory() as name:
        with (root / "headlines.jsonl").open(encoding="utf-8") as lines:
            truth = labelled.write_jsonl(
                Path(name) / "truth.jsonl", add_gazetteer_names(map(json.loads, lines), gazetteer)
            )
        answers = tag_lines(labelled.run_scorer(script, truth).splitlines(), Tagger(gazetteer))
        predictions = labelled.write_jsonl(Path(name) / "found.jsonl", map(json.loads, answers))
        report = labelled.run_scorer(script, truth, predictions, *(["-v"] if options.v else []))
    print(report)
    for line in report.splitlines()[-6:]:
        language, _, precision, recall, f1 = line.split()
        results.figures |= {
            f"{language}_p": float(precision),
            f"{language}_r": float(recall),
            f"{language}_f1": float(f1),
        }
    results.check_floors("headlines")


if __name__ == "__main__":
    main()
