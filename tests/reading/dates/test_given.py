"""Imported dates that stand among other words, as pages print them."""

from datetime import UTC, datetime, timedelta
from random import Random

import pytest

from aggregator.errors import BadInput
from aggregator.operations.importing.guesses import parse_past_date
from aggregator.reading.dates.given import detect_day_first, parse_published, parse_spider_date

NOW = datetime(2026, 11, 30, 12, tzinfo=UTC)


def parse(text: str, is_day_first: bool | None = None) -> str:
    date = parse_published(text, NOW, is_day_first)
    assert date is not None
    return f"{date.when:%Y-%m-%d %H:%M}"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Tuesday 17 November 2026 14:13, UK", "2026-11-17 14:13"),
        ("17 November 2026 14:13 UK", "2026-11-17 14:13"),
        ("Channel 4, 18 November 2026", "2026-11-18 00:00"),
        ("Page 6 - 18 November 2026", "2026-11-18 00:00"),
        ("Channel 4 – 18 November 2026", "2026-11-18 00:00"),
        ("By Ida Falk | Published Nov. 19, 2026 at 10:15 a.m. ET", "2026-11-19 15:15"),
        ("Glitter Post, 25/11/2026", "2026-11-25 00:00"),
    ],
)
def test_the_one_date_in_a_cell_is_taken(text: str, expected: str) -> None:
    assert parse(text) == expected


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("Published 18 Nov 2026, updated 19 Nov 2026", "more than one date"),
        ("Nov 17, updated Nov 18, 2026", "more than one date"),
        ("Posted 18 Nov 2026, updated 2 hours ago", "more than one date"),
        ("From 17 to 18 November 2026", "more than one date"),
        ("Published 17 - 18 November 2026", "not a date"),
        ("Published 05/11/2026", "one of two days"),
        ("Thursday 05/11/2026 14:13, UK", "one of two days"),
        ("Room 12, 2026", "not a date"),
    ],
)
def test_a_cell_without_one_certain_date_is_refused(text: str, message: str) -> None:
    with pytest.raises(BadInput, match=message):
        parse(text)


def test_another_cell_shows_the_order_of_day_and_month() -> None:
    cells = ["Published 05/11/2026", "Published 25/11/2026"]
    assert parse(cells[0], detect_day_first(cells)) == "2026-11-05 00:00"


def test_a_column_of_sentences_is_not_guessed_to_have_the_dates() -> None:
    assert parse_past_date("Mira Solano wed on 18 November 2026", NOW, None) is None


def test_the_words_around_a_date_do_not_change_it(rng: Random) -> None:
    for _ in range(40):
        day = NOW - timedelta(days=rng.randrange(2000))
        before = rng.choice(["Glitter Post, ", "Published: ", "By Ida Falk | ", "The Lantern "])
        printed = day.strftime(rng.choice(["%d %B %Y", "%B %d, %Y", "%Y-%m-%d", "%a %d %b %Y"]))
        after = rng.choice(["", ", UK", " (5 min read)", " by Ida Falk"])
        assert parse(before + printed + after) == f"{day:%Y-%m-%d} 00:00"


def test_a_spider_may_put_a_weekday_before_a_day_that_could_be_a_month() -> None:
    assert parse_spider_date("Mon 05/11/2026", NOW) == parse_spider_date("2026-05-11", NOW)
    with pytest.raises(BadInput, match="one of two days"):
        parse_spider_date("05/11/2026", NOW)
