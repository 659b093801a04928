"""Near-duplicates on labelled pairs: `python -m benchmarks.duplicates [--peers]`.

Reports precision, recall and F1 by category at the threshold in use, the recall of candidate selection, and the CPU
time per story. The baselines are MinHash (rensa, datasketch) and SimHash, each at its best threshold. It also scores
pairs of headlines with summaries, planted duplicates among a thousand documents, and pairs of URLs.

Exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import subprocess
import tempfile
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from aggregator.clusters import ClusterInput, profile
from aggregator.clusters.dedupe.originals import MIN_PROFILE_SIMILARITY
from aggregator.clusters.duplicates import NEAR_DUPLICATE, duplicate_probability
from aggregator.clusters.same_news import StoryText, is_duplicate
from aggregator.clusters.window import StoryWindow, cosine_similarity
from aggregator.utils.urls import canonical
from benchmarks import labelled
from benchmarks.environments import add_peers_option, python_with
from benchmarks.results import Results

PEERS = {"rensa": "rensa==0.5.0", "datasketch": "datasketch==2.0.0", "simhash": "simhash==2.1.2"}
SCRIPT = Path(__file__).parent / "peers" / "sketches.py"
Rows = list[dict[str, Any]]


class DocumentSet:
    """Documents prepared for comparison, as deduplication holds them."""

    def __init__(self, docs: Iterable[Mapping[str, Any]]) -> None:
        self.window = StoryWindow()
        self._texts = {doc["id"]: StoryText(doc["text"], doc.get("title", "")) for doc in docs}
        for doc in docs:
            self.window.put(ClusterInput(doc["id"], profile(doc.get("title", ""), doc["text"])))

    def similarity(self, first: str, second: str) -> float:
        """Return the cosine similarity of two documents, by id."""
        return cosine_similarity(self.window.stories[first], self.window.stories[second])

    def probability(self, first: str, second: str) -> float:
        """Return the probability that they are duplicates; 0 if deduplication would not link them."""
        similarity = self.similarity(first, second)
        pair = self._texts[first], self._texts[second], similarity
        return duplicate_probability(*pair) if similarity >= MIN_PROFILE_SIMILARITY and is_duplicate(*pair) else 0.0


def score_pairs(results: Results, root: Path, folder: Path) -> None:
    """Score our deduplication on the labelled pairs."""
    docs, labelled_pairs = _read_rows(root / "docs.jsonl"), _read_rows(root / "pairs.jsonl")
    started_s = time.process_time()
    documents = DocumentSet(docs)
    rate = len(docs) / (time.process_time() - started_s)
    duplicate_pairs = [pair for pair in labelled_pairs if pair["label"]]
    recall = sum(
        documents.similarity(pair["a"], pair["b"]) >= MIN_PROFILE_SIMILARITY for pair in duplicate_pairs
    ) / len(duplicate_pairs)
    results.record(
        f"{recall:.4f} of the duplicates are candidates, {rate:,.0f} stories per CPU second",
        candidate_recall=recall,
        per_cpu_s=rate,
    )
    started_s = time.process_time()
    scores = [
        {"a": pair["a"], "b": pair["b"], "score": documents.probability(pair["a"], pair["b"])}
        for pair in labelled_pairs
    ]
    print(f"comparison: {len(scores) / (time.process_time() - started_s):,.0f} pairs per CPU second")
    report = _score(root, labelled.write_jsonl(folder / "ours.jsonl", scores), "--threshold", str(NEAR_DUPLICATE))
    by_category = {f"accuracy_{name}": value for name, value in report["acc_by_category"].items()}
    results.record(_format_scores("ours", report), pairs_f1=report["F1"], pairs_precision=report["P"], **by_category)
    for name, value in by_category.items():
        print(f"  {name.removeprefix('accuracy_'):32s} {value:.3f}")


def score_baselines(results: Results, root: Path, folder: Path) -> None:
    """Score the baselines on the same pairs."""
    for name, release in PEERS.items():
        python = python_with(release)
        output_file = folder / f"{name}.jsonl"
        subprocess.run([python, SCRIPT, name, root / "docs.jsonl", root / "pairs.jsonl", output_file], check=True)
        *scores, cost = _read_rows(output_file)
        report = _score(root, labelled.write_jsonl(output_file, scores))
        rate = cost["docs"] / cost["cpu_s"]
        ratio = results.figures["per_cpu_s"] / rate
        results.record(
            f"{_format_scores(name, report)}; {rate:,.0f} stories per CPU second (ours {ratio:.2f} x)",
            **{f"pairs_f1_over_{name}": results.figures["pairs_f1"] / report["F1"]},
        )


def score_headlines(results: Results, root: Path) -> None:
    """Score pairs of headlines with summaries that share wording: duplicates, other reports and boilerplate."""
    with gzip.open(root / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        docs = {row["id"]: row for row in map(json.loads, file)}
    labelled_pairs = [pair for pair in _read_rows(root / "duplicates.jsonl") if pair["same"] is not None]
    documents = DocumentSet([docs[id] for id in sorted({pair[side] for pair in labelled_pairs for side in "ab"})])
    predicted = [documents.probability(pair["a"], pair["b"]) >= NEAR_DUPLICATE for pair in labelled_pairs]
    correct = sum(pair["same"] and is_linked for pair, is_linked in zip(labelled_pairs, predicted, strict=True))
    f1 = 2 * correct / (sum(predicted) + sum(pair["same"] for pair in labelled_pairs))
    results.record(
        f"headlines: {correct} of {sum(predicted)} detected duplicates are correct, F1 {f1:.3f}", headlines_f1=f1
    )


def score_planted_duplicates(results: Results, root: Path) -> None:
    """Score the search for duplicates among a thousand documents, as an index does it."""
    documents = DocumentSet(_read_rows(root / "mccormick_docs.jsonl"))
    candidate_pairs = (
        (first, neighbour.id)
        for first, story in documents.window.stories.items()
        for neighbour in documents.window.neighbours(story)
    )
    predicted = {(min(pair), max(pair)) for pair in candidate_pairs if documents.probability(*pair) >= NEAR_DUPLICATE}
    truth = {
        (min(pair["a"], pair["b"]), max(pair["a"], pair["b"])) for pair in _read_rows(root / "mccormick_pairs.jsonl")
    }
    f1 = 2 * len(predicted & truth) / (len(predicted) + len(truth))
    results.record(
        f"planted: {len(predicted & truth)} of {len(truth)} duplicates, {len(predicted - truth)} false", planted_f1=f1
    )


def score_url_pairs(results: Results, root: Path) -> None:
    """Score URL canonicalisation on labelled pairs."""
    url_pairs = json.loads((root / "url_pairs.json").read_text())
    correct = sum((canonical(pair["a"]) == canonical(pair["b"])) == bool(pair["same"]) for pair in url_pairs)
    results.record(f"URLs: {correct} of {len(url_pairs)} pairs", url_pairs=correct)


def _read_rows(path: Path) -> Rows:
    return [json.loads(line) for line in path.read_text().splitlines()]


def _score(root: Path, scores: Path, *options: str) -> Mapping[str, Any]:
    report: Mapping[str, Any] = json.loads(labelled.run_scorer(root / "evaluate.py", "pairs", root, scores, *options))
    return report


def _format_scores(name: str, report: Mapping[str, Any]) -> str:
    return f"{name}: P {report['P']:.4f} R {report['R']:.4f} F1 {report['F1']:.4f} at {report['threshold']:.2f}"


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_peers_option(parser, "the baselines")
    options = parser.parse_args()
    root, results = labelled.locate("duplicates"), Results()
    with tempfile.TemporaryDirectory() as folder:
        score_pairs(results, root, Path(folder))
        if options.peers:
            score_baselines(results, root, Path(folder))
    score_headlines(results, labelled.locate("stream"))
    score_planted_duplicates(results, root)
    score_url_pairs(results, root)
    results.check_floors("duplicates")


if __name__ == "__main__":
    main()
