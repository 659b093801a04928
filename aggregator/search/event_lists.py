"""Chooses and orders the events of a list, alike for the command, the API and Python."""

from collections.abc import Callable, Iterable, Mapping
from typing import Literal

from aggregator.index.query.nodes import Node, all_of
from aggregator.index.query.periods import find_period, is_long
from aggregator.model import Cluster, Story
from aggregator.search.analytics.cluster_loading import OVERFETCH_FACTOR, find_largest, rank_by_heat
from aggregator.search.context import SearchContext
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.search.ranking.events import find_top_event_ids
from aggregator.search.ranking.past.order import find_top_headlines

EventOrder = Literal["heat", "weight", "top"]
ChosenEvents = Mapping[str, Story | None]  # by an event's id, the story whose headline replaces its own, if any


def list_events[T: Cluster](
    context: SearchContext,
    query: Node,
    order: EventOrder,
    limit: int,
    load: Callable[[ChosenEvents], Iterable[T | None]],
) -> tuple[T, ...]:
    """Return the first events that have a matching story which is not withdrawn.

    order: "heat" is by recent outlets, and "weight" by importance, as on the front page. "top" is like "weight", but in
        a long period age doesn't count, and each event has the headline that tells its main news.
    load: reads the chosen events, in their order. It gives None for one that no longer exists.
    """
    index = context.index
    if order == "heat":
        largest = find_largest(index, all_of(query, NOT_WITHDRAWN), OVERFETCH_FACTOR * limit)
        return rank_by_heat(load(dict.fromkeys(largest)), limit)
    chosen: ChosenEvents
    if looks_back(context, query, order):
        chosen = find_top_headlines(index, query, context.gazetteer, limit)
    else:
        chosen = dict.fromkeys(find_top_event_ids(index, query, context.now().now, context.gazetteer, limit))
    return tuple(filter(None, load(chosen)))


def looks_back(context: SearchContext, query: Node, order: EventOrder) -> bool:
    """Return whether a list ranks the events of a long period without regard to their age."""
    return order == "top" and is_long(find_period(query), context.now().now)
