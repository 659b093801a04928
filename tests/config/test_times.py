"""Durations, cron expressions and quiet hours."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.config.times import QuietHours, Recurrence, parse_duration
from tests.support.clock import NOON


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


def test_an_interval_counts_from_the_last_run() -> None:
    assert Recurrence.parse("30m").next_after(NOON, UTC) == NOON + timedelta(minutes=30)


def test_a_cron_expression_uses_local_time() -> None:
    assert Recurrence.parse("0 6 * * *").next_after(NOON, ZoneInfo("America/New_York")) == NOON + timedelta(
        days=1, hours=-1
    )


def test_a_daily_job_runs_once_a_day_across_daylight_saving_changes() -> None:
    berlin, recurrence = ZoneInfo("Europe/Berlin"), Recurrence.parse("30 2 * * *")
    moment, days = datetime(2026, 3, 27, 12, tzinfo=UTC), []
    for _ in range(3):
        moment = recurrence.next_after(moment, berlin)
        days.append(moment.astimezone(berlin).day)
    assert days == [28, 29, 30]
    moment, days = datetime(2026, 10, 23, 12, tzinfo=UTC), []
    for _ in range(3):
        moment = recurrence.next_after(moment, berlin)
        days.append(moment.astimezone(berlin).day)
    assert days == [24, 25, 26]


def make_time(hour: int, minute: int = 0, day: int = 25) -> datetime:
    return datetime(2026, 11, day, hour, minute, tzinfo=UTC)


def test_a_time_in_the_quiet_hours_is_postponed_to_their_end() -> None:
    assert QuietHours.parse("01-06").postpone(make_time(3), UTC) == make_time(6)


def test_quiet_hours_may_span_midnight() -> None:
    quiet = QuietHours.parse("23:30-06")
    assert [quiet.postpone(moment, UTC) for moment in (make_time(23, 40), make_time(2), make_time(12))] == [
        make_time(6, day=26),
        make_time(6),
        make_time(12),
    ]


def test_the_end_of_the_quiet_hours_is_exclusive() -> None:
    assert QuietHours.parse("01-06").postpone(make_time(6), UTC) == make_time(6)


def test_without_quiet_hours_nothing_is_postponed() -> None:
    assert [QuietHours.parse("").postpone(make_time(hour), UTC) for hour in range(24)] == [
        make_time(hour) for hour in range(24)
    ]


def test_quiet_hours_use_local_time() -> None:
    assert QuietHours.parse("01-06").postpone(make_time(7), ZoneInfo("America/New_York")) == make_time(11)


def test_quiet_hours_end_at_local_time_after_a_daylight_saving_change() -> None:
    berlin = ZoneInfo("Europe/Berlin")
    assert QuietHours.parse("01-06").postpone(datetime(2026, 3, 29, 0, 30, tzinfo=UTC), berlin) == datetime(
        2026, 3, 29, 4, tzinfo=UTC
    )


@pytest.mark.parametrize("text", ["night", "25-06", "6", "01-06-08", "1:60-2"])
def test_invalid_quiet_hours_are_rejected_with_an_example(text: str) -> None:
    with pytest.raises(ValueError, match="use a value such as"):
        QuietHours.parse(text)


@pytest.mark.parametrize("cron", ["15,45 0-23 * * *", "*/10 * * * *", "30 1 * * *", "0 1,2 * * *"])
@pytest.mark.parametrize(("zone", "day"), [("Europe/London", "2027-10-31"), ("America/New_York", "2027-11-07")])
def test_the_next_run_and_the_end_of_quiet_hours_are_never_past_in_the_repeated_hour(cron, zone, day):
    midnight = datetime.fromisoformat(day).replace(tzinfo=ZoneInfo(zone)).astimezone(UTC)
    for minutes in range(0, 240, 5):
        now = midnight + timedelta(minutes=minutes)
        assert Recurrence.parse(cron).next_after(now, ZoneInfo(zone)) > now
        assert QuietHours.parse("23-01:30").postpone(now, ZoneInfo(zone)) >= now


@pytest.mark.parametrize(
    ("hours", "now", "end"),
    [
        ("01-06", "2026-11-24T00:30+01:00", "2026-11-23T06:00+01:00"),
        ("01-06", "2026-11-24T03:00+01:00", "2026-11-24T06:00+01:00"),
        ("23:30-06", "2026-11-24T12:00+01:00", "2026-11-24T06:00+01:00"),
        ("23:30-06", "2026-11-24T23:45+01:00", "2026-11-25T06:00+01:00"),
        ("01-02:30", "2026-03-29T03:10+02:00", "2026-03-29T03:10+02:00"),  # half past two is skipped
    ],
)
def test_the_latest_end_of_the_quiet_hours_is_ahead_only_while_they_last(hours: str, now: str, end: str) -> None:
    latest_end = QuietHours.parse(hours).latest_end(datetime.fromisoformat(now), ZoneInfo("Europe/Berlin"))
    assert latest_end == datetime.fromisoformat(end)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("@hourly", "2026-11-18 13:00"),
        ("@daily", "2026-11-19 00:00"),
        (" @Midnight", "2026-11-19 00:00"),
        ("@weekly", "2026-11-22 00:00"),
        ("@monthly", "2026-12-01 00:00"),
        ("@yearly", "2027-01-01 00:00"),
        ("@annually", "2027-01-01 00:00"),
    ],
)
def test_the_short_forms_of_cron_follow_local_time(text: str, expected: str) -> None:
    zone = ZoneInfo("Europe/Berlin")
    run = Recurrence.parse(text).next_after(datetime(2026, 11, 18, 12, 20, tzinfo=zone), zone)
    assert f"{run.astimezone(zone):%Y-%m-%d %H:%M}" == expected


def test_another_short_form_is_rejected_with_those_that_work() -> None:
    with pytest.raises(ValueError, match=r"'@reboot' .* use one of @hourly, @daily"):
        Recurrence.parse("@reboot")
