"""Indexes the sets of real news from which cases are drawn."""

import gzip
import json
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.people import Gazetteer, load
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from benchmarks import labelled

BATCH_SIZE = 200  # stories that are grouped at once, as after a crawl


@dataclass(frozen=True, slots=True)
class NewsSet:
    """The stories of one folder of the labelled data, or those of one part of it.

    since: the first day, in ISO 8601.
    has_daily_news: it has enough stories a day for trends. is_for_events_only: it gives only timelines and denials.
    """

    folder: str
    description: str
    part: str | None = None
    since: str = ""
    has_daily_news: bool = False
    is_for_events_only: bool = False


NEWS_SETS = {
    "newsroom": NewsSet("newsroom", "headlines and summaries of seven outlets, autumn 2024.", has_daily_news=True),
    "ent2023": NewsSet(
        "year",
        "headlines and summaries of nine outlets, June to October 2023.",
        "ent2023",
        "2023-06-01",
        has_daily_news=True,
    ),
    "whole2018": NewsSet("year", "whole texts of gossip outlets, 2017.", "whole2018"),
    "outlets": NewsSet(
        "outlets",
        "whole texts of several outlets on the same days. Only timelines and denials in events are drawn from it.",
        is_for_events_only=True,
    ),
}


@dataclass(frozen=True, slots=True)
class IndexedNews:
    """A set of news in an open index. stories: all of them, oldest first."""

    source: NewsSet
    config: Config
    index: Index
    gazetteer: Gazetteer
    stories: list[Story]


@contextmanager
def open_news(name: str, folder: Path) -> Iterator[IndexedNews]:
    """Open the index of a set in this folder, after filling it if it is empty."""
    source = NEWS_SETS[name]
    config = Config.load()
    with closing(open_index(f"embedded:{folder / 'index'}")) as index:
        if not index.counts().stories:
            _fill(index, _read_rows(source), ReadPipeline.of(config))
        yield IndexedNews(source, config, index, load(config.people_file), list(index.scan(Everything())))


def _read_rows(source: NewsSet) -> list[Mapping[str, Any]]:
    """Return the stories of a set, oldest first, without those that the rules for showing labels were chosen with."""
    with labelled.locate("labels", "labels.jsonl").open(encoding="utf-8") as lines:
        graded = {label["id"] for label in map(json.loads, lines) if label["set"] == source.folder}
    with gzip.open(labelled.locate(source.folder, "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        rows = [row for row in map(json.loads, lines) if source.part in (None, row.get("set"))]
    rows = [row for row in rows if row["published"] >= source.since]
    if not source.is_for_events_only:  # an event needs all of its stories
        rows = [row for row in rows if row["id"] not in graded]
    return sorted(rows, key=lambda row: row["published"])


def _fill(index: Index, rows: list[Mapping[str, Any]], pipeline: ReadPipeline) -> None:
    for start in range(0, len(rows), BATCH_SIZE):
        index.put([pipeline.analyse(_parse(row)) for row in rows[start : start + BATCH_SIZE]])
        index.refresh()


def _parse(row: Mapping[str, Any]) -> Story:
    record = {key: row[key] for key in ("url", "title", "published", "site")}
    record |= {"body": row["text"], "language": "en", "publisher": row.get("source")}
    return parse_story(record, "", datetime.fromisoformat(row["published"]))
