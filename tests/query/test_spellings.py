"""The other spellings of typed words."""

import re

from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.query.nodes import And, Best, Node, Phrase, Weighted, Words
from aggregator.query.spellings import MAX_SPELLINGS, add_spellings


def list_spellings(node: Node) -> list[str]:
    match node:
        case And(parts):
            return [text for part in parts for text in list_spellings(part)]
        case Best((_, Weighted(Best(others)))):
            return [other.text for other in others]
    return []


def letters(text: str) -> str:
    return re.sub(r"\W", "", text)


@settings(derandomize=True, max_examples=200)
@given(st.lists(st.text("abcdenot", min_size=1, max_size=12), min_size=1, max_size=6))
def test_every_spelling_of_a_phrase_has_its_letters(words):
    text = " ".join(words)
    assert {letters(other) for other in list_spellings(add_spellings(Phrase(text, is_exact=True)))} <= {letters(text)}


@settings(derandomize=True, max_examples=200)
@given(st.text(max_size=300), st.booleans())
def test_any_text_has_a_bounded_number_of_spellings(text, is_quoted):
    node = Phrase(text * 3, is_exact=True) if is_quoted else Words(text * 3)
    assert len(list_spellings(add_spellings(node))) <= MAX_SPELLINGS


def test_a_word_is_not_split_into_a_stop_word():
    spellings = list_spellings(add_spellings(Words("notable")))
    assert "nota ble" in spellings
    assert "not able" not in spellings


def test_a_phrase_of_stems_has_no_other_spellings():
    assert add_spellings(Phrase("costar quits")) == Phrase("costar quits")
