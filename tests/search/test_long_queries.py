"""The end of an oversized query or cursor costs nothing."""

import base64
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.cursor import decode_cursor
from aggregator.index.query import keyword_patterns
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Exact, Words
from aggregator.index.query.normalize import normalize_query
from aggregator.index.query.parser import MAX_LISTED_NAMES, MAX_QUERY_CHARS, MAX_TERMS, ParsedQuery, parse
from aggregator.index.query.spellings import MAX_PHRASE_WORDS
from aggregator.search.interpretation.parsing import TypedQuery, find_typed_phrase, parse_user_query
from aggregator.search.words.times import split_time
from aggregator.search.words.titles import find_phrase
from aggregator.utils.days import Clock
from tests.support.backends import put_and_group
from tests.support.effort import measure_effort
from tests.support.memory import allocating_less_than
from tests.support.newsroom import NOON
from tests.support.stories import make_story


def test_syntax_beyond_the_length_limit_gets_no_note() -> None:
    syntax = ' "zora qui*"'
    assert parse(syntax).notes
    assert parse("ferry".ljust(MAX_QUERY_CHARS) + syntax).notes == ("The query is cut after 4,000 characters.",)


def test_a_cursor_that_is_too_deep_to_parse_is_rejected() -> None:
    with pytest.raises(BadInput, match="not a valid cursor"):
        decode_cursor(Search(after=base64.b64encode(b"[" * 100_000).decode()))


@pytest.mark.parametrize(
    "text",
    ["ferry" + " " * 3900 + "late", "ferry " + "!" * 3900 + "a b c d e", "ferry" + "  -" * 24 + " late yesterday"],
    ids=["spaces", "punctuation", "dashes"],
)
def test_looking_for_a_time_in_a_query_takes_bounded_time(text: str) -> None:
    when = Clock(ZoneInfo("UTC"), NOON).period
    split_time("ferry late yesterday", when)  # loads the words for times
    assert measure_effort(lambda: split_time(text, when)) < 10


@pytest.mark.parametrize(
    "text", ["ferry" + " " * 3900 + "late", "published:[" + " " * 200 + "," + " " * 200 + "now"], ids=["words", "range"]
)
def test_a_query_with_long_runs_of_spaces_is_normalised_in_bounded_time(text: str) -> None:
    assert measure_effort(lambda: normalize_query(text)) < 2


def test_a_word_beyond_the_length_limit_is_not_searched_for() -> None:
    assert parse("ferry".ljust(MAX_QUERY_CHARS) + " late").node == Words("ferry")


def test_a_list_of_too_many_names_is_taken_as_plain_words() -> None:
    names = " OR ".join(['"Ada Thornby"'] * 2 * MAX_LISTED_NAMES)
    assert f"more than {MAX_TERMS} terms" in parse(names).notes[0]


def test_a_long_value_of_a_field_is_not_turned_into_a_pattern() -> None:
    assert keyword_patterns.keyword_pattern(Exact("section", "Real News"))
    assert keyword_patterns.keyword_pattern(Exact("section", "1" * 80))
    assert keyword_patterns.keyword_pattern(Exact("section", "1" * 81)) is None
    assert keyword_patterns.keyword_pattern(Exact("section", "a" * 80)) is None  # the pattern lists every accent


def test_a_long_phrase_is_not_looked_up_in_the_headlines() -> None:
    index = Mock()
    assert find_phrase(index, "ferry " * (MAX_PHRASE_WORDS + 1)) is None
    index.search.assert_not_called()


def test_words_beyond_the_length_limit_do_not_complete_a_pasted_headline(index: Index) -> None:
    start, end = "The ferry ", "to the island is late"
    put_and_group(index, [make_story(title=start + end)])
    assert parse_user_query(start + end, index, Lookup()).headline
    assert parse_user_query(start.ljust(MAX_QUERY_CHARS) + end, index, Lookup()).headline is None


def test_words_beyond_the_length_limit_are_not_part_of_the_name_of_an_author(index: Index) -> None:
    lookup = Lookup(authors=lambda name: ("Ada Lind",) if name.strip() == "Ada Lind" else ())
    query = parse_user_query("by Ada Lind".ljust(MAX_QUERY_CHARS) + "ferry", index, lookup)
    assert query.parsed.node == Exact("author", "Ada Lind")


@pytest.mark.parametrize(("excess", "is_found"), [(0, True), (1, False)])
def test_an_overlong_query_is_not_looked_up_in_the_headlines(index: Index, excess: int, is_found: bool) -> None:
    put_and_group(index, [make_story(title="The island ferry is late")])
    text = "island ferry".ljust(MAX_QUERY_CHARS + excess)
    names = Mock(has_person=lambda words: False)
    phrase = find_typed_phrase(TypedQuery(parse(text)), text, index, lambda: names)
    assert (phrase is not None) == is_found


def test_the_end_of_an_overlong_query_is_not_split_into_words() -> None:
    text = "ferry " * 100_000
    query = TypedQuery(ParsedQuery(Words("ferry")))
    with allocating_less_than(3 * len(text)):
        assert find_typed_phrase(query, text, Mock(), Mock()) is None
