"""Compares the headlines of an event. The best one says most plainly what its outlets report now."""

import math
import re
from collections import Counter
from collections.abc import Container, Sequence
from functools import lru_cache

from aggregator.clusters.words import CACHE_SIZE, is_negated, stems
from aggregator.happenings.news import title_mentions
from aggregator.model import Story
from aggregator.search.ranking.reversals import find_reversals
from aggregator.search.ranking.wording import MAX_CHARS, has_wording

# A headline scores up to 1 for sharing the words of the others, minus these penalties.
TEASER_PENALTY = 1.0
OVERTAKEN_PENALTY = 0.6
REACTION_PENALTY = 0.5
LENGTH_PENALTY = 0.3
SHOUTING_PENALTY = 0.15  # for each word in capitals and each exclamation mark
MAJOR_BONUS = 0.25  # for naming a death, an engagement or the like, where others only allude to it
MIN_WORDS, MAX_WORDS = 6, 24
MIN_UPDATE_CENTRALITY = 0.5  # a less central headline reverses a side matter, not the event's news
_OPEN_END = re.compile(r"(?::|…|\.\.)\W*$|\?[!?\s]*$")
_OPENING_QUESTION = re.compile(r"(?:Is|Are|Was|Were|Has|Have|Did|Do|Does|Can|Could|Will|Would) [^?:.!]*\?")
_SHOUT = re.compile(r"\b[A-Z]{4,}\b|!")


def best_title(titles: Sequence[str], major: Container[int] = (), bonuses: Sequence[float] = ()) -> int:
    """The position of the best of an event's titles, which are in order of publication. The earliest wins a tie.

    major: the positions of the titles that have a major happening. bonuses: added to the score of each title.
    """
    if len(titles) == 1:
        return 0
    centralities = _centralities(titles)
    overtaken = find_overtaken(titles)

    def score(position: int) -> float:
        penalty = OVERTAKEN_PENALTY if position in overtaken else 0
        penalty += TEASER_PENALTY if opens_with_question(titles[position]) else 0
        bonus = (MAJOR_BONUS if position in major else 0) + (bonuses[position] if bonuses else 0)
        return round(centralities[position] + clarity(titles[position]) + bonus - penalty, 9)

    return max(range(len(titles)), key=score)


def find_overtaken(titles: Sequence[str]) -> set[int]:
    """The positions of the titles that don't reflect the latest reversal, or a confirmation that followed it.

    titles: in order of publication. A later title without the reversal is overtaken too: outlets repeat old news.
    """
    reversals = set(find_reversals(titles))
    if not reversals or reversals.isdisjoint(central := find_central(titles)):
        return set()
    confirmations = {position for position, title in enumerate(titles) if has_wording(title, "confirmation")}
    latest = max((reversals | confirmations).intersection(central))
    return set(range(len(titles))) - (reversals if latest in reversals else confirmations - reversals)


def find_central(titles: Sequence[str]) -> list[int]:
    """The positions of the titles that are about the event's news, and not a side matter."""
    return [position for position, value in enumerate(_centralities(titles)) if value >= MIN_UPDATE_CENTRALITY]


@lru_cache(maxsize=CACHE_SIZE)
def clarity(title: str) -> float:
    """0 for a plain statement. Negative for teasing, reporting reactions, shouting, and an unusual length."""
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
    """Whether a headline withholds its news."""
    return _OPEN_END.search(title[:MAX_CHARS]) is not None or has_wording(title, "teaser")


def opens_with_question(title: str) -> bool:
    """Whether a headline that is no teaser is like "Is Quill engaged? Pal says so", and doesn't deny what it asks.

    This only chooses among headlines. Such a story may have news after its question, so it is still sent.
    """
    if not _OPENING_QUESTION.match(title[:MAX_CHARS]) or is_teaser(title):
        return False
    return not (is_negated(title) or has_wording(title, "reversal") or has_wording(title, "survival"))


def topic_words(story: Story) -> frozenset[str]:
    """The stems of a story's headline, without the names of people."""
    names = (*(person.name for person in story.people), *(mention.text for mention in title_mentions(story)))
    return stems(story.title) - stems(" ".join(names))


def _centralities(titles: Sequence[str]) -> list[float]:
    """How many of its words each title shares with the others, relative to the title that shares most."""
    words = [stems(title) for title in titles]
    counts = Counter(word for title_words in words for word in title_words)
    shared = [sum(counts[word] - 1 for word in title_words) / math.sqrt(len(title_words) or 1) for title_words in words]
    most = max(shared, default=0) or 1
    return [value / most for value in shared]
