"""Load the labelled passages that are hard to tag, and score the tagger on them."""

import json
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from aggregator.people import Gazetteer, Tagger

PASSAGES = Path(__file__).parents[1] / "people" / "hard.jsonl"
FLOORS = PASSAGES.with_name("hard_floors.toml")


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


def load_passages() -> tuple[HardPassage, ...]:
    """Return all passages, in file order."""
    return tuple(
        HardPassage(row["id"], row["class"], row["title"], row["text"], frozenset(row["people"]), frozenset(row["not"]))
        for row in map(json.loads, PASSAGES.read_text("utf-8").splitlines())
    )


def load_floors() -> Mapping[str, Mapping[str, float]]:
    """Return the minimum precision and recall of each class."""
    return tomllib.loads(FLOORS.read_text("utf-8"))


def find_label_errors(passage: HardPassage, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Report ids that are not in the gazetteer, or that are labelled both present and absent."""
    labelled_ids = passage.people | passage.traps
    unknown_ids = sorted(person_id for person_id in labelled_ids if person_id not in gazetteer.entries)
    unknown = (f"{passage.id}: {person_id!r} is not in the gazetteer" for person_id in unknown_ids)
    both = (
        f"{passage.id}: {person_id!r} is labelled both present and absent"
        for person_id in sorted(passage.people & passage.traps)
    )
    return (*unknown, *both)


def tag_passages(passages: Iterable[HardPassage], tagger: Tagger) -> Mapping[str, frozenset[str]]:
    """Return the ids of the people tagged in each passage, by passage id."""
    return {
        passage.id: frozenset(person.id for person in tagger.tag(passage.title, passage.text).people)
        for passage in passages
    }


def score_passages(passages: Iterable[HardPassage], tagged_ids: Mapping[str, frozenset[str]]) -> ClassScores:
    """Return precision and recall over all passages together. Each is 1 if there is nobody to find or tag."""
    correct, false_positives, false_negatives = 0, 0, 0
    errors = []
    for passage in passages:
        extra, missing = tagged_ids[passage.id] - passage.people, passage.people - tagged_ids[passage.id]
        correct += len(passage.people) - len(missing)
        false_positives += len(extra)
        false_negatives += len(missing)
        if extra or missing:
            errors.append(f"{passage.id}: too many {sorted(extra)}, missing {sorted(missing)}")
    return ClassScores(_ratio(correct, false_positives), _ratio(correct, false_negatives), tuple(errors))


def _ratio(correct: int, wrong: int) -> float:
    return correct / (correct + wrong) if correct + wrong else 1.0
