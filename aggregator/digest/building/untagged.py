"""Loads the headlines that have a chosen person's name without their tag. Four in ten mean somebody else."""

from collections.abc import Iterator
from dataclasses import replace

from aggregator.digest.chosen import ChosenPerson
from aggregator.digest.selection import NEWS, DayStories, period_query, story_time
from aggregator.index.base import Index, Search
from aggregator.index.query.filter_kinds import is_filter
from aggregator.index.query.nodes import And, Node, Preferring, all_of, flatten
from aggregator.index.query.printed_names import match_untagged
from aggregator.index.settling import without_held
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.search.names.untagged import list_distinct_names
from aggregator.search.sites import add_stored_publishers


def add_untagged(index: Index, day: DayStories, gazetteer: Gazetteer) -> DayStories:
    """Return the day with the headlines that `untagged:` finds for its chosen people, and that no other digest has.

    The filters of a watch apply to them, such as `site:`.
    """
    queries = {person: query for person in day.chosen if (query := _match_headlines(person, gazetteer))}
    if not queries:
        return day
    earliest_start, _ = day.spans[0]
    filters = filter(is_filter, flatten(day.query, And | Preferring))
    scope = all_of(period_query(earliest_start, day.end, day.clock.zone), NEWS, NOT_WITHDRAWN, *filters)
    counts = index.count_each(Search(scope, deduplicated=False), list(queries.values()))
    found = (person for person, count in zip(queries, counts, strict=True) if count)
    untagged = {person: tuple(_load_news(index, day, all_of(scope, queries[person]))) for person in found}
    return replace(day, untagged=untagged)


def _match_headlines(person: ChosenPerson, gazetteer: Gazetteer) -> Node | None:
    """Match a person's untagged headlines. Return None if they are not listed, or have only ordinary words as names."""
    listed_ids = (id for id in person.ids if id in gazetteer.entries)
    names = dict.fromkeys(name for id in listed_ids for name in list_distinct_names(gazetteer, id))
    return match_untagged(person.ids, list(names)) if names else None


def _load_news(index: Index, day: DayStories, query: Node) -> Iterator[Story]:
    """Yield the matching stories that belong in this digest, with the originals first, and each kind oldest first."""
    stories = (story for story in index.scan(query) if day.is_news(story.id, story_time(story, day.clock)))
    named = add_stored_publishers(index, without_held(index, stories))
    yield from sorted(named, key=lambda story: (bool(story.duplicate_of), story.time, story.id))
