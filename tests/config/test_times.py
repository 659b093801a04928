"""Durations, cron expressions and quiet hours."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.config.times import QuietHours, Recurrence, parse_duration
from tests.schedule.conftest import NOON


def test_a_duration_is_a_number_and_a_unit() -> None:
    assert [parse_duration(text) for text in ("90s", "30m", "2 h", "1d")] == [
        timedelta(seconds=90),
        timedelta(minutes=30),
        timedelta(hours=2),
        timedelta(days=1),
    ]


@pytest.mark.parametrize("text", ["", "0m", "m", "-5m", "5 weeks", "999999m", "30", "* * * *", "61 * * * *"])
def test_an_invalid_schedule_is_rejected_with_an_example(text: str) -> None:
    with pytest.raises(ValueError, match="use a value such as"):
        Recurrence.parse(text)


def test_a_duration_counts_from_the_last_time() -> None:
    assert Recurrence.parse("30m").next_after(NOON, UTC) == NOON + timedelta(minutes=30)


def test_a_cron_expression_uses_local_time() -> None:
    assert Recurrence.parse("0 6 * * *").next_after(NOON, ZoneInfo("America/New_York")) == NOON + timedelta(
        days=1, hours=-1
    )


def test_a_daily_hour_that_a_change_of_the_clocks_leaves_out_or_repeats_comes_once_a_day() -> None:
    berlin, every = ZoneInfo("Europe/Berlin"), Recurrence.parse("30 2 * * *")
    moment, days = datetime(2026, 3, 27, 12, tzinfo=UTC), []
    for _ in range(3):
        moment = every.next_after(moment, berlin)
        days.append(moment.astimezone(berlin).day)
    assert days == [28, 29, 30]
    moment, days = datetime(2026, 10, 23, 12, tzinfo=UTC), []
    for _ in range(3):
        moment = every.next_after(moment, berlin)
        days.append(moment.astimezone(berlin).day)
    assert days == [24, 25, 26]


def at(hour: int, minute: int = 0, day: int = 25) -> datetime:
    return datetime(2026, 11, day, hour, minute, tzinfo=UTC)


def test_what_falls_into_the_hours_waits_for_their_end() -> None:
    assert QuietHours.parse("01-06").postpone(at(3), UTC) == at(6)


def test_the_hours_may_lie_over_midnight() -> None:
    quiet = QuietHours.parse("23:30-06")
    assert [quiet.postpone(moment, UTC) for moment in (at(23, 40), at(2), at(12))] == [at(6, day=26), at(6), at(12)]


def test_the_end_is_not_quiet_any_more() -> None:
    assert QuietHours.parse("01-06").postpone(at(6), UTC) == at(6)


def test_without_hours_nothing_waits() -> None:
    assert [QuietHours.parse("").postpone(at(hour), UTC) for hour in range(24)] == [at(hour) for hour in range(24)]


def test_the_hours_are_those_of_the_zone() -> None:
    assert QuietHours.parse("01-06").postpone(at(7), ZoneInfo("America/New_York")) == at(11)


def test_hours_end_when_the_clocks_say_so_on_the_night_of_the_change() -> None:
    berlin = ZoneInfo("Europe/Berlin")
    assert QuietHours.parse("01-06").postpone(datetime(2026, 3, 29, 0, 30, tzinfo=UTC), berlin) == datetime(
        2026, 3, 29, 4, tzinfo=UTC
    )


@pytest.mark.parametrize("text", ["night", "25-06", "6", "01-06-08", "1:60-2"])
def test_invalid_quiet_hours_are_rejected_with_an_example(text: str) -> None:
    with pytest.raises(ValueError, match="use a value such as"):
        QuietHours.parse(text)
