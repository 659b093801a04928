"""Sentence splitting."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.utils.sentences import split_sentences


@pytest.mark.parametrize(
    "sentences",
    [
        ["Mara Quill sang.", "“It was cold,” she said.", "2,000 people came!"],
        ["Dr. Vane met Otto J. Vane at 5 p.m. Monday.", "He left."],
        ["Harbour Bros. Pictures has Fog Vol. 2, feat. Otto Vane.", "It rained!", "She told E! News so."],
        ["“Is it over?” she asked.", "¿Quién sabe?"],
        ["Sie singt am 28. April zum 3. Mal.", "Vane feiert 60. Geburtstag.", "Sie ist 46.", "Er kam 1998.", "Gut."],
        ["I am 28.", "Vane is 30.", "November was cold."],
    ],
)
def test_a_sentence_ends_before_a_capital_but_not_after_an_abbreviation(sentences):
    assert split_sentences(" ".join(sentences)) == sentences


def test_a_line_break_always_ends_a_sentence():
    assert split_sentences("A heading\n\nBy Otto Vane Jr.\n\nit rained.\n") == [
        "A heading",
        "By Otto Vane Jr.",
        "it rained.",
    ]


@settings(max_examples=100)
@given(st.text("aA1 .!\n”"))
def test_only_whitespace_is_lost(text):
    sentences = split_sentences(text)
    assert " ".join(sentences).split() == text.split()
    assert all(sentences)
