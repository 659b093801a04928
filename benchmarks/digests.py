"""How many edits a daily digest needs, on eleven real days: `python -m benchmarks.digests [--errors]`.

An edit removes an item or a link that is junk or a repeat, or adds news that is missing. The grades are model-labelled.
It also scores two watches: one that leaves out a person who is not in the news, and one for ten stars.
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
from aggregator.digest.series import Series
from aggregator.digest.service import DigestService
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.people import load
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.watch.digest_series import open_watch_digests
from aggregator.watch.watch import Watch
from benchmarks import labelled
from benchmarks.results import Results

MIN_ITEMS = 8  # on a day that has at least twice as many pieces of news
STARS = (
    "beyonce", "britney-spears", "jennifer-lopez", "justin-bieber", "kanye-west", "kim-kardashian", "meghan-markle",
    "prince-harry", "rihanna", "taylor-swift",
)  # fmt: skip
QUERIES = {"excluding": '-about:"Greta Garbo"', "stars": " OR ".join(f"about:{id}" for id in STARS)}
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


@dataclass
class SeriesScore:
    """lengths: the items of each digest. news: the pieces that were shown, other than junk."""

    lengths: list[int] = field(default_factory=list)
    edits: list[tuple[str, str]] = field(default_factory=list)
    news: set[str] = field(default_factory=set)

    def count(self, kind: str) -> int:
        return sum(found == kind for found, _ in self.edits)


def read_rows(name: str) -> list[Row]:
    content = labelled.locate("digests", name).read_bytes()
    return [json.loads(line) for line in (gzip.decompress(content) if name.endswith(".gz") else content).splitlines()]


def compose_digests(rows: Sequence[Row], days: Iterable[date]) -> Iterator[tuple[str, Edition]]:
    """Yield each series with its digest of each day, composed and stored before any later story is added.

    "unselected" is `digest --celebrity` for the stars, which has neither a selection nor a memory.
    """
    with tempfile.TemporaryDirectory() as folder, closing(open_index(f"embedded:{folder}/index")) as index:
        config = Config.load().model_copy(update={"digest_dir": Path(folder), "timezone": "UTC"})
        pipeline, last_day = ReadPipeline.of(config), ""
        service = DigestService(index, config, datetime.now(UTC), load(config.people_file))
        for day in days:
            index.put([pipeline.analyse(_parse(row)) for row in rows if last_day < row["published"][:10] <= str(day)])
            index.refresh()
            last_day = str(day)
            yield "general", service.get_digest(day).edition
            yield "unselected", service.for_series(Series(people=STARS)).get_digest(day).edition
            for name, query in QUERIES.items():
                watch = Watch(name, query, ("feed",), service.now, "digest")
                yield name, open_watch_digests(service, watch).get_digest(day).edition


def _parse(row: Row) -> Story:
    record = {key: row[key] for key in ("url", "title", "published", "site")} | {"body": row["text"], "language": "en"}
    return parse_story(record, "", datetime.fromisoformat(row["published"]))


def score_run(run: Row, rows: Sequence[Row], news: Sequence[Row], scores: Mapping[str, SeriesScore]) -> None:
    """Add each day to the score of each series. The digest before the first day is only remembered."""
    stored_urls = {row["id"]: _parse(row).url for row in rows}  # an import repairs "&amp;" in an address
    labels = {stored_urls[id]: label for label in news for id in label["stories"]}
    judges = {series: DigestJudge(labels) for series in scores}
    days = list(map(date.fromisoformat, run["days"]))
    for series, edition in compose_digests(rows, [days[0] - timedelta(days=1), *days]):
        day, judge, score = str(edition.day), judges[series], scores[series]
        known = set(judge.known)
        items = [event.lead.url for event in edition.events] + [brief.url for brief in edition.also]
        links = [link.url for event in edition.events for link in event.related]
        links += [link.url for brief in edition.also for link in brief.related]
        edits = judge.find_edits(items + links, {label["news"] for label in news if label.get("day") == day})
        of_day = {row["id"] for row in rows if row["published"].startswith(day)}
        available = sum(label["grade"] != "junk" and not of_day.isdisjoint(label["stories"]) for label in news)
        if edition.day in days:
            score.lengths.append(len(items))
            score.news |= judge.known - known
            score.edits += edits + [("short", day)] * (min(MIN_ITEMS, available // 2) - len(items))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every edit")
    options = parser.parse_args()
    rows, news = read_rows("stories.jsonl.gz"), read_rows("news.jsonl")
    scores = {series: SeriesScore() for series in ("general", "unselected", *QUERIES)}
    for run in read_rows("runs.jsonl"):
        run_rows, run_news = ([row for row in table if row["run"] == run["run"]] for table in (rows, news))
        score_run(run, run_rows, run_news, scores)
    general, unselected, excluding, stars = scores.values()
    if options.errors:
        print(*(f"{kind:8}{subject}" for kind, subject in general.edits), sep="\n")
        print(*(f"stars: {kind} {subject}" for kind, subject in stars.edits if kind == "repeat"), sep="\n")
    days = len(general.lengths)
    figures = {
        "edits": len(general.edits) / days,
        "must": 1 - general.count("missed") / sum(label["grade"] == "must" for label in news),
        "items": sum(general.lengths) / days,
        "excluding_extra_edits": (len(excluding.edits) - len(general.edits)) / days,
        "stars_kept": len(stars.news & unselected.news) / len(unselected.news),
        "stars_repeats": stars.count("repeat") / days,
        "unselected_repeats": unselected.count("repeat") / days,
    }
    results = Results()
    results.record(", ".join(f"{name} {value:.2f}" for name, value in figures.items()), **figures)
    results.check_floors("digests")


if __name__ == "__main__":
    main()
