"""Estimating when and how much a site publishes."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.crawl.schedule.timing.rhythm import PRIOR_RATE, WINDOW, Rhythm, estimate_rhythm

MONDAY = datetime(2026, 11, 2, tzinfo=UTC)
HOURS = WINDOW // timedelta(hours=1)
NOW = MONDAY + WINDOW


def make_hourly_counts(*, hours: range = range(24), days: range = range(7), each: int = 1) -> list[int]:
    """Return four weeks of hourly story counts: *each* at the given hours of the given weekdays, otherwise 0."""
    return [each if offset % 24 in hours and offset // 24 % 7 in days else 0 for offset in range(HOURS)]


def test_a_site_without_stories_gets_the_default_rhythm() -> None:
    assert estimate_rhythm([0] * HOURS, MONDAY, NOW) == Rhythm(PRIOR_RATE)


def test_the_rate_is_the_number_of_stories_per_day() -> None:
    assert estimate_rhythm(make_hourly_counts(), MONDAY, NOW).rate == pytest.approx(24, rel=0.05)


def test_busy_hours_get_higher_factors() -> None:
    rhythm = estimate_rhythm(make_hourly_counts(hours=range(9, 17), each=3), MONDAY, NOW)
    assert min(rhythm.hours[10:16]) > 2.3
    assert max(rhythm.hours[19:24] + rhythm.hours[0:7]) < 0.2


def test_days_without_stories_get_lower_factors() -> None:
    rhythm = estimate_rhythm(make_hourly_counts(days=range(5)), MONDAY, NOW)
    assert min(rhythm.days[:5]) > 2 * max(rhythm.days[5:])


def test_a_single_story_changes_the_estimate_little() -> None:
    one_story = [0] * (HOURS - 24) + [1 if hour == 10 else 0 for hour in range(24)]
    rhythm = estimate_rhythm(one_story, MONDAY, NOW)
    assert 0.5 < min(rhythm.hours) < max(rhythm.hours) < 2.5


def test_recent_stories_weigh_more_than_old_ones() -> None:
    busy_earlier, busy_recently = (
        [5 if (offset < HOURS // 2) == early else 1 for offset in range(HOURS)] for early in (True, False)
    )
    assert estimate_rhythm(busy_recently, MONDAY, NOW).rate > 1.5 * estimate_rhythm(busy_earlier, MONDAY, NOW).rate


def test_the_time_before_the_first_crawl_does_not_count_as_silence() -> None:
    one_old = [1, *[0] * (HOURS - 25), *[2] * 24]
    since = NOW - timedelta(hours=20)
    assert estimate_rhythm(one_old, MONDAY, NOW, since).rate > 3 * estimate_rhythm(one_old, MONDAY, NOW).rate


def test_a_burst_within_the_last_hours_is_noticed_and_forgotten() -> None:
    burst = make_hourly_counts(each=1)
    burst[-1] = 12
    assert estimate_rhythm(burst, MONDAY, NOW).lately > 1.5
    later = [*burst, *[1] * 12]
    assert estimate_rhythm(later, MONDAY, NOW + timedelta(hours=12)).lately < 1.2


def test_factors_are_one_on_average() -> None:
    rhythm = estimate_rhythm(make_hourly_counts(hours=range(9, 17), days=range(5), each=4), MONDAY, NOW)
    assert sum(rhythm.hours) / 24 == pytest.approx(1, abs=1e-3)
    assert sum(rhythm.days) / 7 == pytest.approx(1, abs=1e-3)
