"""Groups a list of stories into events without an index."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from itertools import groupby

from aggregator.clusters.assigning import EventGrouper
from aggregator.clusters.window import MAX_SPAN, ClusterInput


def assign_events(stories: Iterable[ClusterInput]) -> Mapping[str, str]:
    """Group stories into events, and return the event id of each story, by story id.

    Stories are processed day by day, so that the words of each day are weighted by the days before it. Stories
    without a date come first.
    """
    event_ids: dict[str, str] = {}
    recent: list[ClusterInput] = []
    for day, group in groupby(sorted(stories, key=_day), key=_day):
        new_stories = list(group)
        recent = [story for story in recent if story.at is None or day - story.at.date() <= MAX_SPAN]
        grouper = EventGrouper([replace(story, seen=story.at, event=event_ids[story.id]) for story in recent], day)
        event_ids |= {story_id: match.event for story_id, match in grouper.add_and_assign(new_stories).items()}
        recent += new_stories
    return event_ids


def _day(story: ClusterInput) -> date:
    return story.at.date() if story.at else date.min
