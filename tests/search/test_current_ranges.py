"""A range without a year that has begun is the current one, however it is written."""

from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index.query.periods import find_period
from aggregator.search import Searcher, SearchRequest
from aggregator.search.interpretation.parsing import parse_words
from aggregator.search.names.lookup import build_lookup, parse_time_range
from aggregator.search.words.times import split_time
from aggregator.utils.days import Clock
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.report import parse_report_period
from tests.support.searching import GAZETTEER

ZONE = ZoneInfo("Australia/Sydney")


def make_clock(day: str) -> Clock:
    return Clock(ZONE, datetime.combine(date.fromisoformat(day), time(9), ZONE))


@pytest.mark.parametrize(
    ("today", "since", "until", "first", "last"),
    [
        ("2027-01-01", "dec 28", "jan 3", "2026-12-28", "2027-01-03"),
        ("2026-12-28", "dec 28", "jan 3", "2026-12-28", "2027-01-03"),
        ("2026-12-27", "dec 28", "jan 3", "2025-12-28", "2026-01-03"),
        ("2027-01-01", "2026-12-28", "3 january", "2026-12-28", "2027-01-03"),
        ("2027-01-01", "november", "february", "2026-11-01", "2027-02-28"),
        ("2027-06-15", "january", "december", "2027-01-01", "2027-12-31"),
        ("2027-06-15", "early june", "late july", "2027-06-01", "2027-07-31"),
        ("2028-02-10", "1 february", "29 february", "2028-02-01", "2028-02-29"),
        ("2026-12-27", "25th", "31st", "2026-12-25", "2026-12-31"),
        ("2026-12-30", "monday", "friday", "2026-12-28", "2027-01-01"),
        ("2027-01-01", "week 52", "week 1", "2026-12-21", "2027-01-10"),
    ],
)
def test_words_fields_and_options_give_the_same_range(today, since, until, first, last):
    clock = make_clock(today)
    lookup = build_lookup(lambda: GAZETTEER, clock.period)
    ranges = (
        split_time(f"regatta {since} to {until}", clock.period).between,
        find_period(parse_words(f'since:"{since}" until:"{until}"', lookup).node),
        find_period(parse_words(f'published:["{since}" TO "{until}"]', lookup).node),
        parse_time_range(since, until, clock),
        parse_report_period(clock, f"{since} - {until}"),
    )
    assert {(each.start, each.end) for each in ranges} == {(clock.since(first), clock.until(last))}


def test_any_range_around_today_is_the_current_one(rng):
    for _ in range(100):
        today = date(2027, 1, 1) + timedelta(days=rng.randrange(600))
        first, last = today - timedelta(days=rng.randrange(150)), today + timedelta(days=rng.randrange(150))
        clock = make_clock(today.isoformat())
        assert clock.period(f"{first:%d %B} to {last:%d %B}") == (clock.span(first)[0], clock.span(last)[1])


@pytest.mark.parametrize(
    ("since", "until"),
    [
        ("20 november", "5 november"),
        ("december", "november"),
        ("2026-12-28", "2026-01-03"),
        ("today", "yesterday"),
        ("yesterday", "last week"),
        ("1 hour ago", "3 hours ago"),
    ],
)
def test_swapped_options_are_refused(since, until):
    with pytest.raises(BadInput, match="Swap them"):
        parse_time_range(since, until, make_clock("2027-01-01"))


@pytest.mark.parametrize(
    ("today", "words", "first"),
    [
        ("2026-12-05", "this winter", "2026-12-01"),
        ("2027-02-28", "this winter", "2026-12-01"),
        ("2027-03-01", "this winter", "2027-12-01"),
        ("2027-01-01", "week 53", "2026-12-28"),
        ("2027-06-01", "week 53", "2026-12-28"),
        ("2025-12-30", "week 1", "2025-12-29"),
    ],
)
def test_a_season_or_a_week_may_span_the_new_year(today, words, first):
    assert make_clock(today).since(words) == make_clock(today).since(first)


@pytest.mark.parametrize("query", ["wedding this winter", "wedding early this winter"])
def test_a_watch_for_this_winter_keeps_its_words_in_january(query):
    parsers = (
        WatchQueryParser.from_gazetteer(lambda: GAZETTEER, make_clock(day)) for day in ("2026-10-01", "2027-01-20")
    )
    in_october, in_january = (parser.parse(query).parsed for parser in parsers)
    assert in_january == in_october


def test_a_search_finds_the_stories_of_a_range_that_is_not_over(index):
    clock = make_clock("2026-11-22")
    searcher = Searcher(index, lambda: GAZETTEER, build_lookup(lambda: GAZETTEER, clock.period), clock.now)
    in_range, in_month = (searcher.find(SearchRequest(text)) for text in ("1 to 30 november", "published:2026-11"))
    assert in_range.response.total == in_month.response.total > 0


def test_a_range_that_begins_with_last_is_over():
    clock = make_clock("2027-01-06")
    assert clock.period("last monday to friday") == (clock.since("2026-12-28"), clock.until("2027-01-01"))
