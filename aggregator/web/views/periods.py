"""The period that a reader has chosen for the front page or the list of people."""

from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta

from aggregator.query.nodes import Between
from aggregator.text.days import Clock
from aggregator.web.html.times import day_form, format_time
from aggregator.web.requests.parameters import TimeRangeParams

ONE_TICK = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True)
class ChosenPeriod:
    """A period with a start.

    title: such as "Since Friday, 25 December". last_day: None if the period has no end.
    Periods are equal if they have the same title and days, so that "3 days ago" can be the key of a cache.
    """

    between: Between = field(compare=False)
    title: str
    first_day: date
    last_day: date | None

    def single_day(self, clock: Clock) -> date | None:
        """Return the day, if the period is exactly one day of the calendar."""
        return self.first_day if self.between == Between(*clock.span(self.first_day)) else None


def choose_period(params: TimeRangeParams, clock: Clock) -> ChosenPeriod | None:
    """Return the period from `since` to `until`, or None without either. Raises BadInput.

    Without `since`, it begins at the last midnight before `until`.
    """
    between = params.between(clock)
    if between.start:  # titles, which tell periods apart, have no seconds
        between = replace(between, start=between.start.replace(second=0, microsecond=0))
    if between.end is None:
        if between.start is None:
            return None
        title = f"Since {_describe(between.start, clock)}"
        return ChosenPeriod(between, title, _local_day(between.start, clock), None)

    last_day = _local_day(between.end - ONE_TICK, clock)
    last_midnight, _ = clock.span(last_day)
    start = between.start or last_midnight
    last = last_midnight if _is_midnight(between.end, clock) else between.end
    title = _describe(start, clock)
    if last != start:
        title += f" to {_describe(last, clock)}"
    return ChosenPeriod(Between(start, between.end, zone=clock.zone), title, _local_day(start, clock), last_day)


def _describe(when: datetime, clock: Clock) -> str:
    """Return the day, with the time unless it is midnight."""
    form = "{weekday}, " + day_form(when.astimezone(clock.zone), clock)
    if not _is_midnight(when, clock):
        form += ", {clock} {zone}"
    return format_time(when, clock, form)


def _local_day(when: datetime, clock: Clock) -> date:
    return when.astimezone(clock.zone).date()


def _is_midnight(when: datetime, clock: Clock) -> bool:
    return when.astimezone(clock.zone).time() == time()
