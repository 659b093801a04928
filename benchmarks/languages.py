"""Scores people tagging on headlines in five other languages, as part of `python -m benchmarks.people`."""

from pathlib import Path

from aggregator.people import Tagger
from aggregator.people.jsonl import tag_lines
from benchmarks import labelled
from benchmarks.results import Results


def score_languages(results: Results, tagger: Tagger, folder: Path) -> None:
    """Print precision, recall and F1 of each language, and of all. folder: where the answers are written."""
    if labelled.describe_missing("people", "languages"):
        return
    root = labelled.locate("people", "languages")
    script, truth, predictions = root / "evaluate.py", root / "headlines.jsonl", folder / "languages.jsonl"
    headlines = labelled.run_scorer(script, truth).splitlines()
    predictions.write_text("".join(f"{line}\n" for line in tag_lines(headlines, tagger)), "utf-8")
    for line in labelled.run_scorer(script, truth, predictions).splitlines()[1:]:
        language, _, p, r, f1 = line.split()
        results.record(f"headlines {language:16s} {p} {r} {f1}", **{f"languages_f1_{language}": float(f1)})
