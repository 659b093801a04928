"""Decides which events suit a digest, by the people that it is limited to, and by its reader's language and wishes."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from aggregator.digest.unlisted_people import tag_printed_people
from aggregator.model import Story
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.people import headline_describes, keep_naming
from aggregator.search.ranking.reader import ReaderProfile, is_foreign


def keep_suitable(
    events: Sequence[WeightedEvent], people: Collection[str], reader: ReaderProfile, language: str
) -> list[WeightedEvent]:
    """Return the events that suit the reader, and the people to whom the digest is limited, if any.

    Events without a story in the reader's language get no weight, so they come last, in the order of the ranking.
    """
    if people:
        events = _keep_about([_tag_event(event, people) for event in events], people)
    readable, foreign = [], []
    for event in events:
        if not reader.include_rumours and is_rumour(event.stories):
            continue
        if all(is_foreign(story, language) for story in event.stories):
            foreign.append(replace(event, weight=0))
        else:
            readable.append(event)
    return readable + foreign


def _tag_event(event: WeightedEvent, people: Collection[str]) -> WeightedEvent:
    return replace(event, stories=tuple(tag_printed_people(story, people) for story in event.stories))


def _keep_about(events: Sequence[WeightedEvent], people: Collection[str]) -> list[WeightedEvent]:
    """Return the events with a headline that names one of the people, then those whose headlines only describe one."""
    by_id = {event.id: event for event in keep_naming(events, people)}
    for event in events:
        describing = tuple(story for story in event.stories if headline_describes(story, people))
        if describing:
            by_id.setdefault(event.id, replace(event, stories=describing))
    return list(by_id.values())


def is_rumour(stories: Sequence[Story]) -> bool:
    """Return whether these stories of one event rest only on unnamed sources, as far as they have labels."""
    labels = {story.evidence.label for story in stories if story.evidence}
    return bool(labels) and labels <= {"unnamed_source", "reportedly"}
