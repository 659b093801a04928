"""Finds the events that the digest of a day may tell of, without reading the stories of the day."""

from datetime import date

from aggregator.digest.gathered import Leading, published
from aggregator.digest.order import ANYBODY, FAMOUS, FOLLOWED, Reader
from aggregator.index.base import MAX_BUCKETS, Index
from aggregator.query.nodes import Exact, all_of, any_of
from aggregator.text.days import Clock

PEOPLE = 300  # of whom it is looked up whether the reader knows them, those in most stories
MOST = 30  # events; a digest tells of 13, in an order that also weighs what only the stories say


def leading(index: Index, day: date, clock: Clock, reader: Reader = ANYBODY) -> Leading:
    """The events of a day that most outlets tell of, and those about people whom the reader knows or follows."""
    stories = published(*clock.span(day))
    weights = {one.cluster: one.sites for one in index.spread(stories, MAX_BUCKETS)}
    people = [one.value for one in index.tally(stories, "celebrity", PEOPLE)]
    for known, worth in ((reader.famous, FAMOUS), (reader.followed, FOLLOWED)):
        if about := [Exact("about", one) for one in people if one in known]:
            for event in index.tally(all_of(stories, any_of(about)), "cluster", MAX_BUCKETS):
                weights[event.value] = weights.get(event.value, 1) + worth
    events = index.tally(stories, "cluster", MAX_BUCKETS)  # without those of which the day has only copies
    best = sorted(events, key=lambda one: (-weights.get(one.value, 1), -(one.last or clock.now).timestamp(), one.value))
    return Leading(tuple(one.value for one in best[:MOST]), max(0, len(best) - MOST))
