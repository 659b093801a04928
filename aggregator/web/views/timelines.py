"""Counts stories over time for the API."""

from dataclasses import dataclass
from zoneinfo import ZoneInfo

from pydantic import BaseModel, Field

from aggregator.errors import BadInput
from aggregator.query.nodes import Node
from aggregator.search.analytics.timeline import Period, Unit, count_over_time
from aggregator.service.context import AppContext
from aggregator.text.days import Clock
from aggregator.web.requests.parameters import TimeRangeParams


class PeriodParams(BaseModel):
    """The length of the periods, and the time zone of their boundaries."""

    unit: Unit = "day"
    timezone: str | None = Field(default=None, max_length=50, examples=["Europe/London"])


@dataclass(frozen=True, slots=True)
class Timeline:
    """Story counts over time. A day starts at midnight in `timezone`, and a week on Monday."""

    unit: Unit
    timezone: str
    periods: tuple[Period, ...]


def build_timeline(
    context: AppContext, query: Node, time: TimeRangeParams, periods: PeriodParams, stand_ins: tuple[str, ...] = ()
) -> Timeline:
    """The number of matching stories in each period of the time range. Raises BadInput."""
    clock = _in_timezone(context.now(), periods.timezone)
    counts = count_over_time(context.index, query, clock, periods.unit, time.between(clock), stand_ins)
    return Timeline(periods.unit, str(clock.zone), counts)


def _in_timezone(clock: Clock, timezone: str | None) -> Clock:
    if not timezone:
        return clock
    try:
        return Clock(ZoneInfo(timezone), clock.now)
    except (KeyError, ValueError, OSError):
        raise BadInput(f"{timezone!r} is not a time zone; use a name such as Europe/London") from None
