"""Lets the own news of chosen people rank before the stories that only mention them."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from aggregator.digest.chosen import Appearance, DayAppearances, find_appearances
from aggregator.digest.contents.items import DigestEvent
from aggregator.digest.contents.quotes import summarise_event
from aggregator.digest.selection import DayStories
from aggregator.model import Story
from aggregator.search.event_stories import group_by_event
from aggregator.search.ranking.events import WeightedEvent

# How close a story is to the chosen people. Less is closer.
IN_HEADLINE, IN_TEXT, IN_PASSING = range(3)


def keep_closest(day: DayStories) -> list[Story]:
    """Return the stories that may give an event its weight and its headline: of each event, the closest ones.

    Otherwise a person's story could stand behind another's headline, or borrow the weight of a stranger's news.
    """
    stories: list[Story] = []
    for members in group_by_event((*day.stories, *day.duplicates)).values():
        distance = _measure_event(members, day.appearances)
        stories += (story for story in members if _measure_story(story, day.appearances) <= distance)
    return stories


def sort_own_first(events: Iterable[WeightedEvent], day: DayStories) -> list[WeightedEvent]:
    return sorted(events, key=lambda event: _measure_event(event.stories, day.appearances))


def is_own_event(event: WeightedEvent, day: DayStories) -> bool:
    return _measure_event(event.stories, day.appearances) < IN_PASSING


def drop_shown_mentions(shown: Iterable[Story], events: Iterable[WeightedEvent], day: DayStories) -> list[Story]:
    """Return the shown stories that can make these events old news. A mention can't do that to a person's own."""
    own_event_ids = {event.id for event in events if is_own_event(event, day)}

    def counts(story: Story) -> bool:
        return story.event_id not in own_event_ids or any(each.is_about for each in find_appearances(story, day.chosen))

    return list(filter(counts, shown))


def check_summary(event: DigestEvent, stories: Collection[Story], day: DayStories) -> DigestEvent:
    """Return the event with a summary from its lead, if the one from another story doesn't name the lead's people."""
    summary = event.summary
    if summary is None or summary.story == event.lead.id:
        return event
    in_lead = day.appearances.of_story(event.lead.id)
    people = {each.person for each in in_lead if each.is_about} or {each.person for each in in_lead}
    named = {each.person for each in day.appearances.of_story(summary.story) if _is_named_in(summary.sentence, each)}
    if people <= named:
        return event
    lead = next(story for story in stories if story.id == event.lead.id)
    return replace(event, summary=summarise_event((), lead))


def _is_named_in(sentence: str, appearance: Appearance) -> bool:
    story = appearance.story
    start = story.body.find(sentence)
    mentions = (mention for mention in story.mentions if mention.field == "body" and mention.person in appearance.ids)
    return start >= 0 and any(start <= mention.start < start + len(sentence) for mention in mentions)


def _measure_event(stories: Sequence[Story], appearances: DayAppearances) -> int:
    """Return the distance of the closest original. Duplicates alone make no event."""
    originals = (story for story in stories if not story.duplicate_of)
    return min((_measure_story(story, appearances) for story in originals), default=IN_PASSING)


def _measure_story(story: Story, appearances: DayAppearances) -> int:
    found = appearances.of_story(story.id)
    if any(each.is_own for each in found):
        return IN_HEADLINE
    return IN_TEXT if any(each.is_about for each in found) else IN_PASSING
