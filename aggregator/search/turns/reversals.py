"""The loose rules for English headlines that take back earlier ones. Readers are never told that they do."""

from collections.abc import Sequence
from datetime import timedelta
from functools import lru_cache

from aggregator.clusters.words import CACHE_SIZE, is_negated, negated_words, stems
from aggregator.happenings.detect import detect_happenings, with_english_topics
from aggregator.model import Story
from aggregator.search.headlines.member import Member
from aggregator.search.headlines.wording import has_wording

MAX_EARLIER_TITLES = 20  # the first of an event, which say what its news is
PAUSE = timedelta(hours=6)  # after this, any new word counts, and outlets know of a reversal


def takes_back(title: str, earlier: Sequence[str]) -> bool:
    """Return whether a headline denies or calls off something, or negates what half of the earlier headlines say."""
    if has_wording(title, "reversal"):
        return True
    claims = [other for other in earlier[:MAX_EARLIER_TITLES] if not is_negated(other)] if negated_words(title) else []
    return bool(claims) and 2 * sum(negates(title, claim) for claim in claims) >= len(claims)


def find_reversals(titles: Sequence[str]) -> list[int]:
    """Return the positions of the titles that take back the news.

    titles: in order of publication.
    """
    return [position for position, title in enumerate(titles) if takes_back(title, titles[:position])]


def negates(title: str, other: str) -> bool:
    """Return whether a headline negates what the other headline says.

    It does if the other has the negated word or its happening, or differs only in that word. So "is not dead"
    negates "dies", but "wasn't afraid of death" does not.
    """
    words = negated_words(title)
    if not words or is_negated(other):
        return False
    following = stems(" ".join(words[1:]))
    has_other_verb = len(following) > 1 and following <= stems(other) and len(stems(other) - stems(title)) <= 1
    if stems(words[0]) <= stems(other) or has_other_verb:
        return True
    kinds = _detect_in_word(words[0])
    return bool(kinds) and not set(kinds).isdisjoint(detect_happenings(other))


def reverses(later: Member | Story, earlier: Member | Story) -> bool:
    """Return whether a headline denies or calls off the news of an earlier one, or confirms what that one denied."""
    if takes_back(earlier.title, [later.title]):
        is_opposite = has_wording(later.title, "confirmation") and not is_reversal(later.title)
    else:
        is_opposite = takes_back(later.title, [earlier.title])
    if not is_opposite:
        return False
    is_same_matter = restates(later, [earlier]) or not _english_topics(later).isdisjoint(_english_topics(earlier))
    return is_same_matter or negates(later.title, earlier.title)


def is_reversal(title: str) -> bool:
    """Return whether a headline could take something back. Use `takes_back` if the earlier headlines are known."""
    return takes_back(title, ()) or is_negated(title)


def restates(story: Member | Story, earlier: Sequence[Member | Story]) -> bool:
    """Return whether a headline has a word, other than a name, that most of the earlier ones have."""
    names = (*(person.name for person in story.people), *(mention.text for mention in story.mentions))
    words = stems(story.title) - stems(" ".join(dict.fromkeys(names)))
    return any(2 * sum(word in stems(other.title) for other in earlier) > len(earlier) for word in words)


@lru_cache(maxsize=CACHE_SIZE)
def _detect_in_word(word: str) -> tuple[str, ...]:
    """Return the happenings that a word names. A negated word is compared with each headline of its event."""
    return detect_happenings(word)


def _english_topics(story: Member | Story) -> set[str]:
    return set(with_english_topics(story).happenings if isinstance(story, Story) else story.happenings)
