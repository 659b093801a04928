"""Accuracy and speed of attribution: `python -m benchmarks.attribution [--no-peers]`.

Runs `aggregator attributions` on the labelled stories and the test passages, and compares it with simple cue patterns
for the same outlets. "unread" is a held-out half of the labelled stories, chosen by a hash of their ids, whose errors
were never looked at. Without the labelled data, it uses only the passages. Exits with status 1 if a result misses its
floor.
"""

import argparse
import json
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from statistics import median
from typing import Any

from aggregator.attribution import Attributor, Outlets, load
from benchmarks import labelled
from benchmarks.resources import measure_command
from benchmarks.results import Results
from benchmarks.stopwatch import Stopwatch
from tests.support.attribution_passages import load_passages, score_passages

ROOT = Path(__file__).parent.parent
PASSES = 3  # over all stories when timing our attributor; the median counts
OURS, CUES = "ours", "cues"

Row = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class SystemOutput:
    """The output of a system by story id. words_per_s: in CPU time, without start-up."""

    attributions: Mapping[str, Sequence[Row]]
    words_per_s: float
    thousand_words_units: float = 0.0  # measured only for our own


def is_held_out(row: Row) -> bool:
    """Return whether a story is in the half whose errors were never looked at."""
    return int(sha256(str(row["id"]).encode()).hexdigest(), 16) % 2 == 1


def count_words(rows: Iterable[Row]) -> int:
    """Return the number of words in all titles and texts."""
    return sum(len(f"{row['title']} {row['text']}".split()) for row in rows)


def run_program(command: Sequence[str | Path], inputs: Path | None = None) -> str:
    """Run a program and return its output. Exit if it fails."""
    usage = measure_command(command, cwd=ROOT, stdin_file=inputs)
    if usage.status:
        sys.exit(f"a program exited with status {usage.status}:\n{usage.output[-3000:]}")
    return usage.output


def parse_output(lines: Iterable[str]) -> Mapping[str, Sequence[Row]]:
    """Return the attributions by story id, from JSON Lines {id, attributions}."""
    return {row["id"]: row["attributions"] for row in map(json.loads, lines)}


def run_ours(rows: Sequence[Row], stories: Path, outlets: Outlets) -> SystemOutput:
    """Run `aggregator attributions`. Its speed is measured in this process."""
    output = run_program([sys.executable, "-m", "aggregator", "attributions"], stories)
    attributor = Attributor(outlets)
    watches = [Stopwatch() for _ in range(PASSES)]
    for watch in watches:
        with watch:
            for row in rows:
                attributor.attributions(row["title"], row["text"])
    words = count_words(rows)
    words_per_s = words / median(watch.cpu_s for watch in watches)
    thousand_words_units = 1000 * median(watch.units for watch in watches) / words
    return SystemOutput(parse_output(output.splitlines()), words_per_s, thousand_words_units)


def run_cue_patterns(rows: Sequence[Row], stories: Path, outlets: Outlets) -> SystemOutput:
    """Run the cue patterns, with the unambiguous spellings of our outlets."""
    names, out = stories.with_name("outlets.json"), stories.with_name("cues.jsonl")
    spellings = {
        name.text: outlet.name for outlet in outlets.entries.values() for name in outlet.names if not name.need
    }
    names.write_text(json.dumps(spellings))
    report = json.loads(
        run_program([sys.executable, "-m", "benchmarks.peers.cues", names, stories, out]).splitlines()[-1]
    )
    return SystemOutput(parse_output(out.read_text().splitlines()), count_words(rows) / report["tag_s"])


def score_stories(rows: Sequence[Row], system_output: SystemOutput, folder: Path) -> dict[str, float]:
    """Return the figures of the scorer that comes with the labels."""
    gold = labelled.write_jsonl(folder / "gold.jsonl", rows)
    answers = ({"id": row["id"], "attributions": system_output.attributions[row["id"]]} for row in rows)
    predictions = labelled.write_jsonl(folder / "answers.jsonl", answers)
    report = json.loads(labelled.run_scorer(labelled.locate("attribution", "evaluate.py"), gold, predictions))
    return {
        "story_p": report["document"]["P"],
        "story_r": report["document"]["R"],
        "story_f1": report["document"]["F1"],
        "span_f1": report["span"]["F1"],
        "kind": report["kind_accuracy"] or 0.0,
        "traps": float(report["trap_false_positives"].partition("/")[0]),
    }


def score_test_passages(system_output: SystemOutput, outlets: Outlets) -> dict[str, float]:
    """Return the scores on the invented passages."""
    ids = {item.name: item.id for item in outlets.entries.values()}
    credits: dict[str, dict[str, tuple[str, str | None]]] = {}
    for passage in load_passages():
        passage_credits = credits.setdefault(passage.id, {})
        for item in system_output.attributions[passage.id]:
            name: str = item["outlet"]
            passage_credits.setdefault(ids.get(name, name), (item["kind"], item.get("stance")))
    scores = score_passages(load_passages(), credits)
    return {"p": scores.precision, "r": scores.recall, "kind": scores.kinds, "stance": scores.stances}


def collect_figures(
    rows: Sequence[Row], system_output: SystemOutput, outlets: Outlets, folder: Path
) -> dict[str, float]:
    """Return all scores of one system by name."""
    scores = {f"passages_{name}": score for name, score in score_test_passages(system_output, outlets).items()}
    if rows:
        halves = {"stories": rows, "unread": [row for row in rows if is_held_out(row)]}
        for half, subset in halves.items():
            scores |= {f"{half}_{name}": score for name, score in score_stories(subset, system_output, folder).items()}
    return scores | {"words_per_s": system_output.words_per_s}


def read_labelled_rows() -> list[Row]:
    """Return the labelled stories, or an empty list if the data is missing."""
    if labelled.describe_missing("attribution"):
        return []
    path = labelled.locate("attribution", "attribution.jsonl")
    return [json.loads(line) for line in path.read_text("utf-8").splitlines()]


def print_table(report: Mapping[str, Mapping[str, float]]) -> None:
    """Print one column for each system."""
    print(f"{'':22s}" + "".join(f"{name:>12s}" for name in report))
    for name in report[OURS]:
        is_count = name.endswith(("_traps", "words_per_s"))
        cells = (f"{column[name]:>12,.0f}" if is_count else f"{column[name]:>12.3f}" for column in report.values())
        print(f"{name:22s}" + "".join(cells))


def main() -> None:
    """Print the figures and check the floors."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--no-peers", action="store_true", help="without cue patterns")
    options = parser.parse_args()
    outlets, rows, results = load(), read_labelled_rows(), Results()
    invented = [{"id": passage.id, "title": passage.title, "text": passage.text} for passage in load_passages()]
    unlabelled = [{name: row[name] for name in ("id", "title", "text")} for row in rows]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        inputs = [*invented, *unlabelled]
        stories = labelled.write_jsonl(folder / "stories.jsonl", inputs)
        systems = {OURS: run_ours} if options.no_peers else {OURS: run_ours, CUES: run_cue_patterns}
        outputs = {name: system(inputs, stories, outlets) for name, system in systems.items()}
        report = {name: collect_figures(rows, output, outlets, folder) for name, output in outputs.items()}
    print(f"{len(outlets.entries)} outlets; {len(invented)} passages, {len(rows)} stories, {count_words(inputs)} words")
    print_table(report)
    results.figures |= report[OURS]
    if rows:  # the passages alone are too short to be timed
        results.figures["thousand_words_units"] = outputs[OURS].thousand_words_units
    else:
        print(f"scored only the test passages: {labelled.describe_missing('attribution')}")
    results.check_floors("attribution")


if __name__ == "__main__":
    main()
