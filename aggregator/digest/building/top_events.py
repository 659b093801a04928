"""Finds the candidates for a day's top events by aggregations alone, without loading the day's stories."""

from datetime import date
from math import ceil

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest.selection import NEWS, TopEvents, period_query
from aggregator.index.base import MAX_BUCKETS, Index
from aggregator.index.query.nodes import Exact, all_of, any_of
from aggregator.search.ranking.candidates import DAY_BUDGET, ReadingBudget, choose_candidates, estimate_weights
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.utils.days import Clock

MAX_FOLLOWED_CANDIDATES = 30


def find_top_events(
    index: Index,
    day: date,
    clock: Clock,
    reader: ReaderProfile = DEFAULT_READER,
    first_day: date | None = None,
    *,
    max_events: int = DEFAULT_DIGEST_EVENTS,
) -> TopEvents:
    """Return the events that are likely to weigh most, and those about people whom the reader follows.

    first_day: look at all days from this one to *day*.
    max_events: the length of the digest. A longer one needs more candidates.
    """
    start, _ = clock.span(first_day or day)
    _, end = clock.span(day)
    query = all_of(period_query(start, end, clock.zone), NEWS)
    buckets = index.top_values(query, "cluster", MAX_BUCKETS)  # without events that have only duplicates on this day
    weights = estimate_weights(index, query, buckets)
    factor = ceil(max_events / DEFAULT_DIGEST_EVENTS)
    budget = ReadingBudget(factor * DAY_BUDGET.max_stories, factor * DAY_BUDGET.min_events)
    candidates = choose_candidates(buckets, weights, budget)
    followed: list[str] = []
    if reader.followed:
        about = any_of(Exact("about", person) for person in sorted(reader.followed))
        events = index.top_values(all_of(query, about), "cluster", MAX_FOLLOWED_CANDIDATES)
        followed = [event.value for event in events if event.value not in candidates]
    clusters = (*candidates, *followed)
    return TopEvents(clusters, omitted=max(0, len(buckets) - len(clusters)))
