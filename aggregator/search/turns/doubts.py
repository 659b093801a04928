"""Chooses the headline that may take news back where `find_turn` can't tell.

That is one in another language after a death, or an English one with a negation or a refusal. We never say that such a
headline is a denial. It is shown with the news, and the reader judges it.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from aggregator.clusters.words import is_negated
from aggregator.happenings.detect import has_english_headline, headline_language, lower_headline
from aggregator.happenings.patterns import language_pattern
from aggregator.model import Story, is_english_or_unknown
from aggregator.search.headlines.wording import has_wording
from aggregator.search.turns.grave_reversals import find_survivors, reports_survival
from aggregator.search.turns.reversals import negates
from aggregator.utils.printable import comparison_key

_SECTIONS = ("negation", "denial", "alive")  # of a language's patterns, from the weakest sign to the plainest


def find_doubt(death: Story, stories: Iterable[Story]) -> Story | None:
    """Return the plainest of `list_doubts`, and of several the first original."""
    doubts = list_doubts(death, stories)
    return min(doubts, key=lambda story: (-_rate(story), bool(story.duplicate_of), story.time, story.id), default=None)


def find_new_doubt(stories: Iterable[Story], shown: Sequence[Story], covered: Sequence[Story] = ()) -> Story | None:
    """Return the one of these stories that may take back a death which a reader has had.

    A "not" may mean anything, so each such headline is news, until one has said that the person is alive.
    shown: the stories whose headlines the reader has had. covered: others that they count as having had.
    """
    shown_headlines = {comparison_key(story.title) for story in shown}
    new = [story for story in stories if comparison_key(story.title) not in shown_headlines]
    for death in (*shown, *covered):
        doubt = find_doubt(death, new)
        if doubt and not any(map(_says_alive, list_doubts(death, shown))):
            return doubt
    return None


def list_doubts(death: Story, stories: Iterable[Story]) -> list[Story]:
    """Return the stories of a death's event whose headlines may take it back. Other news than a death has none.

    Some outlets are late with a false report, so a headline counts if it follows any report of the event.
    """
    if "death" not in death.happenings or _says_alive(death):
        return []
    event = [story for story in stories if story.event_id == death.event_id]
    reports = [death, *(story for story in event if "death" in story.happenings)]
    return [story for story in event if _may_deny(story, death) and _follows_report(story, reports)]


def is_negative(title: str) -> bool:
    """Return whether an English headline has a negation or a refusal. A cancellation is neither."""
    return is_negated(title) or has_wording(title, "negative")


def choose_later_story(shown: Story, stories: Iterable[Story], zone: ZoneInfo) -> Story | None:
    """Return the latest of these stories with a negative headline after that of *shown*, unless that is negative too.

    One that negates a word of that headline comes first, and an original before any duplicate.
    A retelling doesn't count.
    """
    if is_negative(shown.title) or not is_english_or_unknown(shown.language):
        return None
    negative = (story for story in stories if is_english_or_unknown(story.language) and is_negative(story.title))
    later = [story for story in negative if _is_later(story, shown, zone)]
    candidates = [story for story in later if not _is_retelling(story, shown, zone)]

    def rank(story: Story) -> tuple[bool, bool, datetime, str]:
        return negates(story.title, shown.title), story.duplicate_of is None, story.time, story.id

    return max(candidates, key=rank, default=None)


def _says_alive(story: Story) -> bool:
    """Return whether a headline in any language has words such as "is alive" or "has not died"."""
    return bool(find_survivors(story)) if has_english_headline(story) else _has_words(story, "alive")


def _may_deny(story: Story, death: Story) -> bool:
    if has_english_headline(story):
        return not has_english_headline(death) and reports_survival(story, death)
    return _rate(story) > 0 and not _has_same_headline(story, death)


def _follows_report(story: Story, reports: Sequence[Story]) -> bool:
    """Return whether a story is no earlier than one of the reports, and has a different headline from it.

    The times may be equal, because some outlets give only a date, and some rewrite their own report.
    """
    return any(report.time <= story.time and not _has_same_headline(report, story) for report in reports)


def _rate(story: Story) -> int:
    """Return how plainly a headline denies a death. It is 0 if it has none of the words."""
    if _says_alive(story):
        return len(_SECTIONS)
    return max((rank for rank, section in enumerate(_SECTIONS, 1) if _has_words(story, section)), default=0)


def _has_words(story: Story, section: str) -> bool:
    language = headline_language(story.title, story.language, story.body)
    return language_pattern(language, section).search(lower_headline(story.title)) is not None


def _has_same_headline(story: Story, other: Story) -> bool:
    return comparison_key(story.title) == comparison_key(other.title)


def _is_retelling(story: Story, shown: Story, zone: ZoneInfo) -> bool:
    """Return whether a story is another outlet's of the same day, and doesn't deny the headline of *shown*.

    The "not" or "never" of such a headline is mostly in a quotation or an aside.
    """
    is_same_day = story.local_time(zone).date() == shown.local_time(zone).date()
    is_denial = has_wording(story.title, "denial") or negates(story.title, shown.title)
    return story.site != shown.site and is_same_day and not is_denial


def _is_later(story: Story, shown: Story, zone: ZoneInfo) -> bool:
    """Return whether a story came after another. Within a day, that is unknown if one of them has only a date."""
    if "day" in (story.published_precision, shown.published_precision):
        return story.local_time(zone).date() > shown.local_time(zone).date()
    return story.time > shown.time
