"""Whether a digest of twelve people says what was written about each: `python -m benchmarks.by_person [--errors]`.

It loads two real days of each of two sets, shifted so that the second is yesterday, and draws lists of people from the
program's own tags: four much covered ones, six whom one or two stories name (half of them only in passing), and two
without a story. It writes their digest with `--celebrity` and with a watch. `scorers/by_person.py` explains the
figures. It takes about 90 seconds of CPU, and exits with status 1 if a result misses its floor.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from random import Random

from benchmarks import labelled
from benchmarks.commands import RUNNER_SCRIPT
from benchmarks.results import Results
from benchmarks.scorers.by_person import SHARES, DigestScorer, Row, list_roles
from benchmarks.scorers.rows import read_objects

SETS = (("tabloid", "tabloid", date(2020, 9, 19)), ("recent", "aug2025", date(2025, 8, 7)))  # folder, set, first day
ROSTERS_PER_DAY = 2
MAX_DAY_CHARS = 700_000  # of text, which keeps the run short
ONE_DAY = timedelta(days=1)


def run(project: Path, *arguments: object, stdin: str = "", now: datetime | None = None) -> str:
    """Run a command in a folder, and return its output. Exits if it fails. now: sets its clock."""
    program = ["-c", RUNNER_SCRIPT, now.isoformat()] if now else ["-m", "aggregator"]
    command = [sys.executable, *program, *map(str, arguments)]
    process = subprocess.run(command, cwd=project, input=stdin, capture_output=True, encoding="utf-8", check=False)
    if process.returncode:
        sys.exit(f"{' '.join(command)} ended with status {process.returncode}:\n{process.stderr[-2000:]}")
    return process.stdout


def list_records(rows: Sequence[Row], day: date, shift: timedelta) -> Iterator[str]:
    """Yield the first stories of a day, as lines for `index add`."""
    room = MAX_DAY_CHARS
    for row in rows:
        if not row["published"].startswith(str(day)):
            continue
        room -= len(row["text"] or "")
        if room < 0:
            return
        yield format_record(row, datetime.fromisoformat(row["published"]) + shift)


def format_record(row: Row, published: datetime) -> str:
    """Return a story as a line for `index add`."""
    record = {name: row[name] for name in ("title", "url", "site")}
    return json.dumps(record | {"body": row["text"], "language": "en", "published": published.isoformat()}) + "\n"


def export_stories(project: Path) -> list[Row]:
    return [json.loads(line) for line in run(project, "export", "--format", "jsonl").rstrip().split("\n")]


def list_names(stories: Iterable[Row]) -> dict[str, str]:
    """Return the name of each listed person in these stories, by id."""
    return {person["id"]: person["name"] for story in stories for person in story["people"] if person["id"]}


def draw_roster(random: Random, stories: Sequence[Row], known_ids: Iterable[str]) -> list[str]:
    """Return the ids of twelve people. stories: those of one day."""

    def pick(ids: Iterable[str], count: int) -> list[str]:
        candidates = sorted(ids)
        return random.sample(candidates, min(count, len(candidates)))

    news = [story for story in stories if not story["promotion"] and not story["duplicate_of"]]
    named = Counter(id for story in news for id in list_roles(story))
    about = Counter(id for story in news for id, role in list_roles(story).items() if role == "about")
    stars = pick(sorted(about, key=lambda id: (-about[id], id))[:10], 4)
    seldom = {id for id in named if named[id] <= 2}.difference(stars)
    mentioned = pick(seldom.difference(about), 3)
    with_news = pick(seldom.intersection(about), 6 - len(mentioned))
    absent = set(known_ids).difference(id for story in stories for id in list_roles(story))
    return stars + with_news + mentioned + pick(absent, 2)


def score_set(project: Path, rows: Sequence[Row], first_day: date, seed: str, scorer: DigestScorer) -> None:
    """Create a project with two days of stories, and score the digests of their rosters."""
    yesterday = datetime.now(UTC).date() - ONE_DAY
    shift = yesterday - ONE_DAY - first_day
    records = [*list_records(rows, first_day, shift), *list_records(rows, first_day + ONE_DAY, shift)]
    run(project.parent, "init", project, "--empty")
    run(project, "index", "add", "-", stdin="".join(records))
    stories = export_stories(project)
    names = list_names(stories)
    for day_number, day in enumerate((yesterday - ONE_DAY, yesterday)):
        of_day = [story for story in stories if story["published"].startswith(str(day))]
        for number in range(ROSTERS_PER_DAY):
            ids = draw_roster(Random(f"{seed} {project.name} {day_number} {number}"), of_day, names)
            watch, query = f"clients-{day_number}-{number}", " OR ".join(f"celebrity:{id}" for id in ids)
            run(project, "watch", "add", watch, query, "--pace", "digest", "--to", "feed")
            for options in ([f"--celebrity={id}" for id in ids], [f"--watch={watch}"]):
                if day == yesterday and number == 0:  # this one follows a stored digest
                    run(project, "digest", *options, "--date", day - ONE_DAY, "--format", "markdown")
                digest = run(project, "digest", *options, "--date", day, "--format", "markdown", "--out", "-")
                scorer.add(digest, {id: names[id] for id in ids}, of_day, stories)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every fault")
    parser.add_argument("--seed", default="1", help="draw other people")
    options = parser.parse_args()
    scorer = DigestScorer()
    with tempfile.TemporaryDirectory() as temporary:
        for folder, name, first_day in SETS:
            rows = read_objects(labelled.locate(folder, "stories.jsonl.gz")).values()
            of_set = [row for row in rows if row["set"] == name]
            score_set(Path(temporary) / name, of_set, first_day, options.seed, scorer)
    if options.errors:
        print(*scorer.faults, sep="\n")
    results = Results()
    for name in SHARES:
        right, tried = scorer.right[name], scorer.tried[name]
        results.record(f"{name} {right} of {tried}", **{name: right / tried})
    for name in ("false", "twice"):
        faults = scorer.tried[name] - scorer.right[name]
        results.record(f"{name} {faults}", **{name: faults})
    words = sum(scorer.words) / len(scorer.words)
    results.record(f"words {words:.0f}", words=words)
    results.check_floors("by_person")


if __name__ == "__main__":
    main()
