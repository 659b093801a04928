"""Rates how plainly a headline tells its news, and how central it is among those of its event."""

import math
import re
from collections import Counter
from collections.abc import Sequence
from functools import lru_cache

from aggregator.clusters.words import CACHE_SIZE, is_negated, stems
from aggregator.happenings.news import title_mentions
from aggregator.model import Story
from aggregator.search.headlines.wording import MAX_CHARS, has_wording

# The clarity of a headline is 0, minus these penalties.
TEASER_PENALTY = 1.0
REACTION_PENALTY = 0.5
LENGTH_PENALTY = 0.3
SHOUTING_PENALTY = 0.15  # for each word in capitals and each exclamation mark
MIN_WORDS, MAX_WORDS = 6, 24
MIN_UPDATE_CENTRALITY = 0.5  # a less central headline reverses a side matter, not the event's news
_OPEN_END = re.compile(r"(?::|…|\.\.)\W*$|\?[!?\s]*$")
_OPENING_QUESTION = re.compile(r"(?:Is|Are|Was|Were|Has|Have|Did|Do|Does|Can|Could|Will|Would) [^?:.!]*\?")
_SHOUT = re.compile(r"\b[A-Z]{4,}\b|!")


def find_central(titles: Sequence[str]) -> list[int]:
    """Return the positions of the titles that are about the event's main news, and not a side matter."""
    return [position for position, value in enumerate(rate_centrality(titles)) if value >= MIN_UPDATE_CENTRALITY]


@lru_cache(maxsize=CACHE_SIZE)
def clarity(title: str) -> float:
    """Score how plainly a headline tells its news, with 0 for a plain statement.

    The score is negative for teasing, reporting reactions, shouting, and an unusual length.
    """
    title = title[:MAX_CHARS]
    penalty = SHOUTING_PENALTY * len(_SHOUT.findall(title))
    if is_teaser(title):
        penalty += TEASER_PENALTY
    if has_wording(title, "reaction"):
        penalty += REACTION_PENALTY
    if not MIN_WORDS <= len(title.split()) <= MAX_WORDS:
        penalty += LENGTH_PENALTY
    return -penalty


def is_teaser(title: str) -> bool:
    """Return whether a headline withholds its news."""
    return _OPEN_END.search(title[:MAX_CHARS]) is not None or has_wording(title, "teaser")


def opens_with_question(title: str) -> bool:
    """Return whether a headline opens with a question that it doesn't deny, as in "Is Quill engaged? Pal says so".

    Teasers don't count. This is only used to choose among headlines. Such a story may have news after its question,
    so it is still sent.
    """
    if not _OPENING_QUESTION.match(title[:MAX_CHARS]) or is_teaser(title):
        return False
    return not (is_negated(title) or has_wording(title, "reversal") or has_wording(title, "survival"))


def topic_words(story: Story) -> frozenset[str]:
    """Return the word stems of a story's headline, without the names of people."""
    names = (*(person.name for person in story.people), *(mention.text for mention in title_mentions(story)))
    return stems(story.title) - stems(" ".join(names))


def rate_centrality(titles: Sequence[str]) -> list[float]:
    """Score each title from 0 to 1 by the words that it shares with the others. The one that shares most gets 1."""
    words = [stems(title) for title in titles]
    counts = Counter(word for title_words in words for word in title_words)
    shared = [sum(counts[word] - 1 for word in title_words) / math.sqrt(len(title_words) or 1) for title_words in words]
    most = max(shared, default=0) or 1
    return [value / most for value in shared]
