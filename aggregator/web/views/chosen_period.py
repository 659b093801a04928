"""The period that a reader has chosen for the front page or the list of people."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from aggregator.index.query.nodes import Between
from aggregator.index.query.periods import is_long
from aggregator.utils.days import Clock
from aggregator.web.requests.parameters import TimeRangeParams

ONE_TICK = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True)
class ChosenPeriod:
    """A period with a start.

    last_day: None if it has no end. is_by_arrival: it has the stories that were found in it, whatever their dates.
    """

    start: datetime
    end: datetime | None
    first_day: date
    last_day: date | None
    is_by_arrival: bool = False

    def between(self, clock: Clock) -> Between:
        """Return a query for the stories that were published in the period."""
        return Between(self.start, self.end, zone=clock.zone)

    def is_long(self, clock: Clock) -> bool:
        """Return whether the reader is looking back, so that age doesn't count."""
        return not self.is_by_arrival and is_long(self.between(clock), clock.now)

    def single_day(self, clock: Clock) -> date | None:
        """Return the day, if the period is exactly one day of the calendar."""
        return self.first_day if (self.start, self.end) == clock.span(self.first_day) else None


def choose_period(params: TimeRangeParams, clock: Clock) -> ChosenPeriod | None:
    """Return the period from `since` to `until`, or None without either. Raises BadInput.

    Without `since`, it is the day, the month or the year that `until` names.
    """
    between = params.between(clock)
    last_day = _local_day(between.end - ONE_TICK, clock) if between.end else None
    if between.start:
        start = between.start.replace(second=0, microsecond=0)  # so that "3 days ago" can be cached for a minute
    elif last_day:
        midnight, _ = clock.span(last_day)
        start = min(midnight, clock.since(params.until or ""))
    else:
        return None
    return ChosenPeriod(start, between.end, _local_day(start, clock), last_day)


def choose_arrival_period(found_since: str, clock: Clock) -> ChosenPeriod | None:
    """Return the period of what was found since a time, or None if the text is empty. Raises BadInput."""
    start = TimeRangeParams(since=found_since).between(clock).start
    return ChosenPeriod(start, None, _local_day(start, clock), None, is_by_arrival=True) if start else None


def _local_day(when: datetime, clock: Clock) -> date:
    return when.astimezone(clock.zone).date()
