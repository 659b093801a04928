"""Clusters on labelled events: `python -m benchmarks.clusters [--no-peers]`.

First the events of the labelled days of a stream of headlines with summaries, after the two weeks before each day:
precision, recall and F1 of pairs of stories, at the threshold in use and at those beside it. Then events in whole
texts, with their siblings (another fire in the same state, another fight of the same boxer) and without: B-cubed F1,
the mean of ten orders of the stream, beside a single pass over TF-IDF with scikit-learn, at the threshold that suits it
best. Exits 1 if a floor fell.
"""

import argparse
import gzip
import json
import random
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, date, datetime, timedelta
from itertools import combinations
from pathlib import Path
from statistics import mean
from typing import Any

from aggregator.clusters import ClusterInput, assign_events, events, profile
from aggregator.model import TaggedPerson
from aggregator.people import tagger
from benchmarks import labelled
from benchmarks.environments import python_with
from benchmarks.results import Results

ORDERS = 10
HISTORY = timedelta(days=14)
BESIDE = (-0.04, -0.02, 0.02, 0.04)  # of the threshold
NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)
PEER = "scikit-learn==1.9.1"
SCRIPT = Path(__file__).parent / "peers" / "centroids.py"
SIBLING = "plus"  # at the end of the label of an event that was added because it looks like another
Row = Mapping[str, Any]
Streams = Mapping[str, Sequence[Sequence[Row]]]


def days(results: Results, root: Path) -> None:
    """The labelled days of the stream."""
    with gzip.open(root / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        rows = [row for row in map(json.loads, file) if row["published"] and row["country"] != "in"]
    labels = [json.loads(line) for line in (root / "clusters.jsonl").read_text("utf-8").splitlines()]
    people = {row["id"]: tagger().tag(row["title"], row["text"]).people for row in rows}
    for day in [one["day"] for one in labels if "stories" in one]:
        since = str(date.fromisoformat(day) - HISTORY)
        began = time.process_time()
        told = [_told(row, people[row["id"]]) for row in rows if since <= row["published"][:10] <= day]
        found = assign_events(told)
        cost_ms = 1000 * (time.process_time() - began) / len(told)
        events_of_day = [one for one in labels if one["day"] == day and "event" in one]
        stories = next(one["stories"] for one in labels if one["day"] == day and "stories" in one)
        precision, recall, f1 = pairs(stories, events_of_day, found)
        results.tell(
            f"{day}: P {precision:.3f} R {recall:.3f} F1 {f1:.3f}, {cost_ms:.2f} ms a story",
            day_precision=precision,
            day_f1=f1,
        )
        usual = events.SAME_EVENT
        for step in BESIDE:
            events.SAME_EVENT = usual + step
            results.tell(f"  at {usual + step:.2f}: F1 {pairs(stories, events_of_day, assign_events(told))[2]:.3f}")
        events.SAME_EVENT = usual


def pairs(stories: Sequence[str], labels: Sequence[Row], found: Mapping[str, str]) -> tuple[float, float, float]:
    """Precision, recall and F1 of pairs of stories in one event; pairs that the labels leave open do not count."""
    event = {story: one["event"] for one in labels for story in one["same"]}
    open_pairs = {frozenset(pair) for one in labels for pair in combinations((*one["same"], *one["open"]), 2)}
    right = wrong = missed = 0
    for pair in combinations(stories, 2):
        one, other = pair
        is_same, is_joined = one in event and event[one] == event.get(other), found[one] == found[other]
        if is_same or frozenset(pair) not in open_pairs:
            right, wrong, missed = (
                right + (is_same and is_joined),
                wrong + (is_joined and not is_same),
                missed + (is_same and not is_joined),
            )
    precision, recall = right / ((right + wrong) or 1), right / ((right + missed) or 1)
    return precision, recall, 2 * precision * recall / ((precision + recall) or 1)


def _told(row: Row, people: Sequence[TaggedPerson]) -> ClusterInput:
    at = datetime.fromisoformat(row["published"])
    return ClusterInput(row["id"], profile(row["title"], row["text"], people), at, at)


def streams(rows: Sequence[Row]) -> Streams:
    """The orders in which the stories come, with siblings and without."""
    alone = [row for row in rows if not row["cluster"].endswith(SIBLING)]
    return {
        name: [random.Random(seed).sample(part, len(part)) for seed in range(ORDERS)]
        for name, part in (("siblings", rows), ("alone", alone))
    }


def ours(results: Results, rows: Sequence[Row], orders: Streams, root: Path, folder: Path) -> None:
    """The events of whole texts; they have no dates, so that each is told a minute after the one before."""
    began = time.process_time()
    profiles = {row["id"]: profile(row["title"], row["text"]) for row in rows}
    cost_ms = 1000 * (time.process_time() - began) / len(rows)
    slowest_ms = 0.0
    for name, streams in orders.items():
        began = time.process_time()
        found = []
        for stream in streams:
            at = {row["id"]: NOON + timedelta(minutes=number) for number, row in enumerate(stream)}
            found.append(assign_events([ClusterInput(id, profiles[id], moment, moment) for id, moment in at.items()]))
        join_ms = 1000 * (time.process_time() - began) / sum(map(len, streams))
        scores = [_scored(root, folder, clusters, stream) for clusters, stream in zip(found, streams, strict=True)]
        results.tell(f"ours, {name}: {_shown(scores)}, a join takes {join_ms:.2f} ms", **{name: _f1(scores)})
        slowest_ms = max(cost_ms + join_ms, slowest_ms)
    results.tell(f"a profile takes {cost_ms:.2f} ms")
    results.took(story=slowest_ms / 1000)


def peer(results: Results, orders: Streams, root: Path, folder: Path) -> None:
    """The other on the same orders, each at its best threshold over all of them."""
    python, out = python_with(PEER), folder / "peer.jsonl"
    for name, streams in orders.items():
        by_threshold: dict[float, list[Row]] = defaultdict(list)
        for stream in streams:
            subprocess.run([python, SCRIPT, labelled.write_lines(folder / "stories.jsonl", stream), out], check=True)
            found: dict[float, dict[str, str]] = defaultdict(dict)
            for row in map(json.loads, out.read_text().splitlines()):
                found[row["threshold"]][row["id"]] = row["cluster"]
            for threshold, clusters in found.items():
                by_threshold[threshold].append(_scored(root, folder, clusters, stream))
        best = max(by_threshold, key=lambda threshold: _f1(by_threshold[threshold]))
        over = results.figures[name] - _f1(by_threshold[best])
        results.tell(f"TF-IDF, {name}: {_shown(by_threshold[best])} at {best}", **{f"{name}_over_tfidf": over})


def _scored(root: Path, folder: Path, clusters: Mapping[str, str], stream: Sequence[Row]) -> Row:
    gold = labelled.write_lines(folder / "gold.jsonl", stream)
    given = ({"id": id, "cluster": cluster} for id, cluster in clusters.items())
    answers = labelled.write_lines(folder / "answers.jsonl", given)
    scored: Row = json.loads(labelled.scored(root / "evaluate.py", "clusters", gold, answers))["bcubed"]
    return scored


def _f1(scores: Iterable[Row]) -> float:
    return mean(float(score["F1"]) for score in scores)


def _shown(scores: Sequence[Row]) -> str:
    return " ".join(f"{name} {mean(score[name] for score in scores):.3f}" for name in ("P", "R", "F1"))


def main() -> None:
    """Run it all."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--no-peers", action="store_true", help="without those that want an environment of their own")
    options = parser.parse_args()
    root, results = labelled.folder("duplicates"), Results()
    rows = [json.loads(line) for line in (root / "stories.jsonl").read_text().splitlines()]
    orders = streams(rows)
    days(results, labelled.folder("stream"))
    with tempfile.TemporaryDirectory() as folder:
        ours(results, rows, orders, root, Path(folder))
        if not options.no_peers:
            peer(results, orders, root, Path(folder))
    fallen = results.fallen("clusters")
    print("\n".join(("fallen below the floor:", *fallen)) if fallen else "all floors hold")
    sys.exit(bool(fallen))


if __name__ == "__main__":
    main()
