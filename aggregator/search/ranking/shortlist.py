"""Ranks only the events that are worth reading, for a list that shows no others.

The events and their weights are those that `rank_events` returns with stories. That function also estimates all other
events, of which a much-covered person has hundreds.
"""

from collections.abc import Collection, Sequence
from functools import partial

from aggregator.index.base import MAX_BUCKETS, Index, ValueBucket
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import Node, all_of
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.search.ranking.candidates import (
    ReadingBudget,
    count_event_outlets,
    estimate_from_outlets,
    find_major_events,
    read_few_stories,
    sort_by_estimate,
)
from aggregator.search.ranking.events import Fade, RankingCriteria, WeightedEvent, fade_estimates, rank_samples

FIRST_COUNTED = 60  # events whose outlets are counted before those of all others


def rank_shortlist(index: Index, query: Node, criteria: RankingCriteria, budget: ReadingBudget) -> list[WeightedEvent]:
    """Return the likely top events of the matching stories, the most important first."""
    query = all_of(query, NOT_WITHDRAWN)
    list_events = partial(index.top_values, query, "cluster", MAX_BUCKETS)
    find_major = partial(find_major_events, index, query)
    with prefetching(index, list_events, find_major):
        events = list_events()
        can_read_all = budget.covers(events)
        major = find_major() if criteria.skips_minor or not can_read_all else set()
    shortlist = events if can_read_all else _choose_shortlist(index, query, events, major, criteria.fade, budget)
    if criteria.skips_minor:
        shortlist = [event for event in shortlist if event.stories > 1 or event.value in major]
    stories = read_few_stories(index, query, shortlist, budget)
    return rank_samples(index, stories, shortlist, criteria, budget)


def _choose_shortlist(
    index: Index, query: Node, events: Sequence[ValueBucket], major: Collection[str], fade: Fade, budget: ReadingBudget
) -> Sequence[ValueBucket]:
    """Return the heaviest events that the budget allows, usually without counting the outlets of all.

    Until they are counted, an event is taken to have as many outlets as stories. Counting can only lower it, so the
    choice is final once the chosen events and the next one have been counted.
    """
    outlets = {event.value: event.stories for event in events}

    def rank() -> list[ValueBucket]:
        return sort_by_estimate(events, fade_estimates(events, estimate_from_outlets(outlets, major), fade))

    uncertain = [event for event in rank() if event.stories > 1]
    counted, uncounted = uncertain[:FIRST_COUNTED], uncertain[FIRST_COUNTED:]
    outlets |= count_event_outlets(index, query, counted)
    ranked = rank()
    chosen = budget.take(ranked)
    if set(ranked[: len(chosen) + 1]).isdisjoint(uncounted):
        return chosen
    outlets |= count_event_outlets(index, query, uncounted)
    return budget.take(rank())
