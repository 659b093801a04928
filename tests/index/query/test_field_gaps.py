"""A space after the colon of a field changes nothing, and a colon in a sentence makes no field."""

from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.index.query.field_gaps import close_name_gaps, close_time_gaps
from aggregator.index.query.fields import Lookup
from aggregator.search.interpretation.parsing import parse_with_time, parse_words
from aggregator.utils.days import Clock
from tests.support.newsroom import NOON

LOOKUP = Lookup(
    people=lambda name: ("zora-quill",) if name.lower() in ("zora", "zora quill") else (),
    when=Clock(ZoneInfo("UTC"), NOON).period,
    is_site=lambda name: name.lower() in ("tattle", "quay news"),
    authors=lambda name: ("ada lind",) if name.lower() in ("ada", "ada lind") else (),
)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("ferry before: 2026-11-05", "ferry before:2026-11-05"),
        ("Since:  2026-11 ferry eel horse", "since:2026-11 ferry eel horse"),
        ("ferry after: 2026-11-01 until: 2026-11-05", "ferry after:2026-11-01 until:2026-11-05"),
        ("ferry since: last week", 'ferry since:"last week"'),
        ("ferry since: “last week”", 'ferry since:"last week"'),
        ("ferry before: 3d", "ferry before:3d"),
        ("(ferry -since: yesterday) OR eel", "(ferry -since:yesterday) OR eel"),
        ("ferry date: 2026-11-05", "ferry date:2026-11-05"),
        ("ferry published: [2026-11-01 TO 2026-11-05]", "ferry published:[2026-11-01 TO 2026-11-05]"),
        ("source: quay news", "source:quay news"),
        ("site: tattle ferry eel horse", "site:tattle ferry eel horse"),
        ("ferry by: ada lind", "ferry by:ada lind"),
        ("about: zora quill ferry", "about:zora quill ferry"),
        ("intitle: ferry lang: es", "intitle:ferry lang:es"),
        ('title: "red ferry" eel', 'title:"red ferry" eel'),
        ("is: silent language: es ferry eel", "is:silent language:es ferry eel"),
    ],
)
def test_a_space_after_the_colon_changes_nothing(typed: str, meant: str) -> None:
    expected = parse_with_time(meant, LOOKUP, parse_words)
    assert not expected.notes
    assert parse_with_time(typed, LOOKUP, parse_words) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Source: Zora Quill is moving out",
        "Author: Ada was right",
        "The morning after: what she said",
        "Before and after: 2020",
        "Release date: June 5",
        "Body language: it is over",
        "Body language: is it over",
        "Doctor Who: Zora Quill returns",
        'ferry "since: 2026-11-05"',
    ],
)
def test_a_colon_in_a_sentence_or_a_phrase_is_left_alone(text: str) -> None:
    assert close_name_gaps(close_time_gaps(text), LOOKUP) == text


@given(st.lists(st.sampled_from(["since:", "date:", "site:", "tattle", "last", "week", "2026-11", '"', "(", ""])))
def test_only_spaces_and_quotes_ever_change(words: list[str]) -> None:
    text = " ".join(words)
    spaces_and_quotes = str.maketrans("", "", ' "')
    closed = close_name_gaps(close_time_gaps(text), LOOKUP)
    assert closed.translate(spaces_and_quotes) == text.translate(spaces_and_quotes)
