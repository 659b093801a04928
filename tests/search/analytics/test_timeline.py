"""Counting stories by hour, day and week in a time zone."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Between, Everything
from aggregator.search.analytics.timeline import MAX_PERIODS, count_over_time
from aggregator.utils.days import Clock
from tests.support.stories import make_story

LONDON = ZoneInfo("Europe/London")
END_OF_SUMMER_TIME = datetime(2026, 10, 25, tzinfo=UTC)  # a Sunday; at 01:00 UTC in London


@pytest.fixture(scope="module")
def index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """A story an hour from two days before the clocks went back to three days after it, and one without a date."""
    index = open_index(f"embedded:{tmp_path_factory.mktemp('timeline')}")
    hours = (END_OF_SUMMER_TIME + timedelta(hours=hour) for hour in range(-48, 72))
    index.put([make_story(f"{number}", published=published) for number, published in enumerate(hours)])
    index.put([make_story("undated", at=None)])
    index.refresh()
    yield index
    index.close()


def make_clock(zone: ZoneInfo, *moment: int) -> Clock:
    return Clock(zone, datetime(*moment, tzinfo=UTC))  # type: ignore[misc,arg-type]  # year, month, day, hour


def test_the_day_when_summer_time_ends_has_25_hours(index: Index) -> None:
    between = Between(datetime(2026, 10, 24, tzinfo=LONDON), datetime(2026, 10, 27, tzinfo=LONDON))
    periods = count_over_time(index, Everything(), make_clock(LONDON, 2026, 11, 1), "day", between)
    assert [(period.start.isoformat(), period.stories) for period in periods] == [
        ("2026-10-24T00:00:00+01:00", 24),
        ("2026-10-25T00:00:00+01:00", 25),
        ("2026-10-26T00:00:00+00:00", 24),
    ]


def test_the_repeated_hour_is_two_periods(index: Index) -> None:
    between = Between(END_OF_SUMMER_TIME, END_OF_SUMMER_TIME + timedelta(hours=2))
    periods = count_over_time(index, Everything(), make_clock(LONDON, 2026, 11, 1), "hour", between)
    assert [(period.start.isoformat(), period.stories) for period in periods] == [
        ("2026-10-25T01:00:00+01:00", 1),
        ("2026-10-25T01:00:00+00:00", 1),
    ]


def test_weeks_are_complete_and_begin_on_monday(index: Index) -> None:
    periods = count_over_time(index, Everything(), make_clock(ZoneInfo("UTC"), 2026, 10, 27, 12), "week")
    assert len(periods) == 26
    assert periods[-1].start == datetime(2026, 10, 26, tzinfo=UTC)
    assert [period.stories for period in periods[-3:]] == [0, 72, 48]


def test_hours_follow_a_zone_with_a_half_hour_offset(index: Index) -> None:
    kolkata = ZoneInfo("Asia/Kolkata")
    between = Between(END_OF_SUMMER_TIME, END_OF_SUMMER_TIME + timedelta(minutes=1))
    (period,) = count_over_time(index, Everything(), make_clock(kolkata, 2026, 11, 1), "hour", between)
    assert period.start.isoformat() == "2026-10-25T05:00:00+05:30"


def test_more_than_the_maximum_number_of_periods_is_rejected(index: Index) -> None:
    clock = make_clock(ZoneInfo("UTC"), 2026, 11, 1)
    start = clock.now - timedelta(days=MAX_PERIODS)
    assert len(count_over_time(index, Everything(), clock, "day", Between(start, clock.now))) == MAX_PERIODS
    with pytest.raises(BadInput, match="more than 400 days"):
        count_over_time(index, Everything(), clock, "day", Between(start - timedelta(days=1), clock.now))


def test_an_empty_index_has_empty_periods(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    assert {
        period.stories for period in count_over_time(index, Everything(), make_clock(LONDON, 2026, 11, 1), "day")
    } == {0}
    index.close()
