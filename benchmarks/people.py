"""Quality and speed of people tagging: `python -m benchmarks.people [--peers]`.

Tags the labelled headlines, stories and entity-linking sets with `aggregator people tag`. --peers adds exact matching
of our canonical names, and spaCy's small English model plus a lookup. Prints scores, speed, memory, and the gazetteer's
coverage of a list of celebrities. Without the labelled data it uses only the test passages. Exits with
status 1 if a result misses its floor.
"""

import argparse
import json
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from pathlib import Path

from aggregator.people import Tagger, load
from benchmarks import labelled
from benchmarks.coverage import report_coverage
from benchmarks.environments import add_peers_option
from benchmarks.languages import score_languages
from benchmarks.results import Results
from benchmarks.taggers import Row, TaggerRun, Taggers
from benchmarks.tagging_scores import GENERAL_SETS, GOSSIP_SETS, LabelledSets, Scores, scores_to_figures
from tests.support.people_passages import load_passages, score_passages

PASSAGES_SET = "hard"  # the set of passages written for the tests
OURS = "ours"


def read_test_passages() -> list[Row]:
    """Return the test passages as tagger input."""
    return [
        {"id": f"{PASSAGES_SET}:{passage.id}", "title": passage.title, "text": passage.text}
        for passage in load_passages()
    ]


def score_test_passages(answers: Iterable[str]) -> Scores:
    """Return the scores over all test passages."""
    rows = map(json.loads, answers)
    ids_by_row = ((row["id"], (person["id"] for person in row["celebrities"] if person["id"])) for row in rows)
    ids_by_passage = {name.partition(":")[2]: frozenset(ids) for name, ids in ids_by_row}
    result = score_passages(load_passages(), ids_by_passage)
    p, r = result.precision, result.recall
    return Scores(p, r, 2 * p * r / (p + r) if p + r else 0.0)


def score_tagger(answers: str, sets: LabelledSets | None) -> dict[tuple[str, str], Scores]:
    """Return the scores of one tagger, by set and kind of scoring."""
    lines: dict[bool, list[str]] = {True: [], False: []}
    for line in answers.splitlines():
        lines[line.startswith(f'{{"id": "{PASSAGES_SET}:')].append(line)
    return (sets.score_answers("\n".join(lines[False])) if sets else {}) | {
        (PASSAGES_SET, "open"): score_test_passages(lines[True])
    }


def print_table(runs: Mapping[str, TaggerRun], scores: Mapping[str, Mapping[tuple[str, str], Scores]]) -> None:
    """Print a column per tagger, with precision, recall and F1 for every set, followed by its cost."""
    lines = [("P R F1", list(runs))]
    lines += [(" ".join(row), [str(scores[name][row]) for name in runs]) for row in scores[OURS]]
    lines.append(("words/s per core", [f"{run.words_per_s:,.0f}" for run in runs.values()]))
    lines.append(("built in, CPU s", [f"{run.build_s:.2f}" for run in runs.values()]))
    lines.append(("built from files, CPU s", [f"{run.first_build_s or run.build_s:.2f}" for run in runs.values()]))
    lines.append(("cold start, s", [f"{run.cold_start_s:.2f}" for run in runs.values()]))
    lines.append(("cold start, CPU s", [f"{run.cold_start_cpu_s:.2f}" for run in runs.values()]))
    lines.append(("MiB at the peak", [f"{run.peak_mib:.0f}" for run in runs.values()]))
    for name, cells in lines:
        print(f"{name:26s}" + "".join(f"{cell:>20s}" for cell in cells))


def report_ratios(results: Results, runs: Mapping[str, TaggerRun]) -> None:
    """Report our speed and memory relative to each other tagger."""
    ours = runs[OURS]
    for name, peer in runs.items():
        if peer is not ours:
            ratio = ours.words_per_s / peer.words_per_s
            results.record(
                f"ours: {ratio:.2f} x the words/s of {name}, {ours.cold_start_s / peer.cold_start_s:.2f} x its cold "
                f"start, {ours.peak_mib / peer.peak_mib:.2f} x its memory",
                **{f"words_ratio_{name}": ratio},
            )


def run_taggers(rows: Sequence[Row], folder: Path, with_peers: bool) -> Mapping[str, TaggerRun]:
    """Run all taggers on the same stories."""
    taggers = Taggers(rows, folder)
    runs = {OURS: taggers.run_ours()}
    if with_peers:
        runs |= {"exact": taggers.run_exact(), "spacy": taggers.run_spacy()}
    print(f"{len(rows)} texts of {taggers.word_count} words")
    return runs


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_peers_option(parser, "exact matching and spaCy")
    options = parser.parse_args()
    results = Results()
    missing_data = labelled.describe_missing("people")
    gazetteer = load()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        sets = None if missing_data else LabelledSets((*GOSSIP_SETS, *GENERAL_SETS), gazetteer)
        runs = run_taggers([*read_test_passages(), *(sets.rows if sets else ())], folder, options.peers)
        scores = {name: score_tagger(run.answers, sets) for name, run in runs.items()}
        score_languages(results, Tagger(gazetteer), folder)
    print_table(runs, scores)
    costs = {key: value for key, value in asdict(runs[OURS]).items() if key != "answers"}
    results.figures |= scores_to_figures(scores[OURS]) | costs
    results.figures["build_units"] = runs[OURS].build_s / runs[OURS].unit_s
    results.figures["cold_start_units"] = runs[OURS].cold_start_cpu_s / runs[OURS].unit_s
    report_ratios(results, runs)
    report_coverage(results, gazetteer)
    if missing_data:
        print(f"scored only the test passages: {missing_data}")
    results.check_floors("people")


if __name__ == "__main__":
    main()
