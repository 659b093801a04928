"""Counts stories over time for the API."""

from dataclasses import dataclass
from zoneinfo import ZoneInfo

from pydantic import BaseModel, Field

from aggregator.errors import BadInput
from aggregator.index import Search
from aggregator.index.query.nodes import Node
from aggregator.search.analytics.timeline import EVER, Period, Unit, choose_counted_range, count_over_time
from aggregator.utils.days import Clock
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import TimeRangeParams


class PeriodParams(BaseModel):
    """The length of the periods, and the time zone of their boundaries."""

    unit: Unit = "day"
    timezone: str | None = Field(default=None, max_length=50, examples=["Europe/London"])


@dataclass(frozen=True, slots=True)
class Timeline:
    """Story counts over time. A day starts at midnight in `timezone`, and a week on Monday.

    notes: sentences that say if a part of the period is not counted.
    """

    unit: Unit
    timezone: str
    periods: tuple[Period, ...]
    notes: tuple[str, ...] = ()


def build_timeline(
    context: AppContext,
    query: Node,
    time: TimeRangeParams,
    periods: PeriodParams,
    stand_ins: tuple[str, ...] = (),
    typed: Node = EVER,
) -> Timeline:
    """Count the matching stories in each period of the time range. Raises BadInput.

    typed: the parsed words of the search, which may name a period too.
    """
    clock = _in_timezone(context.now(), periods.timezone)
    search = Search(query, stand_ins=stand_ins)
    counted = choose_counted_range(context.index, search, clock, periods.unit, typed, time.between(clock))
    counts = count_over_time(context.index, query, clock, periods.unit, counted.between, stand_ins)
    return Timeline(periods.unit, str(clock.zone), counts, counted.notes)


def _in_timezone(clock: Clock, timezone: str | None) -> Clock:
    if not timezone:
        return clock
    try:
        return Clock(ZoneInfo(timezone), clock.now)
    except KeyError, ValueError, OSError:
        raise BadInput(f"{timezone!r} is not a time zone; use a name such as Europe/London") from None
