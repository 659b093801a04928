"""The other spellings of typed words."""

import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.index.query import spellings
from aggregator.index.query.nodes import And, Best, Node, Phrase, Weighted, Words
from aggregator.index.query.spellings import MAX_SPELLINGS, add_spellings


def list_spellings(node: Node) -> list[str]:
    match node:
        case And(parts):
            return [text for part in parts for text in list_spellings(part)]
        case Best((_, Weighted(Best(others)))):
            return [other.text for other in others]
    return []


def letters(text: str) -> str:
    return re.sub(r"\W", "", text)


@settings(max_examples=200)
@given(st.lists(st.text("abcdenot", min_size=1, max_size=12), min_size=1, max_size=6))
def test_every_spelling_of_a_phrase_has_its_letters(words):
    text = " ".join(words)
    assert {letters(other) for other in list_spellings(add_spellings(Phrase(text, is_exact=True)))} <= {letters(text)}


@settings(max_examples=200)
@given(st.text(max_size=300), st.booleans())
def test_any_text_has_a_bounded_number_of_spellings(text, is_quoted):
    node = Phrase(text * 3, is_exact=True) if is_quoted else Words(text * 3)
    assert len(list_spellings(add_spellings(node))) <= MAX_SPELLINGS


def test_a_word_is_not_split_into_a_stop_word():
    spellings = list_spellings(add_spellings(Words("notter")))
    assert "nott er" in spellings
    assert "not ter" not in spellings


def test_a_phrase_of_stems_has_no_other_spellings():
    assert add_spellings(Phrase("costar quits")) == Phrase("costar quits")


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        ("halftime", "half time", True),
        ("breakup", "break up", True),
        ("cant", "can't", True),
        ("us open", "u.s open", True),
        ("tj", "t j", True),
        ("t.j", "t j", True),
        ("2000", "2,000", True),
        ("shell", "she'll", False),
        ("heat", "he at", False),
        ("callus", "call us", False),
        ("atop", "a top", False),
        ("andor", "and or", False),
        ("am", "a.m", False),
        ("15m", "1.5m", False),
        ("top 105", "top 10 5", False),
        ("007", "7", False),
        ("sued", "süd", False),
    ],
)
def test_a_spelling_is_never_another_word_or_number(one, other, is_same):
    for typed, printed in ((one, other), (other, one)):
        assert (printed in list_spellings(add_spellings(Phrase(typed, is_exact=True)))) == is_same


def test_a_query_of_many_words_gets_no_more_than_the_maximum_number_of_spellings():
    assert len(list_spellings(add_spellings(Words("bakeoff " * 100)))) == 200


@pytest.mark.parametrize("word", ["colour", "dating"])
def test_no_further_forms_are_added_when_their_limit_is_reached(word):
    first, *_, last = add_spellings(And((Words(word),) * 100), max_spellings=0).parts
    assert first != Words(word)
    assert last == Words(word)


@pytest.mark.parametrize(("depth", "word"), [(19, "colour"), (15, "dating")])
def test_a_word_that_is_nested_too_deeply_stays_as_it_is(depth, word):
    node = Words(word)
    for _ in range(depth):
        node = Weighted(node, 2)
    assert add_spellings(node, max_spellings=0) == node


def test_a_long_phrase_gets_no_spellings():
    phrase = Phrase("bakeoff " * (spellings.MAX_PHRASE_WORDS + 1), is_exact=True)
    assert add_spellings(phrase) == phrase
