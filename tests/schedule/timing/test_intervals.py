"""How long until the next crawl."""

from dataclasses import replace
from datetime import UTC, timedelta

import pytest

from aggregator.config.times import QuietHours
from aggregator.schedule.timing.intervals import CrawlBudget, IntervalLimits
from aggregator.schedule.timing.rhythm import Rhythm
from tests.schedule.conftest import NOON

BOUNDS = IntervalLimits(timedelta(minutes=5), timedelta(hours=4), QuietHours(), UTC)
DAY = tuple(0.1 if hour < 12 else 1.9 for hour in range(24))


def minutes(pace: CrawlBudget, rhythm: Rhythm, **more: bool) -> float:
    return (pace.next_crawl(rhythm, NOON, **more) - NOON) / timedelta(minutes=1)


def test_sites_that_are_alike_are_crawled_alike() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(8.0)] * 3, 24.0, BOUNDS)
    assert minutes(pace, Rhythm(8.0)) == pytest.approx(60)


def test_four_times_the_stories_are_worth_twice_the_crawls() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(40.0), Rhythm(10.0)], 24.0, BOUNDS)
    assert minutes(pace, Rhythm(10.0)) == pytest.approx(2 * minutes(pace, Rhythm(40.0)))


def test_all_sites_together_have_the_crawls_that_were_asked_for() -> None:
    rhythms = [Rhythm(rate, DAY) for rate in (4.0, 9.0, 60.0)]
    pace = CrawlBudget.from_rhythms(rhythms, 24.0, BOUNDS)
    crawls = 0
    for rhythm in rhythms:
        moment = NOON
        while (moment := pace.next_crawl(rhythm, moment)) < NOON + timedelta(days=7):
            crawls += 1
    assert crawls / 7 / 3 == pytest.approx(24, rel=0.1)


def test_crawls_gather_at_the_hours_at_which_stories_are_expected() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(20.0, DAY)], 24.0, BOUNDS)
    night = pace.next_crawl(Rhythm(20.0, DAY), NOON - timedelta(hours=11)) - (NOON - timedelta(hours=11))
    assert night > 3 * (pace.next_crawl(Rhythm(20.0, DAY), NOON) - NOON)


def test_a_crawl_in_the_calm_looks_ahead_to_the_busy_hour() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(20.0, DAY)], 24.0, BOUNDS)
    last = NOON - timedelta(minutes=30)
    calm = Rhythm(20.0, (0.1,) * 24)
    assert pace.next_crawl(Rhythm(20.0, DAY), last) < replace(pace).next_crawl(calm, last)


def test_the_bounds_hold() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(1.0), Rhythm(10_000.0)], 24.0, BOUNDS)
    assert minutes(pace, Rhythm(10_000_000.0)) == 5
    assert minutes(pace, Rhythm(0.001)) == 240


def test_a_hot_site_is_crawled_twice_as_often() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm()], 24.0, BOUNDS)
    assert minutes(pace, Rhythm(), is_hot=True) == pytest.approx(30)


def test_a_burst_brings_the_next_crawl_nearer() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm()], 24.0, BOUNDS)
    assert minutes(pace, Rhythm(lately=4.0)) == pytest.approx(30)


def test_a_site_that_fails_is_asked_ever_less_up_to_once_a_day() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm()], 24.0, BOUNDS)
    hours = [(pace.next_crawl(Rhythm(), NOON, failures) - NOON) / timedelta(hours=1) for failures in (0, 1, 2, 10, 500)]
    assert hours == pytest.approx([1, 2, 4, 24, 24])


def test_what_falls_into_the_quiet_hours_comes_at_their_end() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm()], 24.0, replace(BOUNDS, quiet=QuietHours.parse("12:30-18")))
    assert pace.next_crawl(Rhythm(), NOON) == NOON + timedelta(hours=6)


def test_a_site_whose_feed_moved_on_too_quickly_is_crawled_within_the_pause_that_misses_nothing() -> None:
    pace = CrawlBudget.from_rhythms([Rhythm(8.0)], 24.0, BOUNDS)
    assert minutes(pace, Rhythm(8.0, longest_s=1200)) == pytest.approx(20)
    assert minutes(pace, Rhythm(8.0, longest_s=9000)) == pytest.approx(60)
    assert minutes(pace, Rhythm(8.0, longest_s=10)) == pytest.approx(5)
