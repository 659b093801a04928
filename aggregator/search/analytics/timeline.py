"""The number of stories by hour, day or week, in a time zone."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import Literal

from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.query.local_days import HAS_DATE_ONLY, to_stored_date
from aggregator.query.nodes import Between, Node, Not, all_of, match_ids
from aggregator.text.days import Clock

Unit = Literal["hour", "day", "week"]
# The time up to now that is counted by default.
DEFAULT_RANGES = {"hour": timedelta(hours=47), "day": timedelta(days=29), "week": timedelta(weeks=25)}
MAX_PERIODS = 400  # periods, which is more than a year of days; each takes one query
MIN_CHART_BARS = 3
EVER = Between()


@dataclass(frozen=True, slots=True)
class Period:
    """start: in the time zone that was asked for. stories: published in this period, without duplicates."""

    start: datetime
    stories: int


def count_over_time(
    index: Index, query: Node, clock: Clock, unit: Unit, between: Between = EVER, stand_ins: Sequence[str] = ()
) -> tuple[Period, ...]:
    """The number of matching stories in each period, the earliest first. The first and last periods are complete.

    between: an open end means now, and an open start DEFAULT_RANGES before the end. A week starts on Monday.
    stand_ins: the ids of duplicates that count too.

    Raises BadInput if there are too many periods.
    """
    last = between.end - timedelta(microseconds=1) if between.end else clock.now
    first = between.start or last - DEFAULT_RANGES[unit]
    borders = []
    for border in _borders(first.astimezone(clock.zone), unit, clock):
        borders.append(border)
        if border > last:
            break
        if len(borders) > MAX_PERIODS:
            raise BadInput(f"there are more than {MAX_PERIODS} {unit}s in that time; ask for a shorter one")
    dates = [to_stored_date(border, clock.zone) for border in borders]
    parts = [(query, borders)]
    if unit != "hour" and dates != borders:
        parts = [(all_of(query, Not(HAS_DATE_ONLY)), borders), (all_of(query, HAS_DATE_ONLY), dates)]
    rows = [index.timeline(*part) for part in parts]
    for part, periods in parts if stand_ins else ():
        sites = index.top_values(
            all_of(part, match_ids(stand_ins)), "site", len(stand_ins), periods, deduplicated=False
        )
        rows += [site.over for site in sites]
    counts = map(sum, zip(*rows, strict=True))
    return tuple(Period(start.astimezone(clock.zone), count) for start, count in zip(borders[:-1], counts, strict=True))


def is_worth_charting(periods: Iterable[Period]) -> bool:
    """A chart of one or two bars says no more than the total."""
    return sum(period.stories > 0 for period in periods) >= MIN_CHART_BARS


def _borders(first: datetime, unit: Unit, clock: Clock) -> Iterator[datetime]:
    """The beginnings of the periods in UTC, without an end. The first period is the one that holds `first`."""
    if unit == "hour":
        hour = first.replace(minute=0, second=0, microsecond=0).astimezone(UTC)
        while True:
            yield hour
            hour += timedelta(hours=1)
    day: date = first.date() - timedelta(days=first.weekday() if unit == "week" else 0)
    while True:
        yield clock.span(day)[0]
        day += timedelta(days=7 if unit == "week" else 1)
