"""Explains to a reader why a story is in an event."""

from collections import Counter
from collections.abc import Sequence

from aggregator.clusters.window import WindowStory

MAX_NAMED_TERMS = 6


def explain_match(story: WindowStory, others: Sequence[WindowStory]) -> str:
    """The heaviest shared terms and the time to the nearest story: "shares zoo, lion; 3 h apart"."""
    shared: Counter[str] = Counter()
    gaps_hours = []
    for other in others:
        shared.update({term: weight * other.terms[term] for term, weight in story.terms.items() if term in other.terms})
        if story.hours is not None and other.hours is not None:
            gaps_hours.append(abs(story.hours - other.hours))
    parts = []
    if terms := sorted(shared, key=lambda term: (-shared[term], term))[:MAX_NAMED_TERMS]:
        parts.append(f"shares {', '.join(terms)}")
    if gaps_hours:
        parts.append(f"{min(gaps_hours):.0f} h apart")
    return "; ".join(parts)
