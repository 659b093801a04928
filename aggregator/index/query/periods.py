"""Defines which period a request asks for, whether it was named in the words, in `published:` or in the options."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from aggregator.index.query.nodes import And, Best, Between, Constant, Node, Or, Preferring, Weighted

LONG_PERIOD = timedelta(days=15)  # a reader who asks for more is looking back, and not catching up


def find_period(query: Node) -> Between | None:
    """Return the range in which all matches of a query were published, or None if it sets no limit.

    query: the words together with the filters. If its ranges exclude each other, the start is not before the end.
    """
    match query:
        case Between(start, end, "published") if start or end:
            return query
        case Weighted(part) | Constant(part) | Preferring(part):
            return find_period(part)
        case And(parts):
            return _intersect([period for part in parts if (period := find_period(part))])
        case Or(parts) | Best(parts):
            return _span([find_period(part) or Between() for part in parts])
    return None


def is_long(period: Between | None, now: datetime) -> bool:
    """Return whether more than LONG_PERIOD of a period has passed. A period that has only an end is always long."""
    if period is None:
        return False
    if period.start is None:
        return period.end is not None
    return min(period.end or now, now) - period.start > LONG_PERIOD


def _intersect(periods: Sequence[Between]) -> Between | None:
    if not periods:
        return None
    starts = [period.start for period in periods if period.start]
    ends = [period.end for period in periods if period.end]
    return Between(max(starts, default=None), min(ends, default=None), zone=periods[0].zone)


def _span(periods: Sequence[Between]) -> Between | None:
    starts = [period.start for period in periods if period.start]
    ends = [period.end for period in periods if period.end]
    start = min(starts, default=None) if len(starts) == len(periods) else None
    end = max(ends, default=None) if len(ends) == len(periods) else None
    return Between(start, end, zone=periods[0].zone) if start or end else None
