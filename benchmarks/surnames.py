"""Whether a surname alone finds a much-covered person: `python -m benchmarks.surnames [--errors]`.

It fills an index for each period of `benchmarks.digests`, and searches for the last word of the 100 names with most
stories. It needs no labels, and exits with status 1 if a result misses its floor.
"""

import argparse
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence

import aggregator
from aggregator.errors import UnknownPerson
from aggregator.python_api.news import NewsIndex
from benchmarks.digests import Row, read_rows
from benchmarks.results import Results

PEOPLE_PER_INDEX = 100
OUTCOMES = ("right", "namesake", "refused", "other")


def judge_surname(news: NewsIndex, person_id: str, name: str) -> str:
    """Return one of OUTCOMES.

    A search is right if it finds at least half of the person's stories. Otherwise it has found a namesake if it has at
    least as many stories as the person.
    """
    expected = {story.id for story in news.search(celebrity=person_id, limit=None)}
    try:
        found = {story.id for story in news.search(celebrity=name.split()[-1], limit=None)}
    except UnknownPerson:
        return "refused"
    if len(found & expected) >= len(expected) / 2:
        return "right"
    return "namesake" if len(found) >= len(expected) else "other"


def judge_period(rows: Sequence[Row]) -> Iterator[tuple[str, str]]:
    """Yield the name and the outcome for each of the most covered people in these stories."""
    with tempfile.TemporaryDirectory() as folder, aggregator.open(f"embedded:{folder}/index") as news:
        news.add(*map(_to_record, rows))
        people = [person for story in news.search(limit=None) for person in story.people if " " in person.name]
        counts = Counter(sorted((person.id, person.name) for person in people))
        for (person_id, name), _ in counts.most_common(PEOPLE_PER_INDEX):
            yield name, judge_surname(news, person_id, name)


def _to_record(row: Row) -> Row:
    return {key: row[key] for key in ("url", "title", "published", "site")} | {"body": row["text"], "language": "en"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every search that is not right")
    options = parser.parse_args()
    rows = read_rows("stories.jsonl.gz")
    counts = dict.fromkeys(OUTCOMES, 0)
    for run in read_rows("runs.jsonl"):
        for name, outcome in judge_period([row for row in rows if row["run"] == run["run"]]):
            counts[outcome] += 1
            if options.errors and outcome != "right":
                print(f"{outcome:10}{name}")
    results = Results()
    results.record(", ".join(f"{outcome} {count}" for outcome, count in counts.items()), **counts)
    results.check_floors("surnames")


if __name__ == "__main__":
    main()
