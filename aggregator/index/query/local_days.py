"""Keeps a story that has a date but no time on that date in every time zone, as `Story.local_time` does."""

from datetime import UTC, datetime, tzinfo

from aggregator.index.query.nodes import And, Between, Exact, Node, Not, Or
from aggregator.index.query.states import DATE_ONLY

HAS_DATE_ONLY = Exact("is", DATE_ONLY)


def resolve_zone(node: Between) -> Node:
    """Rewrite a time range that has a time zone as an equivalent condition made of ranges without one."""
    times = Between(node.start, node.end, node.field)
    start, end = (bound and to_stored_date(bound, node.zone or UTC) for bound in (node.start, node.end))
    dates = Between(start, end, node.field)
    return times if dates == times else Or((And((times, Not(HAS_DATE_ONLY))), And((dates, HAS_DATE_ONLY))))


def to_stored_date(bound: datetime, zone: tzinfo) -> datetime:
    """Convert a bound in this zone so that it applies to dates without a time, which are stored as UTC midnight."""
    try:
        return bound.astimezone(zone).replace(tzinfo=UTC)
    except OverflowError:  # in the year 1 or 9999
        return bound
