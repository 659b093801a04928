"""On whose word stories rest: `python -m benchmarks.claims [--fit] [--write] [--also FILE]`.

Answers the labelled stories with `aggregator attributions` and prints the scores of the scorer that came with them, and
speed. Exits 1 if a floor fell. `--fit` fits the weights of `aggregator/claims/` (scikit-learn, in an environment of its
own) and prints what weights make of stories that they have not seen, a tenth at a time. `--write` puts those fitted to
all stories into the package. `--also` names further labelled stories, {title, text, status, basis, denied} a line, that
weights are fitted to.
"""

import argparse
import csv
import json
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any

from aggregator.claims.signs import signs

from aggregator.attribution import Attributor, load
from aggregator.claims import labeller, main_claim
from benchmarks import labelled
from benchmarks.environments import python_with
from benchmarks.kinds import SCIKIT_LEARN
from benchmarks.results import Results

SCRIPT = Path(__file__).parent / "peers" / "evidence.py"
SETS = ("stories", "denials")
FOLDS = 10
PASSES = 3  # over the stories for their speed; the quickest counts
SCORES = {
    "status": r"^status accuracy ([\d.]+)",
    "rumour_f1": r"^  rumour .*F1 ([\d.]+)",
    "denied_f1": r"^  denied .*F1 ([\d.]+)",
    "confirmed_f1": r"^  confirmed .*F1 ([\d.]+)",
    "basis": r"^basis accuracy ([\d.]+)",
}

Row = Mapping[str, Any]


def rows(path: Path) -> list[Row]:
    """The labelled stories of a file."""
    with path.open(encoding="utf-8") as lines:
        return [json.loads(line) for line in lines]


def answered(given: Sequence[Row]) -> list[Row]:
    """What `aggregator attributions` says of the stories."""
    asked = "".join(json.dumps({name: row[name] for name in ("id", "title", "text")}) + "\n" for row in given)
    command = [sys.executable, "-m", "aggregator", "attributions"]
    told = subprocess.run(command, input=asked, capture_output=True, text=True, check=True).stdout
    return [
        {name: answer[name] for name in ("id", "status", "basis", "denied")}
        for answer in map(json.loads, told.splitlines())
    ]


def scores(gold: Sequence[Row], answers: Sequence[Row]) -> dict[str, float]:
    """What the scorer that came with the labels says, and how many rumours are called confirmed."""
    with tempfile.TemporaryDirectory() as name:
        truth = labelled.write_lines(Path(name, "gold.jsonl"), gold)
        found = labelled.write_lines(Path(name, "answers.jsonl"), answers)
        told = labelled.scored(labelled.folder("basis", "evaluate.py"), truth, found)
    figures = {name: float(match[1]) for name, cue in SCORES.items() if (match := re.search(cue, told, re.M))}
    wrong = sum(
        answer["status"] == "confirmed" and {row["status"], (row.get("or") or row)["status"]} == {"rumour"}
        for row, answer in zip(gold, answers, strict=True)
    )
    return figures | {"believed": float(wrong)}


def units(given: Sequence[Row]) -> float:
    """CPU seconds a story whose credits are known, as they are in a crawl."""
    attributor, spent = Attributor(load()), []
    credits = [attributor.attributions(row["title"], row["text"]) for row in given]
    for _ in range(PASSES):
        began = time.process_time()
        for row, known in zip(given, credits, strict=True):
            main_claim(row["title"], row["text"], credits=known)
        spent.append(time.process_time() - began)
    return min(spent) / len(given)


def fitted(given: Sequence[Row]) -> tuple[dict[str, dict[str, float]], list[Row]]:
    """(weights by sign and evidence, the answers of weights that have not seen the story)."""
    found = [signs(row["title"], *labeller.read(row["title"], row["text"])) for row in given]
    names = sorted({name for one in found for name in one})
    task = {
        "rows": [[one.get(name, 0.0) for name in names] for one in found],
        "labels": [row["basis"] for row in given],
        "folds": [int(sha256(row["title"].encode()).hexdigest(), 16) % FOLDS for row in given],
    }
    with tempfile.TemporaryDirectory() as folder:
        source, out = Path(folder, "rows.json"), Path(folder, "out.json")
        source.write_text(json.dumps(task))
        subprocess.run([python_with(SCIKIT_LEARN), SCRIPT, source, out], check=True, env={"OMP_NUM_THREADS": "1"})
        told = json.loads(out.read_text())
    columns = [told["bias"], *zip(*told["weights"], strict=True)]
    weights = {
        name: dict(zip(told["labels"], one, strict=True)) for name, one in zip(["", *names], columns, strict=True)
    }
    unseen: list[Row] = []
    for row, held_out in zip(given, told["held_out"], strict=True):
        claim = main_claim(row["title"], row["text"], dict(zip(told["labels"], held_out, strict=True)))
        unseen.append({"id": row["id"], "status": claim.status, "basis": claim.basis, "denied": claim.denied})
    return weights, unseen


def write(weights: Mapping[str, Mapping[str, float]]) -> None:
    """Put the weights into the package."""
    with labeller.WEIGHTS.open("w", encoding="utf-8", newline="") as file:
        lines = csv.writer(file, lineterminator="\n")
        lines.writerow(["sign", *weights[""]])
        lines.writerows([name, *(f"{weight:+.2f}" for weight in one.values())] for name, one in weights.items())
    print(f"written {labeller.WEIGHTS}")


def told(name: str, figures: Mapping[str, float]) -> None:
    """One line."""
    print(f"{name:22s}" + "  ".join(f"{key} {value:.3f}" for key, value in figures.items()))


def fit(given: Mapping[str, Sequence[Row]], also: Iterable[Path], is_written: bool) -> None:
    """Fit weights to all stories that make a claim, and tell what they make of those that they have not seen."""
    everything = [row for some in given.values() for row in some]
    learnt = [*everything, *(row for path in also for row in rows(path))]
    weights, unseen = fitted([row for row in learnt if row["status"] != "opinion"])
    answers = {row["id"]: row for row in unseen}
    for name, some in {**given, "all": everything}.items():
        seen = [row for row in some if row["id"] in answers]
        told(f"unseen {name}", scores(seen, [answers[row["id"]] for row in seen]))
    if is_written:
        write(weights)


def main() -> None:
    """Run it all."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--fit", action="store_true", help="fit weights, and score them on stories held out")
    parser.add_argument("--write", action="store_true", help="put the fitted weights into the package")
    parser.add_argument("--also", type=Path, action="append", default=[], help="further labelled stories to fit to")
    options = parser.parse_args()
    if absent := labelled.absence("basis"):
        sys.exit(absent)
    given = {name: rows(labelled.folder("basis", f"{name}.jsonl")) for name in SETS}
    if options.fit or options.write:
        fit(given, options.also, options.write)
        return
    results = Results()
    everything = [row for some in given.values() for row in some]
    for name, some in {**given, "all": everything}.items():
        figures = scores(some, answered(some))
        told(name, figures)
        results.figures |= {f"{name}_{key}": value for key, value in figures.items()}
    results.took(story=units(everything))
    told("a story", {"units": results.figures["story_units"]})
    fallen = results.fallen("claims")
    print("\n".join(("fallen below the floor:", *fallen)) if fallen else "all floors hold")
    sys.exit(bool(fallen))


if __name__ == "__main__":
    main()
