"""Whether each story about a chosen person is in their morning digest once: `python -m benchmarks.complete [--errors]`.

It replays three real mornings of each of two sets. At 06:55 UTC the stories until then are added, except every tenth,
which comes a morning late. At 07:00 a watch on 15 people and one on 100 write their digests. `scorers/complete.py`
explains the figures. It takes about 80 seconds of CPU, and exits with status 1 if a result misses its floor.
"""

import argparse
import tempfile
from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from random import Random

from benchmarks import labelled
from benchmarks.by_person import MAX_DAY_CHARS, ONE_DAY, SETS, export_stories, format_record, list_names, run
from benchmarks.results import Results
from benchmarks.scorers.by_person import Row, list_roles
from benchmarks.scorers.complete import FIGURES, CompletenessScorer, WatchHistory
from benchmarks.scorers.rows import read_objects

MORNINGS = 3
WATCHES = {"small": (5, 10), "large": (30, 70)}  # the numbers of the most covered people, and of others
IMPORT_LEAD = timedelta(minutes=5)  # before the digest
LATE_STEP = 10


def parse_published(story: Row) -> datetime:
    published = datetime.fromisoformat(story["published"])
    return published.astimezone(UTC) if published.tzinfo else published.replace(tzinfo=UTC)


def list_arrivals(rows: Sequence[Row], first_day: date, mornings: Sequence[datetime]) -> dict[datetime, list[Row]]:
    """Return the stories to add on each morning. A day's text is limited by leaving out stories at random."""
    arrivals: dict[datetime, list[Row]] = defaultdict(list)
    chars_by_day: Counter[date] = Counter()
    for number, row in enumerate(Random(0).sample(rows, len(rows))):
        published = parse_published(row)
        later_mornings = [morning for morning in mornings if published < morning - IMPORT_LEAD]
        if number % LATE_STEP == 0:
            later_mornings = later_mornings[1:]
        chars_by_day[published.date()] += len(row["text"] or "")
        if later_mornings and published.date() >= first_day and chars_by_day[published.date()] <= MAX_DAY_CHARS:
            arrivals[later_mornings[0]].append(row)
    return {morning: sorted(arrivals[morning], key=parse_published) for morning in mornings}


def draw_people(random: Random, stories: Sequence[Row], star_count: int, other_count: int) -> list[str]:
    """Return the ids of the most covered people, and of some others whom the stories name."""
    about = Counter(id for story in stories for id, role in list_roles(story).items() if role == "about")
    stars = sorted(about, key=lambda id: (-about[id], id))[:star_count]
    others = sorted({id for story in stories for id in list_roles(story)}.difference(stars))
    return stars + random.sample(others, min(other_count, len(others)))


def score_set(project: Path, rows: Sequence[Row], first_day: date, seed: str, scorer: CompletenessScorer) -> None:
    """Create a project, and score the digests of its mornings."""
    mornings = [datetime.combine(first_day + ONE_DAY * (number + 1), time(7), UTC) for number in range(MORNINGS)]
    run(project.parent, "init", project, "--empty", "--timezone", "UTC")
    people: dict[str, list[str]] = {}
    histories: dict[str, WatchHistory] = defaultdict(WatchHistory)
    earlier_urls: set[str] = set()
    for morning, arrivals in list_arrivals(rows, first_day, mornings).items():
        records = "".join(format_record(row, parse_published(row)) for row in arrivals)
        if records:
            run(project, "index", "add", "-", stdin=records, now=morning - IMPORT_LEAD)
        stories = [story for story in export_stories(project) if not story["promotion"]]
        night = [story for story in stories if parse_published(story).date() == morning.date()]
        due = [story for story in stories if story not in night and story["url"] not in earlier_urls]
        earlier_urls.update(story["url"] for story in due)
        names = list_names(stories)
        for watch, counts in WATCHES.items():
            if watch not in people:
                people[watch] = draw_people(Random(f"{seed} {project.name} {watch}"), due, *counts)
                query = f"celebrity:({' OR '.join(people[watch])})"
                run(project, "watch", "add", watch, query, "--pace=digest", "--to=feed", now=morning - IMPORT_LEAD)
            file = project / "var" / "digests" / f"{watch}.md"  # the reader gets a file, which the next day goes by
            run(project, "digest", "--watch", watch, "--out", file, now=morning)
            table = run(project, "digest", "--watch", watch, "--format=csv", "--out=-", now=morning)
            watched = {id: names[id] for id in people[watch]}
            scorer.check_morning(file.read_text("utf-8"), table, watched, due, night, histories[watch])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every fault")
    parser.add_argument("--seed", default="1", help="draw other people")
    options = parser.parse_args()
    scorer = CompletenessScorer()
    with tempfile.TemporaryDirectory() as temporary:
        for folder, name, first_day in SETS:
            rows = read_objects(labelled.locate(folder, "stories.jsonl.gz")).values()
            of_set = [row for row in rows if row["set"] == name]
            score_set(Path(temporary) / name, of_set, first_day, options.seed, scorer)
    if options.errors:
        print(*scorer.faults, sep="\n")
    results = Results()
    for name in FIGURES:
        results.record(f"{name} {scorer.wrong[name]} of {scorer.tried[name]}", **{name: scorer.wrong[name]})
    results.figures["stories"] = scorer.tried["lost"]
    results.check_floors("complete")


if __name__ == "__main__":
    main()
