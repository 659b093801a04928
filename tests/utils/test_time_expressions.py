from datetime import datetime

import pytest

from aggregator.utils.named_times import ANYWHERE, IN_OPTION
from aggregator.utils.time_expressions import is_time_expression, parse_period

NOW = datetime(2026, 3, 31, 15, 30)  # noqa: DTZ001 - local time, on a Tuesday


@pytest.mark.parametrize(
    ("text", "start", "end"),
    [
        ("today", "2026-03-31", "2026-04-01"),
        ("day before yesterday", "2026-03-29", "2026-03-30"),
        ("last night", "2026-03-30T18", "2026-03-31T06"),
        ("friday night", "2026-03-27T18", "2026-03-28T06"),
        ("the weekend", "2026-03-28", "2026-03-30"),
        ("last tuesday", "2026-03-24", "2026-03-25"),
        ("next month", "2026-04-01", "2026-05-01"),
        ("last march", "2025-03-01", "2025-04-01"),
        ("april", "2025-04-01", "2025-05-01"),
        ("2025", "2025-01-01", "2026-01-01"),
        ("2026-02", "2026-02-01", "2026-03-01"),
        ("31st of march", "2026-03-31", "2026-04-01"),
        ("april 1", "2025-04-01", "2025-04-02"),
        ("17.3.", "2026-03-17", "2026-03-18"),
        ("one month ago", "2026-02-28", "2026-03-01"),
        ("2w", "2026-03-17", "2026-03-18"),
        ("90 minutes ago", "2026-03-31T14", "2026-03-31T14"),
        ("past 3 days", "2026-03-28T15:30", "2026-03-31T15:30"),
        ("the last week", "2026-03-24T15:30", "2026-03-31T15:30"),
        ("last 24hrs", "2026-03-30T15:30", "2026-03-31T15:30"),
        ("week 12", "2026-03-16", "2026-03-23"),
        ("2026-w12", "2026-03-16", "2026-03-23"),
        ("q1 2026", "2026-01-01", "2026-04-01"),
        ("last summer", "2025-06-01", "2025-09-01"),
        ("the month before last", "2026-01-01", "2026-02-01"),
        ("now-2d", "2026-03-29", "2026-03-30"),
        ("15.3.26", "2026-03-15", "2026-03-16"),
        ("yesterday at 5pm", "2026-03-30T17", "2026-03-30T17"),
        ("17:30 on friday", "2026-03-27T17:30", "2026-03-27T17:30"),
        ("yesterday after noon", "2026-03-30T12", "2026-03-31"),
        ("tuesday of last week", "2026-03-24", "2026-03-25"),
        ("friday, 13 march", "2026-03-13", "2026-03-14"),
        ("week of 11 march", "2026-03-09", "2026-03-16"),
        ("early february", "2026-02-01", "2026-02-10"),
        ("end of february", "2026-02-20", "2026-03-01"),
        ("5 to 10 february", "2026-02-05", "2026-02-11"),
        ("february 5-10", "2026-02-05", "2026-02-11"),
        ("2026-02-05 - 2026-02-10", "2026-02-05", "2026-02-11"),
        ("dec 2025 - jan 2026", "2025-12-01", "2026-02-01"),
        ("friday to monday", "2026-03-27", "2026-03-31"),
        ("28 december to 3 january", "2025-12-28", "2026-01-04"),
        ("between friday and sunday night", "2026-03-27", "2026-03-30T06"),
        ("yesterday or today", "2026-03-30", "2026-04-01"),
    ],
)
def test_a_time_expression_is_parsed_to_a_period(text: str, start: str, end: str) -> None:
    assert parse_period(text, NOW) == (datetime.fromisoformat(start), datetime.fromisoformat(end))


@pytest.mark.parametrize("text", ["may", "sunday", "the weekend", "2025"])
def test_an_ambiguous_word_is_a_time_only_with_a_cue(text: str) -> None:
    assert is_time_expression(text)
    assert not is_time_expression(text, ANYWHERE)


def test_a_bare_duration_is_a_time_only_in_an_option() -> None:
    assert is_time_expression("5 days", IN_OPTION)
    assert not is_time_expression("5 days")


@pytest.mark.parametrize("text", ["tuesday last weekend", "last week night", "monday and friday", "yesterday 27:00"])
def test_an_impossible_combination_raises_an_error(text: str) -> None:
    with pytest.raises(ValueError, match="day"):
        parse_period(text, NOW)


def test_other_words_are_not_time_expressions() -> None:
    assert parse_period("hours", NOW) is None
    assert not is_time_expression("a black sunday")
