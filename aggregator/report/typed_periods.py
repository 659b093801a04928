"""Makes the period that a report's query names the period of the report."""

import re

from aggregator.errors import BadInput
from aggregator.query.field_gaps import close_time_gaps
from aggregator.query.fields import Lookup
from aggregator.query.nodes import Between, Node, all_of, conditions
from aggregator.query.periods import find_period
from aggregator.report.periods import MAX_PERIOD
from aggregator.search.parsing import parse_words
from aggregator.search.times import split_time
from aggregator.text.days import Clock

# Phrases are matched only to skip them.
_FIELD = re.compile(r'"[^"]*"|(?:\bAND )?(?<!\S)(?P<field>\w+:(?:"[^"]*"|[\[{][^\]}]*[\]}]|[^\s()]+))')


def take_typed_period(query: str, dates: Between | None, lookup: Lookup, clock: Clock) -> tuple[str, Between | None]:
    """Return the query without its period, and the period of the report. Raises BadInput if no day is left.

    If the period stayed in the query, the period before would seem to have no stories.
    dates: the period that was chosen apart from the query, if any.
    """
    rest, typed = _split_period(query, lookup)
    if typed is None:
        return query, dates
    if typed.end is None or typed.end > clock.now:
        # The link of a weekly watch has dates, and ignores "today". A period that can't be reported stays a filter.
        can_be_reported = typed.start is not None and clock.now - MAX_PERIOD < typed.start < clock.now
        if dates or not rest or not can_be_reported:
            return query, dates
    if dates is None and typed.start is None:  # it would become a week
        raise BadInput(f"the period in {query[:200]!r} has no start; name both ends, or a month or a year")
    if dates is None:
        return rest, typed
    period = find_period(all_of(typed, dates))
    if period and period.start and period.end and period.start >= period.end:
        raise BadInput(f"the period in {query[:200]!r} is outside the report's dates; leave out one of the two")
    return rest, period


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
