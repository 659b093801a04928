"""Two lenient rules for the later headlines of an event, where a reader prefers a repeat to a miss."""

from collections.abc import Sequence

from aggregator.happenings.news import happening_mentions
from aggregator.happenings.patterns import section_pattern
from aggregator.happenings.rules import HappeningMention
from aggregator.model import Story
from aggregator.ranking.developments import is_denial
from aggregator.ranking.overtaking import DISTINCT_HAPPENINGS
from aggregator.ranking.wording import stems

MIN_NEW_WORDS = 2


def states_first(story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline is the first to state a major happening as a fact.

    The earlier ones may have had it as a rumour, in passing, in a denial, or of somebody else.
    """
    stated = _stated_happenings(story)
    if not stated:
        return False
    if any(map(_presumes_death, earlier)):
        stated = [mention for mention in stated if mention.kind != "death"]
    known = [mention for other in earlier for mention in _stated_happenings(other)]
    return any(not any(_is_same(mention, other) for other in known) for mention in stated)


def has_new_words(story: Story, known_words: set[str]) -> bool:
    """Return whether a headline has enough new words for somebody who watches its event. known_words: stems."""
    return len(stems(story.title) - known_words) >= MIN_NEW_WORDS


def _stated_happenings(story: Story) -> list[HappeningMention]:
    if DISTINCT_HAPPENINGS.isdisjoint(story.happenings) or is_denial(story):
        return []
    return [
        mention for mention in happening_mentions(story) if mention.is_stated and mention.kind in DISTINCT_HAPPENINGS
    ]


def _presumes_death(story: Story) -> bool:
    """Return whether a headline speaks of a death as a fact. A tribute gives that news too, however indirectly."""
    if "death" not in story.happenings or is_denial(story):
        return False
    return "?" not in story.title and not section_pattern("grammar.txt", "rumour").search(story.title.lower())


def _is_same(mention: HappeningMention, other: HappeningMention) -> bool:
    has_other_people = mention.people and other.people and mention.people.isdisjoint(other.people)
    return mention.kind == other.kind and not has_other_people
