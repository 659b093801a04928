from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.utils.days import Clock

NEW_YORK = ZoneInfo("America/New_York")
EVENING = datetime(2026, 11, 23, 3, tzinfo=UTC)  # still the 22nd in New York
CLOCK = Clock(NEW_YORK, EVENING)


def test_yesterday_depends_on_the_time_zone() -> None:
    assert CLOCK.day("yesterday") == date(2026, 11, 21)
    assert Clock(ZoneInfo("UTC"), EVENING).day("yesterday") == date(2026, 11, 22)


def test_a_day_begins_at_its_midnight_and_ends_at_the_next() -> None:
    assert CLOCK.since("2026-11-05") == datetime(2026, 11, 5, 5, tzinfo=UTC)
    assert CLOCK.until("2026-11-05") == datetime(2026, 11, 6, 5, tzinfo=UTC)
    assert CLOCK.since("2 weeks ago") == datetime(2026, 11, 8, 5, tzinfo=UTC)


@pytest.mark.parametrize(("day", "hours"), [("2026-03-08", 23), ("2026-11-01", 25), ("2026-11-02", 24)])
def test_a_day_on_which_the_clocks_change_has_the_right_length(day: str, hours: int) -> None:
    start, end = CLOCK.span(date.fromisoformat(day))
    assert end - start == timedelta(hours=hours)


def test_since_and_until_are_equal_for_a_point_in_time() -> None:
    assert CLOCK.since("2 hours ago") == CLOCK.until("2 hours ago") == EVENING - timedelta(hours=2)
    assert CLOCK.since("NOW ") == CLOCK.until("now") == EVENING


def test_a_time_uses_the_clocks_zone_unless_it_has_its_own() -> None:
    assert CLOCK.since("5 Nov 2026 3pm") == datetime(2026, 11, 5, 20, tzinfo=UTC)
    assert CLOCK.since("2026-11-05T15:00:00Z") == datetime(2026, 11, 5, 15, tzinfo=UTC)


@pytest.mark.parametrize("text", ["", "glorp", "\x00", "x" * 10_000, "2026-13-45", "\ud800"])
def test_an_invalid_date_is_rejected_with_an_example(text: str) -> None:
    with pytest.raises(BadInput, match="write"):
        CLOCK.since(text)
    assert CLOCK.period(text) is None


def test_the_last_day_of_the_calendar_is_only_an_end_of_a_range() -> None:
    assert CLOCK.until("9999-12-31").year == 9000
    assert CLOCK.period("9999-12-31") is None
    with pytest.raises(BadInput, match="out of range"):
        CLOCK.day("9999-12-31")


@pytest.mark.parametrize("text", ["05/12/2026", "5/12", "5-12-26 3pm"])
def test_an_ambiguous_date_is_rejected_with_both_readings(text: str) -> None:
    with pytest.raises(BadInput, match="is ambiguous; write 2026-12-05 or 2026-05-12"):
        CLOCK.since(text)
    assert CLOCK.period(text) is None


@pytest.mark.parametrize("text", ["17/12/2026", "12/17/2026", "17.12.2026", "17.12.26"])
def test_an_unambiguous_numeric_date_is_accepted(text: str) -> None:
    assert CLOCK.day(text) == date(2026, 12, 17)
    assert CLOCK.day("11/11/2026") == date(2026, 11, 11)
    assert CLOCK.day("5.11.2026") == date(2026, 11, 5)  # dotted dates always start with the day


def test_a_longer_period_is_rejected_where_a_day_is_required() -> None:
    assert CLOCK.day("last night") == date(2026, 11, 21)
    with pytest.raises(BadInput, match="'last week' is from 2026-11-09 to 2026-11-15; give a single day"):
        CLOCK.day("last week")


def test_a_clock_has_the_time_in_utc_and_treats_a_date_as_a_whole_day() -> None:
    assert Clock.of("Europe/London").now.tzinfo is UTC
    assert CLOCK.period("2026-11-05") == CLOCK.span(date(2026, 11, 5))


@pytest.mark.parametrize(
    ("text", "first_day", "day_after"),
    [
        ("November", date(2026, 11, 1), date(2026, 12, 1)),
        ("december", date(2025, 12, 1), date(2026, 1, 1)),
        ("May 2024", date(2024, 5, 1), date(2024, 6, 1)),
        ("last weekend", date(2026, 11, 14), date(2026, 11, 16)),
        ("this weekend", date(2026, 11, 21), date(2026, 11, 23)),
        ("last Sunday", date(2026, 11, 15), date(2026, 11, 16)),
        ("sunday", date(2026, 11, 22), date(2026, 11, 23)),
    ],
)
def test_a_named_period_covers_whole_days(text: str, first_day: date, day_after: date) -> None:
    """It is Sunday in New York."""
    assert CLOCK.since(text) == CLOCK.span(first_day)[0]
    assert CLOCK.until(text) == CLOCK.span(day_after)[0]


@pytest.mark.parametrize("text", ["12 hours ago", "last 12 hours", "720 minutes ago"])
def test_hours_are_counted_exactly_across_a_clock_change(text: str) -> None:
    for morning in (datetime(2026, 3, 8, 15, tzinfo=UTC), datetime(2026, 11, 1, 15, tzinfo=UTC)):
        assert Clock(NEW_YORK, morning).since(text) == morning - timedelta(hours=12)
