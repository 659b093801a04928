"""Load the labelled passages with credits, and score the attributor on them.

They were labelled before the attributor was run on them. The celebrities are invented, and the outlets are real.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from aggregator.attribution import Attributor

PASSAGES = Path(__file__).parents[1] / "attribution" / "passages.jsonl"


@dataclass(frozen=True, slots=True)
class CreditPassage:
    """A passage with its labels.

    credits: the kind of source, by outlet id. stance: the stance on the claim, by outlet id, if the text gives one.
    traps: the ids of outlets that are named, or seem to be, but are not credited.
    """

    id: str
    kind: str
    title: str
    text: str
    credits: Mapping[str, str]
    stance: Mapping[str, str]
    traps: frozenset[str]


@dataclass(frozen=True, slots=True)
class CreditScores:
    """Precision and recall of the credited outlets, and the accuracy of their kinds and stances."""

    precision: float
    recall: float
    kinds: float
    stances: float
    errors: tuple[str, ...]


def load_passages() -> tuple[CreditPassage, ...]:
    """Return all passages, in file order."""
    return tuple(
        CreditPassage(
            row["id"], row["class"], row["title"], row["text"], row["credits"], row["stance"], frozenset(row["not"])
        )
        for row in map(json.loads, PASSAGES.read_text("utf-8").splitlines())
    )


def score_passages(
    passages: Iterable[CreditPassage], predictions: Mapping[str, Mapping[str, tuple[str, str | None]]]
) -> CreditScores:
    """Score the predictions, which hold a kind and a stance for each passage id and outlet."""
    correct, false_positives, false_negatives, correct_kinds, correct_stances, stance_count = 0, 0, 0, 0, 0, 0
    errors = []
    for passage in passages:
        prediction = predictions[passage.id]
        correct_outlets = prediction.keys() & passage.credits.keys()
        correct += len(correct_outlets)
        false_positives += len(prediction) - len(correct_outlets)
        false_negatives += len(passage.credits) - len(correct_outlets)
        correct_kinds += sum(prediction[outlet][0] == passage.credits[outlet] for outlet in correct_outlets)
        if passage.stance or passage.kind == "stance":
            stance_count += len(correct_outlets)
            correct_stances += sum(prediction[outlet][1] == passage.stance.get(outlet) for outlet in correct_outlets)
        if prediction.keys() != passage.credits.keys():
            errors.append(f"{passage.id}: found {sorted(prediction)}, expected {sorted(passage.credits)}")
    return CreditScores(
        _ratio(correct, false_positives),
        _ratio(correct, false_negatives),
        _ratio(correct_kinds, correct - correct_kinds),
        _ratio(correct_stances, stance_count - correct_stances),
        tuple(errors),
    )


def find_credits(
    passages: Iterable[CreditPassage], attributor: Attributor
) -> dict[str, dict[str, tuple[str, str | None]]]:
    """Return the kind and stance of the first credit to each outlet, by passage id and outlet."""
    predictions: dict[str, dict[str, tuple[str, str | None]]] = {}
    for passage in passages:
        predictions[passage.id] = {}
        for credit in attributor.attributions(passage.title, passage.text):
            predictions[passage.id].setdefault(credit.outlet_id or credit.outlet, (credit.kind, credit.stance))
    return predictions


def _ratio(correct: int, wrong: int) -> float:
    return correct / (correct + wrong) if correct + wrong else 1.0
