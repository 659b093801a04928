"""Chooses the turning points of a thread among its events."""

import math
from bisect import bisect_right
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Self

from aggregator.clusters.words import stems
from aggregator.happenings.news import title_mentions
from aggregator.model import Story, ThreadEvent
from aggregator.search.headlines.clarity import clarity
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.weight import news_weight
from aggregator.search.sourcing.citations import denial_of

MIN_TURNING_POINTS, MAX_TURNING_POINTS = 5, 10
EVENTS_PER_TURNING_POINT = 3
OFF_TOPIC_FACTOR = 0.3  # for a headline that names none of the thread's main people
SAME_DAY = timedelta(hours=18)
SAME_DAY_FACTOR = 0.5  # for each turning point that is as close in time
LATEST_PERIOD = timedelta(days=2)


@dataclass(frozen=True, slots=True, eq=False)
class RatedEvent:
    """An event with its importance, and the stems of its headline."""

    event: ThreadEvent
    weight: float
    words: frozenset[str]

    @classmethod
    def from_stories(cls, event_id: str, stories: Sequence[Story], people: Collection[str], title: Story) -> Self:
        """Build an event of a thread from its stories, and weigh it as a possible turning point.

        stories: at least one. people: the ids of the thread's main people.
        title: the story whose headline is the thread's title.
        """
        quotable = [story for story in stories if not story.is_withdrawn] or stories
        lead = title if title in stories else choose_headline(quotable)
        event = ThreadEvent(
            id=event_id,
            headline=lead.title,
            headline_id=lead.id,
            site=lead.site,
            url=lead.url,
            language=lead.language,
            at=lead.time,
            size=len(stories),
            outlets=len({story.site for story in stories}),
            denial=denial_of(lead, stories),
        )
        weight = news_weight(quotable) * 2 ** clarity(lead.title) if not lead.is_withdrawn else 0.0
        if not any(mention.person in people for mention in title_mentions(lead)):
            weight *= OFF_TOPIC_FACTOR
        return cls(event, weight, frozenset(stems(lead.title)))


def choose_turning_points(events: Sequence[RatedEvent], title: RatedEvent) -> tuple[ThreadEvent, ...]:
    """Return the main events of a thread, newest first, each with the minor ones that followed it as `related`.

    They are the title's event, the main one of the last days, and then the most important ones that add a new day
    and new words.
    """
    events = sorted(events, key=lambda rated: (rated.event.at, rated.event.id))
    count = min(max(len(events) // EVENTS_PER_TURNING_POINT, MIN_TURNING_POINTS), MAX_TURNING_POINTS, len(events))
    latest = [rated for rated in events if rated.event.at >= events[-1].event.at - LATEST_PERIOD]
    chosen = list(dict.fromkeys((title, max(latest, key=lambda rated: rated.weight))))
    while len(chosen) < count:
        others = (rated for rated in events if rated not in chosen)
        chosen.append(max(others, key=lambda rated: _added_value(rated, chosen)))

    points = [rated.event for rated in events if rated in chosen]
    related: list[list[ThreadEvent]] = [[] for _ in points]
    for rated in reversed(events):
        if rated not in chosen:
            following = bisect_right(points, rated.event.at, key=lambda point: point.at)
            related[max(0, following - 1)].append(rated.event)
    return tuple(replace(point, related=tuple(minor)) for point, minor in zip(points, related, strict=True))[::-1]


def _added_value(rated: RatedEvent, chosen: Sequence[RatedEvent]) -> float:
    same_day = sum(abs(rated.event.at - other.event.at) < SAME_DAY for other in chosen)
    overlap = max(
        len(rated.words & other.words) / math.sqrt(len(rated.words) * len(other.words) or 1) for other in chosen
    )
    return rated.weight * SAME_DAY_FACTOR**same_day * (1 - overlap)
