"""Counts the messages that a watch sends in seven weeks of real news: python -m benchmarks.alerts [--show]."""

import argparse
import gzip
import json
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from typing import Any

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.watch import Pace, Watch, WatchQueryParser, add_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.query.scope import WatchScope
from benchmarks import labelled
from benchmarks.results import Results

QUERY = 'about:"Ariana Grande" OR about:"Taylor Swift" OR about:"Kanye West"'
PACES: tuple[Pace, ...] = ("15m", "urgent")
FIRST_DAY, END_DAY = date(2024, 9, 28), date(2024, 11, 16)  # the stories' last seven full weeks
MORNING = time(8)
DAY, WEEK = timedelta(days=1), timedelta(days=7)
HISTORY = timedelta(days=14)  # loaded before the first day, for threads and the usual coverage
STEP = timedelta(minutes=30)  # between two crawls, each followed by a check
Message = dict[str, Any]


def read_stories(config: Config, start: datetime, end: datetime) -> Iterator[Story]:
    """Yield the stories of a period, as if each had been found when it was published."""
    pipeline = ReadPipeline.of(config)
    with gzip.open(labelled.locate("newsroom") / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        for row in map(json.loads, file):
            published = datetime.fromisoformat(row["published"])
            if start <= published < end:
                story = parse_story({**row, "language": "en"}, "", published)
                yield pipeline.analyse(replace(story, publisher=row["source"]))


def plan_checks(
    stories: Sequence[Story], people: set[str], start: datetime, end: datetime
) -> Iterator[tuple[datetime, list[Story]]]:
    """Yield the time of each check, with the stories since the previous check.

    To save time, a step is left out if no new story names one of the people, unless it is the morning's.
    """
    arrivals: list[Story] = []
    now = start
    while now < end:
        now += STEP
        new = [story for story in stories if now - STEP <= story.first_seen < now]
        arrivals += new
        is_named = any(person.id in people for story in new for person in story.people)
        if is_named or (new and not people) or now.time() == MORNING:
            yield now, arrivals
            arrivals = []


def replay(folder: Path, watches: Sequence[Watch], start: datetime, end: datetime) -> None:
    """Feed the stories to an index in the folder, and check the watches after each step."""
    config = Config.load().model_copy(update={"timezone": "UTC"})
    stories = list(read_stories(config, start - HISTORY, end))
    with closing(open_index(f"embedded:{folder / 'index'}")) as index:
        index.put([story for story in stories if story.first_seen < start])
        for watch in watches:
            add_watch(index, watch)
        parser = WatchQueryParser.from_config(config, start, index)
        people = [WatchScope.from_query(parser.parse(watch.query).node).people for watch in watches]
        for now, arrivals in plan_checks(stories, set().union(*people) if all(people) else set(), start, end):
            index.put(arrivals)
            check_watches(index, config, now)


def read_messages(path: Path) -> list[Message]:
    return [json.loads(line) for line in path.read_text("utf-8").splitlines()] if path.exists() else []


def select_week(messages: Sequence[Message], start: datetime) -> list[Message]:
    return [message for message in messages if start < datetime.fromisoformat(message["at"]) <= start + WEEK]


def is_urgent(message: Message) -> bool:
    return bool(message["subject"].startswith("[urgent]"))


def print_weeks(regular: Sequence[Message], urgent: Sequence[Message], start: datetime, weeks: int) -> None:
    """Print the message counts of each week, for a watch with the pace 15m (regular) and an urgent one."""
    starts = [start + day * DAY for day in range(7 * (weeks - 1) + 1)]
    busiest = max(starts, key=lambda start: len(select_week(urgent, start)))
    print("week from   15m  urgent  of these sent immediately")
    for first, note in (*((first, "") for first in starts[::7]), (busiest, "the busiest seven days")):
        messages = select_week(urgent, first)
        urgent_count = sum(map(is_urgent, messages))
        print(
            f"{first:%Y-%m-%d} {len(select_week(regular, first)):4} {len(messages):7} {urgent_count:3}  {note}".rstrip()
        )


def print_urgent(messages: Sequence[Message]) -> None:
    for message in messages:
        for alert in message["alerts"]:
            if alert["urgency"]:
                times = f"{message['at'][5:16]} (published {alert['published'][5:16]})"
                print(f"  {times} {alert['urgency']}: {alert['title']}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--first-day", type=date.fromisoformat, default=FIRST_DAY)
    parser.add_argument("--weeks", type=int, help="default: all full weeks from the first day")
    parser.add_argument("--query", action="append", help="may be repeated, for several watches")
    parser.add_argument("--show", action="store_true", help="print the urgent alerts")
    options = parser.parse_args()
    if message := labelled.describe_missing("newsroom"):
        raise SystemExit(message)
    weeks = (END_DAY - options.first_day) // WEEK if options.weeks is None else options.weeks
    if weeks < 1:
        parser.error(f"there is no full week to replay; the stories end before {END_DAY}")
    start, queries = datetime.combine(options.first_day, MORNING, UTC), options.query or [QUERY]
    results = Results()
    with tempfile.TemporaryDirectory() as folder:
        watches = [
            Watch(f"{pace}-{number}", query, (f"file:{folder}",), start, pace)
            for number, query in enumerate(queries)
            for pace in PACES
        ]
        replay(Path(folder), watches, start, start + weeks * WEEK)
        for number, query in enumerate(queries):
            regular, urgent = (read_messages(Path(folder, f"{pace}-{number}.jsonl")) for pace in PACES)
            print(query)
            print_weeks(regular, urgent, start, weeks)
            if query == QUERY:  # the floors are for this watch
                counts = {"regular": len(regular), "urgent": len(urgent), "immediate": sum(map(is_urgent, urgent))}
                weekly = {name: count / weeks for name, count in counts.items()}
                results.record(f"a week: {', '.join(f'{name} {mean:.1f}' for name, mean in weekly.items())}", **weekly)
            if options.show:
                print_urgent(urgent)
    results.check_floors("alerts")


if __name__ == "__main__":
    main()
