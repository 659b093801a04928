"""Weighted events without stories."""

from aggregator.search.ranking.events import WeightedEvent


def make_weighted_event(
    id: str, weight: float, thread: str | None = None, subjects: frozenset[str] = frozenset(), discount: float = 1.0
) -> WeightedEvent:
    return WeightedEvent((), weight, id=id, thread=thread, subjects=subjects, discount=discount)
