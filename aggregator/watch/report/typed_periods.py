"""Makes the period that a report's query names the period of the report."""

import re
from datetime import datetime

from aggregator.errors import BadInput
from aggregator.index.query.field_gaps import close_time_gaps
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Between, Node, all_of, conditions
from aggregator.index.query.periods import find_period
from aggregator.search.interpretation.parsing import parse_words
from aggregator.search.words.times import split_time
from aggregator.utils.days import Clock
from aggregator.watch.report.compared_periods import MAX_PERIOD

# Phrases are matched only to skip them.
_FIELD = re.compile(r'"[^"]*"|(?:\bAND )?(?<!\S)(?P<field>\w+:(?:"[^"]*"|[\[{][^\]}]*[\]}]|[^\s()]+))')


def take_typed_period(query: str, dates: Between | None, lookup: Lookup, clock: Clock) -> tuple[str, Between | None]:
    """Return the query without its period, and the period of the report. Raises BadInput if no day is left.

    If the period stayed in the query, the period before would seem to have no stories.
    dates: the period that was chosen apart from the query, if any.
    """
    rest, typed = _split_period(query, lookup)
    if typed is None or _stays_a_filter(typed, rest, dates, clock.now):
        return query, dates
    if dates:
        return rest, _narrow_dates(dates, typed, query)
    return rest, _require_start(typed, query)


def _stays_a_filter(typed: Between, rest: str, dates: Between | None, now: datetime) -> bool:
    """Return whether a period that is not over, such as "today" or "this month", remains part of the query."""
    is_over = typed.end is not None and typed.end <= now
    if is_over:
        return False
    if dates:  # the link of a weekly watch has dates, and ignores "today"
        return True
    can_be_reported = typed.start is not None and now - MAX_PERIOD < typed.start < now
    return not rest or not can_be_reported


def _narrow_dates(dates: Between, typed: Between, query: str) -> Between | None:
    """Return the days that both have, as for "in March" in a report on a year. Raises BadInput if there is none."""
    period = find_period(all_of(typed, dates))
    if period and period.start and period.end and period.start >= period.end:
        raise BadInput(f"the period in {query[:200]!r} is outside the report's dates; leave out one of the two")
    return period


def _require_start(typed: Between, query: str) -> Between:
    """Return a period such as "in March". Raises BadInput for one such as "before March", which would become a week."""
    if typed.start is None:
        raise BadInput(f"the period in {query[:200]!r} has no start; name both ends, or a month or a year")
    return typed


def _split_period(query: str, lookup: Lookup) -> tuple[str, Between | None]:
    timed = split_time(query, lookup.when)
    text = timed.rest if timed else close_time_gaps(query)
    ranges: list[Node] = [timed.between] if timed else []
    required = [part for part in conditions(parse_words(text, lookup).node) if isinstance(part, Between)]

    def remove_range(match: re.Match[str]) -> str:
        is_required = match["field"] and parse_words(match["field"], lookup).node in required
        return "" if is_required else match[0]

    rest = _FIELD.sub(remove_range, text) if required else text
    return rest.strip().removeprefix("AND "), find_period(all_of(*ranges, *required))
