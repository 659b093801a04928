"""The interval until the next crawl of a site."""

from dataclasses import replace
from datetime import UTC, timedelta

import pytest

from aggregator.config.times import QuietHours
from aggregator.crawl.schedule.timing.intervals import CrawlBudget, IntervalLimits
from aggregator.crawl.schedule.timing.rhythm import Rhythm
from tests.support.clock import NOON

LIMITS = IntervalLimits(timedelta(minutes=5), timedelta(hours=4), QuietHours(), UTC)
BUSY_AFTER_NOON = tuple(0.1 if hour < 12 else 1.9 for hour in range(24))


def minutes_to_next_crawl(budget: CrawlBudget, rhythm: Rhythm, **options: bool) -> float:
    return (budget.next_crawl(rhythm, NOON, **options) - NOON) / timedelta(minutes=1)


def test_sites_with_equal_rates_get_the_average_interval() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(8.0)] * 3, 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(8.0)) == pytest.approx(60)


def test_four_times_the_stories_give_twice_the_crawls() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(40.0), Rhythm(10.0)], 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(10.0)) == pytest.approx(2 * minutes_to_next_crawl(budget, Rhythm(40.0)))


def test_the_total_number_of_crawls_matches_the_budget() -> None:
    rhythms = [Rhythm(rate, BUSY_AFTER_NOON) for rate in (4.0, 9.0, 60.0)]
    budget = CrawlBudget.from_rhythms(rhythms, 24.0, LIMITS)
    crawls = 0
    for rhythm in rhythms:
        moment = NOON
        while (moment := budget.next_crawl(rhythm, moment)) < NOON + timedelta(days=7):
            crawls += 1
    assert crawls / 7 / 3 == pytest.approx(24, rel=0.1)


def test_crawls_are_more_frequent_in_busy_hours() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(20.0, BUSY_AFTER_NOON)], 24.0, LIMITS)
    night_interval = budget.next_crawl(Rhythm(20.0, BUSY_AFTER_NOON), NOON - timedelta(hours=11)) - (
        NOON - timedelta(hours=11)
    )
    assert night_interval > 3 * (budget.next_crawl(Rhythm(20.0, BUSY_AFTER_NOON), NOON) - NOON)


def test_the_interval_is_shorter_just_before_a_busy_hour() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(20.0, BUSY_AFTER_NOON)], 24.0, LIMITS)
    last = NOON - timedelta(minutes=30)
    always_quiet = Rhythm(20.0, (0.1,) * 24)
    assert budget.next_crawl(Rhythm(20.0, BUSY_AFTER_NOON), last) < replace(budget).next_crawl(always_quiet, last)


def test_the_interval_stays_within_its_limits() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(1.0), Rhythm(10_000.0)], 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(10_000_000.0)) == 5
    assert minutes_to_next_crawl(budget, Rhythm(0.001)) == 240


def test_a_hot_site_is_crawled_twice_as_often() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm()], 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(), is_hot=True) == pytest.approx(30)


def test_a_burst_of_stories_shortens_the_interval() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm()], 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(lately=4.0)) == pytest.approx(30)


def test_a_failing_site_backs_off_to_one_crawl_a_day() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm()], 24.0, LIMITS)
    hours = [
        (budget.next_crawl(Rhythm(), NOON, failures) - NOON) / timedelta(hours=1) for failures in (0, 1, 2, 10, 500)
    ]
    assert hours == pytest.approx([1, 2, 4, 24, 24])


def test_a_failure_does_not_shorten_an_interval_of_more_than_a_day() -> None:
    week = timedelta(days=7)
    assert CrawlBudget(0.0, LIMITS).with_backoff(NOON, week, failures=1) == NOON + week


def test_a_crawl_in_the_quiet_hours_is_postponed_to_their_end() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm()], 24.0, replace(LIMITS, quiet=QuietHours.parse("12:30-18")))
    assert budget.next_crawl(Rhythm(), NOON) == NOON + timedelta(hours=6)


def test_the_interval_is_capped_for_a_feed_that_drops_stories_quickly() -> None:
    budget = CrawlBudget.from_rhythms([Rhythm(8.0)], 24.0, LIMITS)
    assert minutes_to_next_crawl(budget, Rhythm(8.0, longest_s=1200)) == pytest.approx(20)
    assert minutes_to_next_crawl(budget, Rhythm(8.0, longest_s=9000)) == pytest.approx(60)
    assert minutes_to_next_crawl(budget, Rhythm(8.0, longest_s=10)) == pytest.approx(5)
