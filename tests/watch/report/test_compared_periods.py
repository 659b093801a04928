"""The period of a report and the one before it, and their names."""

import random
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.watch.report.compared_periods import previous_period
from aggregator.watch.report.sections import ReportPeriod


def make_period(start: str, end: str, zone: str = "Europe/Berlin") -> ReportPeriod:
    return ReportPeriod(*(datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(zone)) for text in (start, end)))


@pytest.mark.parametrize(
    ("start", "end", "name", "previous_name"),
    [
        ("2027-01-07", "2027-01-10", "7 to 9 January 2027", "4 to 6 January 2027"),
        ("2027-01-07", "2027-01-09 12:00", "7 to 9 January 2027, until 12:00", "4 to 6 January 2027, until 12:00"),
        ("2027-01-09", "2027-01-09 12:00", "9 January 2027, until 12:00", "8 January 2027, until 12:00"),
        ("2027-01-09 09:00", "2027-01-09 12:00", "9 January 2027, 09:00 to 12:00", "8 January 2027, 09:00 to 12:00"),
        ("2027-01-09 18:00", "2027-01-10", "9 January 2027, 18:00 to midnight", "8 January 2027, 18:00 to midnight"),
        (
            *("2027-01-02 12:00", "2027-01-09 12:00"),
            *("2 January, 12:00 to 9 January 2027, 12:00", "26 December 2026, 12:00 to 2 January 2027, 12:00"),
        ),
        (
            *("2027-01-07 18:00", "2027-01-10"),
            *("7 January, 18:00 to 9 January 2027", "4 January, 18:00 to 6 January 2027"),
        ),
        ("2027-03-01", "2027-04-01", "1 to 31 March 2027", "1 to 28 February 2027"),
        ("2026-10-24", "2026-10-27", "24 to 26 October 2026", "21 to 23 October 2026"),  # with a day of 25 hours
    ],
)
def test_both_periods_are_named_with_their_times(start: str, end: str, name: str, previous_name: str) -> None:
    period = make_period(start, end)
    assert (period.name, previous_period(period).name) == (name, previous_name)


@pytest.mark.parametrize(
    ("start", "end", "names"),
    [
        ("2026-09-05", "2026-09-06 01:00", ("5 September 2026", "4 September 2026")),
        ("2026-09-06 01:00", "2026-09-07", ("6 September 2026", "5 September 2026")),
        ("2026-09-07", "2026-09-08", ("7 September 2026", "6 September 2026")),
    ],
)
def test_a_day_is_whole_where_the_clocks_skip_midnight(start: str, end: str, names: tuple[str, str]) -> None:
    period = make_period(start, end, "America/Santiago")
    assert (period.name, previous_period(period).name) == names


def test_the_period_before_has_the_same_hours_and_ends_less_than_a_day_earlier(rng: random.Random) -> None:
    for _ in range(200):
        start = datetime(2027, 1, 2, tzinfo=UTC) + timedelta(hours=rng.randrange(24))
        end = start + timedelta(hours=rng.randrange(1, 500))
        previous = previous_period(ReportPeriod(start, end))
        assert (previous.start.time(), previous.end - previous.start) == (start.time(), end - start)
        assert timedelta() <= start - previous.end < timedelta(days=1)
