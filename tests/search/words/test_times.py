"""Times in a query, such as "last week", become date filters."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Between, Exact, Node, Not, Or, Words
from aggregator.index.query.parser import parse
from aggregator.search.interpretation.parsing import parse_with_time
from aggregator.utils.days import Clock

CLOCK = Clock(ZoneInfo("UTC"), datetime(2026, 11, 19, 15, tzinfo=UTC))  # a Thursday


def parse_node(query: str) -> Node:
    return parse_with_time(query, Lookup(when=CLOCK.period), parse).node


def utc(month: int, day: int, hour: int = 0) -> datetime:
    return datetime(2026, month, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("query", "words", "start", "end"),
    [
        ("what happened to zora quill last week", "what happened to zora quill", utc(11, 9), utc(11, 16)),
        ("zora quill yesterday?", "zora quill", utc(11, 18), utc(11, 19)),
        ("Zora This Month", "Zora", utc(11, 1), utc(12, 1)),
        ("zora since last week", "zora", utc(11, 9), None),
        ("zora in the last week", "zora", utc(11, 12, 15), utc(11, 19, 15)),
        ("zora split past 3 days", "zora split", utc(11, 16, 15), utc(11, 19, 15)),
        ("zora last 24 hours", "zora", utc(11, 18, 15), utc(11, 19, 15)),
        ("zora today", "zora", utc(11, 19), utc(11, 20)),
        ("zora 3 days ago", "zora", utc(11, 16), utc(11, 17)),
        ("zora a week ago", "zora", utc(11, 12), utc(11, 13)),
        ("zora since tuesday", "zora", utc(11, 17), None),
        ("zora since 2026-11-05", "zora", utc(11, 5), None),
        ("zora 2026-11-05", "zora", utc(11, 5), utc(11, 6)),
        ("zora before 5 november", "zora", None, utc(11, 5)),
        ("zora after yesterday", "zora", utc(11, 19), None),
        ("zora last weekend", "zora", utc(11, 14), utc(11, 16)),
        ("zora in october", "zora", utc(10, 1), utc(11, 1)),
        ("zora last night", "zora", utc(11, 18, 18), utc(11, 19, 6)),
        ("zora over the weekend", "zora", utc(11, 14), utc(11, 16)),
        ("zora the day before yesterday", "zora", utc(11, 17), utc(11, 18)),
        ("zora this morning", "zora", utc(11, 19), utc(11, 19, 12)),
        ("zora yesterday evening", "zora", utc(11, 18, 18), utc(11, 19)),
        ("zora since the 17th", "zora", utc(11, 17), None),
        ("zora from monday to wednesday", "zora", utc(11, 16), utc(11, 19)),
        ("zora from friday to monday", "zora", utc(11, 13), utc(11, 17)),
        ("zora between 5 and 10 november", "zora", utc(11, 5), utc(11, 11)),
        ("zora november 5-10", "zora", utc(11, 5), utc(11, 11)),
        ("zora a couple of days ago", "zora", utc(11, 17), utc(11, 18)),
        ("zora earlier this week", "zora", utc(11, 16), utc(11, 23)),
        ("last week zora", "zora", utc(11, 9), utc(11, 16)),
        ("zora la semana pasada", "zora", utc(11, 9), utc(11, 16)),
        ("zora semaine derniere", "zora", utc(11, 9), utc(11, 16)),
        ("zora gestern", "zora", utc(11, 18), utc(11, 19)),
        ("yesterday's zora", "zora", utc(11, 18), utc(11, 19)),
        ("today: zora", "zora", utc(11, 19), utc(11, 20)),
        ("zora (yesterday)", "zora", utc(11, 18), utc(11, 19)),
        ("zora - yesterday", "zora", utc(11, 18), utc(11, 19)),
        ("zora AND yesterday", "zora", utc(11, 18), utc(11, 19)),
        ("zora published yesterday", "zora", utc(11, 18), utc(11, 19)),
        ("zora 5 nov to 10 nov 2026", "zora", utc(11, 5), utc(11, 11)),
        ("zora 2026-11-05..2026-11-10", "zora", utc(11, 5), utc(11, 11)),
        ("zora since 9am", "zora", utc(11, 19, 9), None),
        ("zora after 5pm", "zora", utc(11, 18, 17), None),
        ("zora from monday on", "zora", utc(11, 16), None),
        ("zora older than a week", "zora", None, utc(11, 12)),
    ],
)
def test_a_time_expression_filters_by_publication_date(
    query: str, words: str, start: datetime | None, end: datetime | None
) -> None:
    parsed = parse_with_time(query, Lookup(when=CLOCK.period), parse)
    assert parsed.node == And((Words(words), Between(start, end)))
    assert "Filtered by date" in parsed.notes[-1]


@pytest.mark.parametrize(
    "query",
    [
        "",
        "last week tonight",
        "saturday night live",
        'zora "last week"',
        "zora OR last week",
        "title:yesterday",
        "zora last",
        "zora may",
        "a black sunday",
        "zora march",
        "the weekend zora",
        "today show zora",
        "last night in soho",
        "zora after hours",
        "zora divorce after six years",
        "around the world in 80 days",
        "zora and milo to wed next week",
        "the summer 2026 tour",
        "zora not today",
        "john milo last week tonight",
    ],
)
def test_other_uses_of_time_words_are_not_filters(query: str) -> None:
    assert parse_node(query) == parse(query).node


def test_a_time_is_combined_with_the_rest_of_the_query() -> None:
    node = parse_node('site:glimmer "red carpet" zora yesterday')
    assert isinstance(node, And)
    assert node.parts[2:] == (Words("zora"), Between(utc(11, 18), utc(11, 19)))


def test_a_time_after_a_lowercase_or_applies_to_both_sides() -> None:
    node = parse_node("zora or quill yesterday")
    assert node == And((Or((Words("zora"), Words("quill"))), Between(utc(11, 18), utc(11, 19))))


@pytest.mark.parametrize("query", ["yesterday", "news from yesterday", "what happened yesterday", "noticias de ontem"])
def test_a_time_alone_matches_all_stories_of_that_period(query: str) -> None:
    assert parse_node(query) == Between(utc(11, 18), utc(11, 19))


@pytest.mark.parametrize("minus", "-−–!")
def test_fields_and_excluded_words_may_follow_the_time(minus: str) -> None:
    assert parse_node(f"zora yesterday site:glimmer {minus}quill") == And(
        (Words("zora"), Exact("site", "glimmer"), Not(Words("quill")), Between(utc(11, 18), utc(11, 19)))
    )
