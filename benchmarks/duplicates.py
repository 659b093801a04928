"""Near-duplicates on labelled pairs: `python -m benchmarks.duplicates [--no-peers]`.

Reports precision, recall and F1 by category at the threshold in use, the recall of candidate selection, and the CPU
time per story. The baselines are MinHash (rensa, datasketch) and SimHash, each at its best threshold. It also scores
pairs of headlines with summaries, planted duplicates among a thousand documents, and pairs of URLs.

Exits with 1 if a score is below its floor.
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
from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability
from aggregator.clusters.window import StoryWindow, cosine_similarity
from aggregator.dedupe.duplicates import MIN_PROFILE_SIMILARITY
from aggregator.text.urls import canonical
from benchmarks import labelled
from benchmarks.environments import python_with
from benchmarks.results import Results

PEERS = {"rensa": "rensa==0.5.0", "datasketch": "datasketch==2.0.0", "simhash": "simhash==2.1.2"}
SCRIPT = Path(__file__).parent / "peers" / "sketches.py"
Rows = list[dict[str, Any]]


class DocumentSet:
    """Documents prepared for comparison, as deduplication holds them."""

    def __init__(self, docs: Iterable[Mapping[str, Any]]) -> None:
        self.window = StoryWindow()
        self._texts = {doc["id"]: ShingledText.of(doc["text"]) for doc in docs}
        for doc in docs:
            self.window.put(ClusterInput(doc["id"], profile(doc.get("title", ""), doc["text"])))

    def resemblance(self, first: str, other: str) -> float:
        """The cosine similarity of two documents, by id."""
        return cosine_similarity(self.window.stories[first], self.window.stories[other])

    def likeness(self, first: str, other: str) -> float:
        """The probability that they are duplicates; 0 if deduplication would not compare them."""
        similar = self.resemblance(first, other)
        return (
            duplicate_probability(self._texts[first], self._texts[other], similar)
            if similar >= MIN_PROFILE_SIMILARITY
            else 0.0
        )


def pairs(results: Results, root: Path, folder: Path) -> None:
    """Score our deduplication on the labelled pairs."""
    docs, labelled_pairs = _rows(root / "docs.jsonl"), _rows(root / "pairs.jsonl")
    started = time.process_time()
    documents = DocumentSet(docs)
    rate = len(docs) / (time.process_time() - started)
    copies = [pair for pair in labelled_pairs if pair["label"]]
    recall = sum(documents.resemblance(pair["a"], pair["b"]) >= MIN_PROFILE_SIMILARITY for pair in copies) / len(copies)
    results.record(
        f"{recall:.4f} of the copies are compared, {rate:,.0f} stories per CPU second",
        candidate_recall=recall,
        per_cpu_s=rate,
    )
    started = time.process_time()
    scores = [
        {"a": pair["a"], "b": pair["b"], "score": documents.likeness(pair["a"], pair["b"])} for pair in labelled_pairs
    ]
    print(f"likeness: {len(scores) / (time.process_time() - started):,.0f} pairs per CPU second")
    scored = _score(root, labelled.write_jsonl(folder / "ours.jsonl", scores), "--threshold", str(NEAR_DUPLICATE))
    by_category = {f"accuracy_{name}": value for name, value in scored["acc_by_category"].items()}
    results.record(_format_scores("ours", scored), pairs_f1=scored["F1"], pairs_precision=scored["P"], **by_category)
    for name, value in by_category.items():
        print(f"  {name.removeprefix('accuracy_'):32s} {value:.3f}")


def peers(results: Results, root: Path, folder: Path) -> None:
    """Score the baselines on the same pairs."""
    for name, release in PEERS.items():
        python = python_with(release)
        out = folder / f"{name}.jsonl"
        subprocess.run([python, SCRIPT, name, root / "docs.jsonl", root / "pairs.jsonl", out], check=True)
        *scores, cost = _rows(out)
        scored = _score(root, labelled.write_jsonl(out, scores))
        rate = cost["docs"] / cost["cpu_s"]
        ratio = results.figures["per_cpu_s"] / rate
        results.record(
            f"{_format_scores(name, scored)}; {rate:,.0f} stories per CPU second (ours {ratio:.2f} x)",
            **{f"pairs_f1_over_{name}": results.figures["pairs_f1"] / scored["F1"]},
        )


def headlines(results: Results, root: Path) -> None:
    """Pairs of headlines with summaries that share wording: copies, other reports, and what an outlet repeats."""
    with gzip.open(root / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        docs = {row["id"]: row for row in map(json.loads, file)}
    labelled_pairs = [pair for pair in _rows(root / "duplicates.jsonl") if pair["same"] is not None]
    documents = DocumentSet([docs[id] for id in sorted({pair[side] for pair in labelled_pairs for side in "ab"})])
    predicted = [documents.likeness(pair["a"], pair["b"]) >= NEAR_DUPLICATE for pair in labelled_pairs]
    right = sum(pair["same"] and is_copy for pair, is_copy in zip(labelled_pairs, predicted, strict=True))
    f1 = 2 * right / (sum(predicted) + sum(pair["same"] for pair in labelled_pairs))
    results.record(f"headlines: {right} of {sum(predicted)} found are copies, F1 {f1:.3f}", headlines_f1=f1)


def planted(results: Results, root: Path) -> None:
    """Copies among a thousand documents, found as in an index."""
    documents = DocumentSet(_rows(root / "mccormick_docs.jsonl"))
    similar = (
        (first, other.id)
        for first, story in documents.window.stories.items()
        for other in documents.window.neighbours(story)
    )
    predicted = {(min(pair), max(pair)) for pair in similar if documents.likeness(*pair) >= NEAR_DUPLICATE}
    truth = {(min(pair["a"], pair["b"]), max(pair["a"], pair["b"])) for pair in _rows(root / "mccormick_pairs.jsonl")}
    f1 = 2 * len(predicted & truth) / (len(predicted) + len(truth))
    results.record(
        f"planted: {len(predicted & truth)} of {len(truth)} copies, {len(predicted - truth)} others", planted_f1=f1
    )


def addresses(results: Results, root: Path) -> None:
    """Score URL canonicalisation on labelled pairs."""
    url_pairs = json.loads((root / "url_pairs.json").read_text())
    right = sum((canonical(pair["a"]) == canonical(pair["b"])) == bool(pair["same"]) for pair in url_pairs)
    results.record(f"addresses: {right} of {len(url_pairs)} pairs", url_pairs=right)


def _rows(path: Path) -> Rows:
    return [json.loads(line) for line in path.read_text().splitlines()]


def _score(root: Path, scores: Path, *more: str) -> Mapping[str, Any]:
    scored: Mapping[str, Any] = json.loads(labelled.run_scorer(root / "evaluate.py", "pairs", root, scores, *more))
    return scored


def _format_scores(name: str, scored: Mapping[str, Any]) -> str:
    return f"{name}: P {scored['P']:.4f} R {scored['R']:.4f} F1 {scored['F1']:.4f} at {scored['threshold']:.2f}"


def main() -> None:
    """Run it all."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--no-peers", action="store_true", help="without those that want an environment of their own")
    options = parser.parse_args()
    root, results = labelled.locate("duplicates"), Results()
    with tempfile.TemporaryDirectory() as folder:
        pairs(results, root, Path(folder))
        if not options.no_peers:
            peers(results, root, Path(folder))
    headlines(results, labelled.locate("stream"))
    planted(results, root)
    addresses(results, root)
    results.check_floors("duplicates")


if __name__ == "__main__":
    main()
