from datetime import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.errors import BadInput
from aggregator.watch.hours import normalise_quiet_hours, normalise_timezone


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("10pm-7am", "22:00-07:00"),
        ("12 a.m. to 12:30 PM", "00:00-12:30"),
        ("22-7am", "22:00-07:00"),
        ("1am-23", "01:00-23:00"),
    ],
)
def test_quiet_hours_may_have_am_and_pm(text: str, expected: str) -> None:
    assert normalise_quiet_hours(text) == expected


@pytest.mark.parametrize("text", ["10-7am", "10pm-7", "13pm-7am", "7am-7am", "24-7", "night"])
def test_unclear_quiet_hours_are_rejected(text: str) -> None:
    with pytest.raises(BadInput, match="quiet hours"):
        normalise_quiet_hours(text)


@given(st.times(), st.times())
def test_twelve_hour_times_mean_the_same_as_twenty_four_hour_times(start: time, end: time) -> None:
    if (start.hour, start.minute) != (end.hour, end.minute):
        assert normalise_quiet_hours(f"{start:%I:%M%p}-{end:%I:%M%p}") == f"{start:%H:%M}-{end:%H:%M}"


@pytest.mark.parametrize(
    ("text", "expected"),
    [("Los Angeles", "America/Los_Angeles"), ("são paulo", "America/Sao_Paulo"), ("europe/london", "Europe/London")],
)
def test_a_time_zone_may_be_a_city(text: str, expected: str) -> None:
    assert normalise_timezone(text) == expected


@pytest.mark.parametrize("text", ["West", "GMT+2", "GMT-14", "America", "../etc/passwd", ""])
def test_an_unknown_or_ambiguous_time_zone_is_rejected(text: str) -> None:
    with pytest.raises(BadInput, match="time zone"):
        normalise_timezone(text)
