"""Measures how many celebrities from a fixed list are in the gazetteer, and how many of their other names."""

import csv
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from aggregator.people import Gazetteer
from benchmarks.results import Results

CELEBRITIES_FILE = Path(__file__).with_name("celebrities.csv")


@dataclass(frozen=True, slots=True)
class Celebrity:
    """standing: household, known (in their field) or newcomer. other_names: those that the press also uses."""

    name: str
    field: str
    standing: str
    other_names: tuple[str, ...]


def read_celebrities() -> tuple[Celebrity, ...]:
    lines = (line for line in CELEBRITIES_FILE.read_text("utf-8").splitlines() if not line.startswith("#"))
    return tuple(
        Celebrity(row["name"], row["field"], row["standing"], tuple(filter(None, row["other_names"].split(";"))))
        for row in csv.DictReader(lines)
    )


def report_coverage(results: Results, gazetteer: Gazetteer) -> None:
    """Print how many of the celebrities the gazetteer has, by field and by standing."""
    people = read_celebrities()
    for group in ("field", "standing"):
        for name in dict.fromkeys(getattr(person, group) for person in people):
            members = [person for person in people if getattr(person, group) == name]
            print(f"coverage {name:12s} {_format_counts(_count_matches(members, gazetteer))}")
    counts = _count_matches(people, gazetteer)
    figures = {f"coverage_{part}": counts[part] / counts[f"all {part}"] for part in ("people", "names")}
    results.record(f"coverage of all: {_format_counts(counts)}", **figures)


def _count_matches(people: Iterable[Celebrity], gazetteer: Gazetteer) -> Counter[str]:
    """Count the people and their other names, and how many of each the gazetteer has.

    Another name counts if it resolves to the same person as the main name.
    """
    count: Counter[str] = Counter()
    for person in people:
        matches = set(gazetteer.find(person.name))
        count["people"] += bool(matches)
        count["all people"] += 1
        count["names"] += sum(bool(matches & set(gazetteer.find(name))) for name in person.other_names)
        count["all names"] += len(person.other_names)
    return count


def _format_counts(count: Counter[str]) -> str:
    parts = (f"{count[part]} of {count[f'all {part}']} {part}" for part in ("people", "names"))
    return ", ".join(parts)
