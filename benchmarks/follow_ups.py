"""Follow-ups that reuse old paragraphs: `python -m benchmarks.follow_ups [--errors]`.

Stores real stories a minute apart, and counts the model-labelled pairs that end up with one original. For a follow-up,
that hides news. Exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import tempfile
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import aggregator
from benchmarks import labelled
from benchmarks.results import Results


def find_originals(rows: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Store the stories in this order. Return, by the id of each row, the id of its original or of its own story."""
    start = datetime.now(UTC) - timedelta(minutes=len(rows))
    records = [
        {
            "url": f"https://{row['site']}.example/news/{row['id']}",
            "site": row["site"],
            "title": row["title"],
            "body": row["text"],
            "language": "en",
            "published": (start + timedelta(minutes=number)).isoformat(),
        }
        for number, row in enumerate(rows)
    ]
    with tempfile.TemporaryDirectory() as folder, aggregator.open(f"embedded:{folder}/index") as news:
        stories = news.add(*records)
    return {row["id"]: story.duplicate_of or story.id for row, story in zip(rows, stories, strict=True)}


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="print the headlines of the wrong pairs")
    options = parser.parse_args()
    root, results = labelled.locate("follow-ups"), Results()
    with gzip.open(root / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        rows = sorted(map(json.loads, file), key=lambda row: (not row["at"], row["at"] or "", row["id"]))
    originals, titles = find_originals(rows), {row["id"]: row["title"] for row in rows}
    pairs = [json.loads(line) for line in (root / "pairs.jsonl").read_text(encoding="utf-8").splitlines()]
    for label, figure in (("news", "hidden_news"), ("copy", "copies_found")):
        ids = {(pair["a"], pair["b"]) for pair in pairs if pair["label"] == label}
        linked = {(first, second) for first, second in ids if originals[first] == originals[second]}
        results.record(f"{figure}: {len(linked)} of {len(ids)}", **{figure: len(linked)})
        if options.errors:
            for first, second in sorted(linked if label == "news" else ids - linked):
                print(f"  {titles[first]} | {titles[second]}")
    results.check_floors("follow_ups")


if __name__ == "__main__":
    main()
