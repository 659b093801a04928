"""Scores the first cards of the front page on the labelled days, by the labels that score the digest."""

import gzip
import json
import runpy
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import chdir, closing
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import lxml.html

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.people import load
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
from aggregator.web.context import AppContext
from aggregator.web.html.events import front_page
from aggregator.web.readers import ReaderState
from aggregator.web.views.front import FrontPageParams
from benchmarks import labelled

Row = Mapping[str, Any]


def score_front_pages() -> str:
    """Return the scores as text. Each page is requested in the last second of its day, before later stories exist."""
    with gzip.open(labelled.locate("newsroom", "stories.jsonl.gz"), "rt", encoding="utf-8") as file:
        stories = [json.loads(line) for line in file]
    with labelled.locate("newsroom", "days.jsonl").open(encoding="utf-8") as file:
        days = sorted((json.loads(line) for line in file), key=lambda label: label["day"])
    return format_scores(days, stories, list(_request_pages([label["day"] for label in days], stories)))


def format_scores(days: Sequence[Row], stories: Sequence[Row], pages: Sequence[Sequence[str]]) -> str:
    """Score the headlines of each day's cards (*pages*). The links beneath a card don't count."""
    titles = {story["id"]: _normalise(story["title"]) for story in stories}
    shown_required = required = junk = shown = 0
    for label, headlines in zip(days, pages, strict=True):
        shown_required += sum(any(titles[id] in headlines for id in ids) for ids in label["must"].values())
        required += len(label["must"])
        junk += len({titles[id] for ids in label["junk"].values() for id in ids}.intersection(headlines))
        shown += len(headlines)
    return (
        f"front pages: {shown_required} of {required} required events; {junk} of {shown} junk\n"
        f"front_must {shown_required / required:.3f} front_junk {junk / shown:.3f}"
    )


def read_headlines(context: AppContext) -> list[str]:
    """Return the headlines of the cards that a new reader sees."""
    page = lxml.html.fromstring(bytes(front_page(FrontPageParams(), context, ReaderState()).body).decode())
    return [_normalise("".join(map(str, heading.itertext()))) for heading in page.iterfind(".//article//h2")]


def _request_pages(days: Sequence[str], stories: Sequence[Row]) -> Iterator[list[str]]:
    loader = runpy.run_path(str(labelled.locate("newsroom", "load.py")))
    with tempfile.TemporaryDirectory() as temporary:
        folder, previous = Path(temporary) / "newsroom", ""
        loader["init"](folder)
        for day in days:
            loader["add"](
                folder, [story for story in stories if previous < story["published"][:10] <= day], timedelta()
            )
            previous = day
            yield _request_page(folder, datetime.combine(date.fromisoformat(day), time(23, 59, 59), UTC))


def _request_page(project: Path, now: datetime) -> list[str]:
    with chdir(project):
        config = Config.load()
        with closing(open_configured_index(config)) as index:
            clock = Clock(ZoneInfo("UTC"), now)
            return read_headlines(AppContext(config, index, load(config.people_file), lambda: clock))


def _normalise(title: str) -> str:
    return " ".join(sanitize(title).split())
