"""Finds the major news that an event would hide because its headline is short.

A headline of a few words shows no language, and scores less than a longer one. It is also mostly a name, so it easily
joins that person's lighter news of the same day, however many outlets have that.
"""

import re
from collections.abc import Sequence

from aggregator.happenings.patterns import section_pattern
from aggregator.model import is_english_or_unknown
from aggregator.ranking.developments import is_denial
from aggregator.ranking.headline import MIN_WORDS, best_title, is_teaser
from aggregator.ranking.member import Member
from aggregator.ranking.reversals import negates
from aggregator.ranking.undoing import refutes_grave_news, undoes
from aggregator.ranking.weight import MAJOR_HAPPENINGS
from aggregator.ranking.wording import Wording, has_wording

_HEARSAY = re.compile(r"\b(?:reportedly|allegedly)\b", re.IGNORECASE)
_DISPUTES: Sequence[Wording] = ("denial", "doubted death")


def find_short_major_news(lead: Member, stories: Sequence[Member], language: str | None) -> Member | None:
    """Return the short headline that must replace an event's lead, or None. language: the reader's.

    If a longer headline reports the same news, the usual rules have already weighed it.
    """
    if not is_english_or_unknown(lead.language) and language != "en":  # `Member` knows major news only in English
        return None
    major = [story for story in stories if _states_major_news(story)]
    weighed = [story for story in major if story is lead or not _is_short(story)]
    known_kinds = {kind for story in weighed for kind in story.happenings}
    new_kinds = ({"death"} if lead.is_major_news else MAJOR_HAPPENINGS) - known_kinds
    candidates = [story for story in major if not new_kinds.isdisjoint(story.happenings)]
    if not candidates:
        return None
    candidates = [story for story in candidates if "death" in story.happenings] or candidates
    candidates = [story for story in candidates if not story.is_copy] or candidates
    best = candidates[best_title([story.title for story in candidates])]
    if lead.at >= best.at and _speaks_of(lead, best):  # it hides nothing, and may deny the news in any words
        return None
    others = (story for story in stories if story is not best and not story.is_withdrawn)
    return None if any(_takes_back(other, best) for other in others) else best


def _states_major_news(story: Member) -> bool:
    if not story.is_major_news or story.is_withdrawn or story.is_promotion:
        return False
    if _HEARSAY.search(story.title):
        return False
    return is_english_or_unknown(story.language) and not is_teaser(story.title)


def _is_short(story: Member) -> bool:
    return not story.language or len(story.title.split()) < MIN_WORDS


def _speaks_of(other: Member, news: Member) -> bool:
    """Return whether another headline has a word for the same happening, whatever it says about it."""
    kinds = MAJOR_HAPPENINGS.intersection(news.happenings)
    return any(section_pattern("headlines.txt", kind).search(other.title.lower()) for kind in kinds)


def _takes_back(other: Member, news: Member) -> bool:
    """Return whether another story denies the news, or reports its outcome. A late repeat doesn't undo a denial."""
    is_disputing = is_denial(other) or any(has_wording(other.title, wording) for wording in _DISPUTES)
    may_answer = other.at >= news.at or _speaks_of(other, news)  # "denies the reports" names no happening
    if (is_disputing and may_answer) or negates(other.title, news.title):
        return True
    if other.story is None or news.story is None:
        return False
    if refutes_grave_news(other.story, news.story):
        return True
    return other.at > news.at and undoes(other.story, news.story, ())
