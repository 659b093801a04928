"""How many edits a daily digest needs, on eleven real days: `python -m benchmarks.digests [--errors]`.

An edit removes an item or a link that is junk or a repeat, or adds news that is missing. The grades are model-labelled.
It takes about two minutes of CPU, and exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any

from aggregator.config import Config
from aggregator.digest import Edition
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.pipeline.imports import parse_story
from aggregator.pipeline.read_stages import ReadPipeline
from aggregator.watch.digests import DigestService
from benchmarks import labelled
from benchmarks.results import Results

MIN_ITEMS = 8  # on a day that has at least twice as many pieces of news
Row = Mapping[str, Any]


@dataclass
class DigestJudge:
    """Reads consecutive digests. labels: the piece of news of each story, by URL. known: the pieces shown so far."""

    labels: Mapping[str, Row]
    known: set[str] = field(default_factory=set)

    def find_edits(self, urls: Iterable[str], must_haves: set[str]) -> list[tuple[str, str]]:
        """Return the kind and the subject of each edit. A must-have is no repeat on its own day."""
        edits, today = [], set[str]()
        for url in urls:
            label = self.labels.get(url)
            if label is None or label["grade"] == "junk":
                edits.append(("junk", url))
                continue
            if label["news"] in today | (self.known - must_haves):
                edits.append(("repeat", label["news"]))
            today.add(label["news"])
        self.known |= today
        return edits + [("missed", news) for news in sorted(must_haves - self.known)]


def read_rows(name: str) -> list[Row]:
    content = labelled.locate("digests", name).read_bytes()
    return [json.loads(line) for line in (gzip.decompress(content) if name.endswith(".gz") else content).splitlines()]


def compose_digests(rows: Sequence[Row], days: Iterable[date]) -> Iterator[Edition]:
    """Yield the digest of each day, composed and stored before any later story is added."""
    with tempfile.TemporaryDirectory() as folder, closing(open_index(f"embedded:{folder}/index")) as index:
        config = Config.load().model_copy(update={"digest_dir": Path(folder), "timezone": "UTC"})
        pipeline, last_day = ReadPipeline.of(config), ""
        for day in days:
            index.put([pipeline.analyse(_parse(row)) for row in rows if last_day < row["published"][:10] <= str(day)])
            index.refresh()
            last_day = str(day)
            yield DigestService(index, config, datetime.now(UTC)).get_digest(day, None).edition


def _parse(row: Row) -> Story:
    record = {key: row[key] for key in ("url", "title", "published", "site")} | {"body": row["text"], "language": "en"}
    return parse_story(record, "", datetime.fromisoformat(row["published"]))


def score_run(run: Row, rows: Sequence[Row], news: Sequence[Row]) -> Iterator[tuple[int, list[tuple[str, str]]]]:
    """Yield the number of items and the edits of each day. The digest before the first day is only remembered."""
    by_id = {row["id"]: row for row in rows}
    judge = DigestJudge({by_id[id]["url"]: label for label in news for id in label["stories"]})
    days = list(map(date.fromisoformat, run["days"]))
    for edition in compose_digests(rows, [days[0] - timedelta(days=1), *days]):
        day = str(edition.day)
        items = [event.lead.url for event in edition.events] + [brief.url for brief in edition.also]
        links = [link.url for event in edition.events for link in event.related]
        links += [link.url for brief in edition.also for link in brief.related]
        edits = judge.find_edits(items + links, {label["news"] for label in news if label.get("day") == day})
        of_day = {row["id"] for row in rows if row["published"].startswith(day)}
        available = sum(label["grade"] != "junk" and not of_day.isdisjoint(label["stories"]) for label in news)
        if edition.day in days:
            yield len(items), edits + [("short", day)] * (min(MIN_ITEMS, available // 2) - len(items))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every edit")
    options = parser.parse_args()
    rows, news = read_rows("stories.jsonl.gz"), read_rows("news.jsonl")
    lengths, edits = [], []
    for run in read_rows("runs.jsonl"):
        run_rows, run_news = ([row for row in table if row["run"] == run["run"]] for table in (rows, news))
        for length, day_edits in score_run(run, run_rows, run_news):
            lengths.append(length)
            edits += day_edits
    if options.errors:
        print(*(f"{kind:8}{subject}" for kind, subject in edits), sep="\n")
    figures = {
        "edits": len(edits) / len(lengths),
        "must": 1 - sum(kind == "missed" for kind, _ in edits) / sum(label["grade"] == "must" for label in news),
        "items": sum(lengths) / len(lengths),
    }
    results = Results()
    results.record(", ".join(f"{name} {value:.2f}" for name, value in figures.items()), **figures)
    results.check_floors("digests")


if __name__ == "__main__":
    main()
