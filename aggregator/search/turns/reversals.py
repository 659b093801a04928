"""Decides whether an English headline takes back what earlier ones reported."""

from collections.abc import Sequence

from aggregator.clusters.words import is_negated, negated_words, stems
from aggregator.happenings.detect import detect_happenings
from aggregator.search.headlines.wording import has_wording

MAX_EARLIER_TITLES = 20  # the first of an event, which say what its news is


def takes_back(title: str, earlier: Sequence[str]) -> bool:
    """Whether a headline denies or calls off something, or negates what half of the earlier headlines say."""
    if has_wording(title, "reversal"):
        return True
    claims = [other for other in earlier[:MAX_EARLIER_TITLES] if not is_negated(other)] if negated_words(title) else []
    return bool(claims) and 2 * sum(negates(title, claim) for claim in claims) >= len(claims)


def find_reversals(titles: Sequence[str]) -> list[int]:
    """The positions of the titles that take back the news. titles: in order of publication."""
    return [position for position, title in enumerate(titles) if takes_back(title, titles[:position])]


def negates(title: str, other: str) -> bool:
    """Whether the other headline has the negated word, or its happening, or differs only in that word.

    So "is not dead" negates "dies", but "wasn't afraid of death" does not.
    """
    words = negated_words(title)
    if not words or is_negated(other):
        return False
    following = stems(" ".join(words[1:]))
    has_other_verb = len(following) > 1 and following <= stems(other) and len(stems(other) - stems(title)) <= 1
    if stems(words[0]) <= stems(other) or has_other_verb:
        return True
    return any(kind in detect_happenings(other) for kind in detect_happenings(words[0]))
