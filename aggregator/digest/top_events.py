"""Finds the candidates for a day's digest by aggregations alone, without loading the day's stories."""

from datetime import date

from aggregator.digest.order import DEFAULT_READER, FAMOUS_BONUS, FOLLOWED_BONUS, ReaderProfile
from aggregator.digest.selection import TopEvents, period_query
from aggregator.index.base import MAX_BUCKETS, Index
from aggregator.query.nodes import Exact, all_of, any_of
from aggregator.text.days import Clock

MAX_PEOPLE = 300  # the most mentioned ones, which are checked for being famous or followed
MAX_CANDIDATES = 30  # a digest shows 13 events, but its final order also depends on the stories themselves


def find_top_events(index: Index, day: date, clock: Clock, reader: ReaderProfile = DEFAULT_READER) -> TopEvents:
    """The events with the most outlets, with a bonus for people who are famous or whom the reader follows."""
    query = period_query(*clock.span(day))
    weights = {spread.cluster: spread.sites for spread in index.top_clusters(query, MAX_BUCKETS)}
    people = [bucket.value for bucket in index.top_values(query, "celebrity", MAX_PEOPLE)]
    for group, bonus in ((reader.famous, FAMOUS_BONUS), (reader.followed, FOLLOWED_BONUS)):
        if about := [Exact("about", person) for person in people if person in group]:
            for event in index.top_values(all_of(query, any_of(about)), "cluster", MAX_BUCKETS):
                weights[event.value] = weights.get(event.value, 1) + bonus
    events = sorted(
        index.top_values(query, "cluster", MAX_BUCKETS),  # without the events that have only duplicates on this day
        key=lambda event: (-weights.get(event.value, 1), -(event.last or clock.now).timestamp(), event.value),
    )
    return TopEvents(tuple(event.value for event in events[:MAX_CANDIDATES]), max(0, len(events) - MAX_CANDIDATES))
