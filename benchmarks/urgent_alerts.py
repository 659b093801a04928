"""Prints the urgent alerts that watches for 200 people send in two weeks of real news, for review.

Run `python -m benchmarks.urgent_alerts`. The classifier is not trained on these weeks.
"""

import argparse
import gzip
import json
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.watch import Watch, add_watch
from aggregator.watch.checks import check_watches
from benchmarks import labelled
from benchmarks.alerts import read_messages
from benchmarks.results import Results

START, END = datetime(2020, 6, 8, tzinfo=UTC), datetime(2020, 6, 23, tzinfo=UTC)
STEP = timedelta(hours=4)  # between two crawls, each followed by a check
PEOPLE, PEOPLE_PER_WATCH = 200, 10


def read_stories(config: Config) -> Iterator[Story]:
    """Yield the stories, as if each had been found when it was published."""
    pipeline = ReadPipeline.of(config)
    with gzip.open(labelled.locate("stream") / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        for row in map(json.loads, file):
            if row["published"] and START <= (published := datetime.fromisoformat(row["published"])) < END:
                yield pipeline.analyse(parse_story({**row, "language": "en"}, "", published))


def plan_watches(stories: Sequence[Story], folder: Path) -> Iterator[Watch]:
    """Yield watches for the most covered people."""
    counts = Counter(person for story in stories for person in story.subject_ids)
    people = sorted(counts, key=lambda person: (-counts[person], person))[:PEOPLE]
    for first in range(0, len(people), PEOPLE_PER_WATCH):
        query = " OR ".join(f"celebrity:{person}" for person in people[first : first + PEOPLE_PER_WATCH])
        yield Watch(f"people-{first}", query, (f"file:{folder}",), START, "urgent")


def replay(folder: Path) -> None:
    config = Config.load().model_copy(update={"timezone": "UTC"})
    stories = list(read_stories(config))
    with closing(open_index(f"embedded:{folder / 'index'}")) as index:
        for watch in plan_watches(stories, folder):
            add_watch(index, watch)
            print(watch.name, watch.query)
        for step in range((END - START) // STEP):
            now = START + (step + 1) * STEP
            index.put([story for story in stories if now - STEP <= story.first_seen < now])
            check_watches(index, config, now)
    print(len(stories), "stories")


def main() -> None:
    argparse.ArgumentParser(description=__doc__).parse_args()
    with tempfile.TemporaryDirectory() as folder:
        replay(Path(folder))
        alerts = [
            (alert["urgency"], path.stem, message["at"], alert["title"])
            for path in Path(folder).glob("*.jsonl")
            for message in read_messages(path)
            for alert in message["alerts"]
        ]
    for urgency, watch, at, title in sorted(alerts):
        if urgency:
            print(urgency, watch, at[5:16], title)
    results, counts = Results(), Counter(urgency or "daily" for urgency, *_ in alerts)
    results.record(str(dict(counts)), deaths=counts["death"], urgent=len(alerts) - counts["daily"])
    results.check_floors("urgent_alerts")


if __name__ == "__main__":
    main()
