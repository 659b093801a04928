"""Loads the passages that were written for the hard cases, and scores the tagger on each class of them."""

import json
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from aggregator.people import Gazetteer, Tagger

PASSAGES = Path(__file__).with_name("hard.jsonl")
FLOORS = Path(__file__).with_name("hard_floors.toml")


@dataclass(frozen=True, slots=True)
class HardPassage:
    """A labelled passage. people: the ids of everyone in it. traps: the ids of people who only seem to be in it."""

    id: str
    kind: str
    title: str
    text: str
    people: frozenset[str]
    traps: frozenset[str]


@dataclass(frozen=True, slots=True)
class ClassScores:
    """The scores of one class. errors: a message for each passage with an extra or a missing person."""

    precision: float
    recall: float
    errors: tuple[str, ...]


def passages() -> tuple[HardPassage, ...]:
    """All passages, in file order."""
    return tuple(
        HardPassage(p["id"], p["class"], p["title"], p["text"], frozenset(p["people"]), frozenset(p["not"]))
        for p in map(json.loads, PASSAGES.read_text("utf-8").splitlines())
    )


def floors() -> Mapping[str, Mapping[str, float]]:
    """The minimum precision and recall of each class."""
    return tomllib.loads(FLOORS.read_text("utf-8"))


def find_label_errors(passage: HardPassage, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Report ids that are not in the gazetteer, or that are labelled both present and absent."""
    named = passage.people | passage.traps
    unknown_ids = sorted(person_id for person_id in named if person_id not in gazetteer.entries)
    unknown = (f"{passage.id}: {person_id!r} is not in the gazetteer" for person_id in unknown_ids)
    both = (
        f"{passage.id}: {person_id!r} is labelled both present and absent"
        for person_id in sorted(passage.people & passage.traps)
    )
    return (*unknown, *both)


def tag_passages(labelled: Iterable[HardPassage], tagger: Tagger) -> Mapping[str, frozenset[str]]:
    """The ids of the people tagged in each passage, by passage id."""
    return {p.id: frozenset(person.id for person in tagger.tag(p.title, p.text).people) for p in labelled}


def scored(labelled: Iterable[HardPassage], tagged_ids: Mapping[str, frozenset[str]]) -> ClassScores:
    """Precision and recall over the people of all passages together; 1 where there is nobody to find or tag."""
    correct, false_positives, false_negatives = 0, 0, 0
    errors = []
    for passage in labelled:
        extra, missing = tagged_ids[passage.id] - passage.people, passage.people - tagged_ids[passage.id]
        correct += len(passage.people) - len(missing)
        false_positives += len(extra)
        false_negatives += len(missing)
        if extra or missing:
            errors.append(f"{passage.id}: too many {sorted(extra)}, missing {sorted(missing)}")
    return ClassScores(_share(correct, false_positives), _share(correct, false_negatives), tuple(errors))


def _share(correct: int, wrong: int) -> float:
    return correct / (correct + wrong) if correct + wrong else 1.0
