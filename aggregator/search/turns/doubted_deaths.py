"""Finds the headline that may take back a death where `find_turn` can't tell, because it reads only English.

We never say that such a headline is a denial. It is shown with the death, and the reader judges it.
"""

from collections.abc import Iterable, Sequence

from aggregator.happenings.detect import has_english_headline, headline_language, lower_headline
from aggregator.happenings.patterns import language_pattern
from aggregator.model import Story
from aggregator.search.turns.grave_reversals import find_survivors, reports_survival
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


def _says_alive(story: Story) -> bool:
    """Return whether a headline in any language has words such as "is alive" or "has not died"."""
    return bool(find_survivors(story)) if has_english_headline(story) else _has_words(story, "alive")


def _may_deny(story: Story, death: Story) -> bool:
    if has_english_headline(story):
        return not has_english_headline(death) and reports_survival(story, death)
    return _rate(story) > 0 and not _has_same_headline(story, death)


def _follows_report(story: Story, reports: Sequence[Story]) -> bool:
    """The times may be equal, because some outlets give only a date, and some rewrite their own report."""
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
