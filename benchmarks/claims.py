"""Accuracy of claim labels: `python -m benchmarks.claims [--errors]`.

Labels each file of labelled stories, and prints the figures of the scorer that comes with them. Exits with status 1
if a result misses its floor.
"""

import argparse
import json
import re
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import median
from typing import Any

from aggregator.attribution import Attributor, load
from aggregator.claims import label_text
from benchmarks import labelled
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch

FILES = ("headlines", "more_stories", "stories", "denials", "invented")
TIMED_PASSES = 3  # the median counts

Row = Mapping[str, Any]


def read_rows(name: str) -> list[Row]:
    """Return the labelled stories of one file."""
    with labelled.locate("basis", f"{name}.jsonl").open(encoding="utf-8") as lines:
        return [json.loads(line) for line in lines]


def predict(row: Row) -> Row:
    """Return a prediction for the scorer. It skips an allegation, which has a label but no status."""
    evidence, claim = label_text(row["title"], row["text"])
    label = evidence.label if evidence else None
    return {"id": row["id"], "status": claim.status, "basis": claim.basis, "denied": claim.denied, "label": label}


def run_scorer(name: str, predictions: Sequence[Row]) -> str:
    """Return the scorer's report, with a line for each mistake."""
    with tempfile.TemporaryDirectory() as folder:
        file = labelled.write_jsonl(Path(folder, "predictions.jsonl"), predictions)
        gold = labelled.locate("basis", f"{name}.jsonl")
        return labelled.run_scorer(labelled.locate("basis", "shown.py"), gold, file, "--errors")


def parse_report(report: str) -> dict[str, float]:
    """Return the figures of a report. Denials are counts, so that they can be added up over files."""
    shown = re.findall(r"^shown ([\d.]+)", report, re.M)
    precision = re.findall(r"^precision ([\d.]+)", report, re.M)
    denial_line = next(line for line in report.splitlines() if line.startswith("  denied"))
    (correct, claimed), _, (_, actual) = re.findall(r"\((\d+) of (\d+)", denial_line)
    return {
        "share": float(shown[0]),
        "precision": float(precision[0]) if precision else 0.0,
        "grave": sum(map(int, re.findall(r"^grave, .*: (\d+)$", report, re.M))),
        "denials_correct": int(correct),
        "denials_claimed": int(claimed),
        "denials_actual": int(actual),
    }


def measure_story_units(rows: Sequence[Row]) -> float:
    """Return the CPU time to label a story whose credits are known, as they are in a crawl."""
    attributor = Attributor(load())
    stories = [(row["title"], row["text"], attributor.attributions(row["title"], row["text"])) for row in rows]
    watches = [Stopwatch() for _ in range(TIMED_PASSES)]
    for watch in watches:
        with watch:
            for story in stories:
                label_text(*story)
    return median(watch.units for watch in watches) / len(rows)


def main() -> None:
    """Print the figures and check the floors."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="print the scorer's full report with each mistake")
    options = parser.parse_args()
    results = Results()
    all_figures = []
    for name in FILES:
        predictions = [predict(row) for row in read_rows(name)]
        report = run_scorer(name, predictions)
        figures = parse_report(report)
        figures["labelled"] = sum(row["label"] is not None for row in predictions) / len(predictions)
        all_figures.append(figures)
        results.figures |= {f"{name}_{key}": value for key, value in figures.items()}
        summary = "precision {precision:.3f}  with a status {share:.3f}  with a label {labelled:.3f}  grave {grave}"
        print(f"{name:13}", summary.format(**figures))
        if options.errors:
            print(report)

    correct, claimed, actual, grave = (
        sum(figures[key] for figures in all_figures)
        for key in ("denials_correct", "denials_claimed", "denials_actual", "grave")
    )
    results.figures |= {"denials_found": correct / actual, "denial_precision": correct / (claimed or 1), "grave": grave}
    print(f"denials: {correct} of {actual} found, {correct} of {claimed} correct")
    results.figures["story_units"] = measure_story_units(read_rows("stories") + read_rows("denials"))
    print(f"CPU time per story: {results.figures['story_units']:.2f} units")
    results.check_floors("claims")


if __name__ == "__main__":
    main()
