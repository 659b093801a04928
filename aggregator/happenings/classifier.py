"""Decides whether a happening in an English headline is a person's own, and whether it is new.

Each of the two questions has a logistic regression. `python -m benchmarks.train_happenings` writes their weights.
"""

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Literal

from aggregator.happenings.features import extract_features
from aggregator.happenings.grammar import Headline
from aggregator.utils.wordlists import read_sections

WEIGHTS_FILE = Path(__file__).parent / "data" / "weights.txt"
CLASSIFIED_KINDS = ("death", "arrest", "lawsuit", "split", "law", "engaged", "married", "pregnant", "birth", "health")
# news: it is theirs and new. own: it is theirs, but a follow-up, a rumour or background. none: it isn't theirs.
Verdict = Literal["news", "own", "none"]


@dataclass(frozen=True, slots=True)
class HappeningClassifier:
    """weights: those for "own" and for "news", by feature. thresholds: probabilities, for "own" and for each kind."""

    vocabulary: frozenset[str]
    weights: Mapping[str, tuple[float, float]]
    thresholds: Mapping[str, float]

    def classify(self, headline: Headline, person: str, kind: str) -> Verdict:
        """Return the verdict on whether a headline reports this kind of happening as the person's own, and as new.

        kind: one of CLASSIFIED_KINDS.
        """
        features = extract_features(headline, person, kind, self.vocabulary)
        return self.decide(kind, *self.score(features)) if features else "none"

    def score(self, features: Iterable[str]) -> tuple[float, float]:
        """Return the probabilities that the happening is the person's own, and that it is both their own and new."""
        weights = [self.weights[feature] for feature in features if feature in self.weights]
        own = _logistic(math.fsum(weight for weight, _ in weights))
        return own, own * _logistic(math.fsum(weight for _, weight in weights))

    def decide(self, kind: str, own: float, news: float) -> Verdict:
        if news >= self.thresholds[kind]:
            return "news"
        return "own" if own >= self.thresholds["own"] else "none"


@cache
def load_classifier() -> HappeningClassifier:
    """Load the classifier from the weights file that ships with the program."""
    sections = read_sections(WEIGHTS_FILE)
    weights = (line.split("\t") for line in sections["weights"])
    return HappeningClassifier(
        vocabulary=frozenset(sections["vocabulary"]),
        weights={feature: (float(own), float(news)) for feature, own, news in weights},
        thresholds={name: float(value) for name, value in map(str.split, sections["thresholds"])},
    )


def _logistic(score: float) -> float:
    return (1 + math.tanh(score / 2)) / 2  # unlike exp, tanh cannot overflow
