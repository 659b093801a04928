"""Reads the labelled units for the happenings classifier. A unit is one headline and one person who is named in it."""

import gzip
import json
import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from typing import Any

from aggregator.model import Mention
from aggregator.utils.wordlists import read_sections
from benchmarks import labelled

LABELS_FILE = Path(__file__).with_name("happening_labels.jsonl")
TEMPLATES_FILE = Path(__file__).with_name("happening_templates.txt")
UNITS_PER_TEMPLATE = 24
GRAVE_KINDS = ("death", "arrest", "lawsuit", "split")
LEGAL_LABELS = ("arrest", "lawsuit", "court")
Row = dict[str, Any]


@dataclass(frozen=True, slots=True)
class LabelledUnit:
    """person: a hash that is the same in all units of a person. mentions: of everybody in the headline.

    label: "none", a kind such as "death", or a kind with "follow-up" or "rumour" after it.
    background: other happenings of the person that the headline mentions, such as an old divorce.
    story: its id, if known.
    """

    headline: str
    person: str
    mentions: tuple[Mention, ...]
    label: str
    background: tuple[str, ...] = ()
    story: str = ""

    def is_news(self, kind: str) -> bool:
        """Return whether the headline reports this happening as new about the person."""
        return self.label == ("court" if kind == "law" else kind)

    def is_current(self, kind: str) -> bool:
        """Return whether the headline is about this happening of the person, as news, follow-up or rumour."""
        return _broaden(kind) == _broaden(self.label.split()[0])

    def is_own(self, kind: str) -> bool:
        """Return whether the happening is the person's, even if it is only background."""
        return self.is_current(kind) or _broaden(kind) in self.background


def _broaden(kind: str) -> str:
    """Map all steps of a legal matter to one kind."""
    return "law" if kind in LEGAL_LABELS else kind


def hash_person(person_id: str) -> str:
    """Return what stands for a person in `LabelledUnit.person`."""
    return sha256(person_id.encode()).hexdigest()[:8]


def read_units() -> list[LabelledUnit]:
    """Return all labelled units. Exit with an error message if the labelled data is missing."""
    rows = [json.loads(line) for line in LABELS_FILE.read_text(encoding="utf-8").splitlines()]
    older = _read_older_units([row for row in rows if row["set"] == "urgent"])
    return [*older, *_read_newer_units([row for row in rows if row["set"] != "urgent"])]


def invent_units() -> Iterator[LabelledUnit]:
    """Fill in the templates, always in the same way."""
    sections, rng = read_sections(TEMPLATES_FILE), random.Random(1)

    def fill(text: str) -> str:
        return re.sub(r"\{(\w+)\}", lambda slot: fill(rng.choice(sections[slot[1]])), text)

    for number, template in enumerate(sections["templates"] * UNITS_PER_TEMPLATE):
        label, _, headline = fill(template.replace("EVENT", rng.choice(GRAVE_KINDS))).partition(": ")
        people = {"NAME": f"invented {number}", "OTHER": "other"}
        names = re.finditer("|".join(people), headline)
        mentions = tuple(mention for name in names for mention in _mentions(people[name[0]], [[*name.span()]]))
        yield LabelledUnit(headline, people["NAME"], mentions, label)


def _read_older_units(additions: list[Row]) -> Iterator[LabelledUnit]:
    """Yield the units that come with the labelled data. additions: their `background`, which that data lacks."""
    backgrounds = {(row["id"], unit["person"]): unit["background"] for row in additions for unit in row["people"]}
    for row in _read_rows(labelled.locate("urgent", "train.jsonl.gz")):
        person = hash_person(row["person_id"])
        mentions = (*_mentions(person, row["spans"]), *_mentions("other", row["other_spans"]))
        label = f"{row['near']['kind']} {row['near']['why']}" if row["near"] else row["label"]
        yield LabelledUnit(row["headline"], person, mentions, label, tuple(backgrounds.get((row["id"], person), ())))


def _read_newer_units(rows: list[Row]) -> Iterator[LabelledUnit]:
    """Yield the units of *rows*, which have the ids of stories and the offsets of names, but no texts."""
    titles = {
        (name, story["id"]): story["title"]
        for name in {row["set"] for row in rows}
        for story in _read_rows(labelled.locate(name, "stories.jsonl.gz"))
    }
    for row in rows:
        headline = titles[row["set"], row["id"]]
        mentions = tuple(mention for unit in row["people"] for mention in _mentions(unit["person"], unit["spans"]))
        for unit in row["people"]:
            background = tuple(unit.get("background", ()))
            yield LabelledUnit(headline, unit["person"], mentions, unit["label"], background, row["id"])


def _mentions(person: str, spans: list[list[int]]) -> list[Mention]:
    return [Mention(person, "title", start, end, "", "labelled", 1.0) for start, end in spans]


def _read_rows(path: Path) -> list[Row]:
    with gzip.open(path, "rt", encoding="utf-8") as file:
        return [json.loads(line) for line in file]
