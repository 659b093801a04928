"""The days of a digest that somebody asks for with `since`."""

from datetime import date, timedelta

from aggregator.errors import BadInput
from aggregator.utils.days import Clock

MAX_DAYS = 31


def parse_first_day(text: str, last_day: date, clock: Clock) -> date:
    """Return the day on which a date or a period, such as "friday" or "last week", begins.

    Raises BadInput if the text is neither, or if the days from there to `last_day` make no digest.
    """
    first_day = clock.since(text).astimezone(clock.zone).date()
    if first_day > last_day:
        raise BadInput(
            f"the digest would begin on {first_day}, after its last day, {last_day}; "
            f'choose an earlier day, such as "last {first_day:%A}", or a later last day'
        )
    if last_day - first_day >= timedelta(days=MAX_DAYS):
        earliest = last_day - timedelta(days=MAX_DAYS - 1)
        raise BadInput(f"a digest covers at most {MAX_DAYS} days; begin on {earliest} or later")
    return first_day
