"""How text becomes terms."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from aggregator.index.query.analysis import (
    MAX_TERM_BYTES,
    STOP_WORDS,
    escape_joiners,
    fuzzy_matches,
    normalize_name,
    prepare_text,
    replace_surrogates,
    stem_analyzer,
    stems,
    word_analyzer,
    words,
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Zora’s divorces, Zora's DIVORCED", "zora divorc zora divorc"),
        ("the queen of the screen", "queen screen"),
        ("It's Café Ñandú", "cafe nandu"),
        ("o'brien O’Brien don't", "o'brien o'brien don't"),
        ("U.S. visit.Then 2,000.5 and 5.The 3;4", "u. visit.then 2,000.5 5 3;4"),
        ("jean-claude foo_bar #tag @name", "jean claud foo bar tag name"),
        ("ｆｕｌｌ ﬁlm １２", "full film 12"),
        ("東京 タワー ひ", "東 京 タ ワ ー ひ"),
        ("l’été d'Or O'Hara dell'album ma'am", "l ete d'or o'hara dell album ma'am"),
        ("cats' CHRIS'", "cat chris"),
        ("Lumen9’s ring, the 1990's", "lumen9 s ring 1990 s"),
        ("\U0001f600 … — !", ""),
        ("x" * (MAX_TERM_BYTES + 1), ""),
    ],
)
def test_text_is_split_normalised_and_stemmed(text: str, expected: str) -> None:
    assert " ".join(term.text for term in stems(text)) == expected


def test_words_keep_stop_words_and_endings() -> None:
    assert [term.text for term in words("The Queen’s O'Brien divorces")] == ["the", "queen", "o'brien", "divorces"]


def test_terms_have_positions_and_offsets_and_stop_words_leave_gaps() -> None:
    text = "man of the Year’s end"
    assert [(term.text, term.position, text[term.start : term.end]) for term in stems(text)] == [
        ("man", 0, "man"),
        ("year", 3, "Year’s"),
        ("end", 4, "end"),
    ]


def test_all_33_stop_words_are_removed() -> None:
    assert len(set(STOP_WORDS)) == 33
    assert stems(" ".join(STOP_WORDS)) == ()
    assert stems(" ".join(f"{word}'s" for word in STOP_WORDS)) == ()


TEXTS = st.text(st.sampled_from("absSzé ÉñZ019'’.,;:·-_²½①Ⅷ \n東ひタ한oёςहก"), max_size=40)


@given(TEXTS)
@example("s'és²")
@example("s'ésひ")
def test_tantivy_tokenises_a_text_in_the_same_way(text: str) -> None:
    """The index analyses a whole text at once, while queries and highlighting work term by term."""
    assert word_analyzer().analyze(prepare_text(text)) == [escape_joiners(term.text) for term in words(text)]
    engine_tokens = [(token.text, token.position) for token in stem_analyzer().pre_tokenize(prepare_text(text)).tokens]
    assert engine_tokens == [(escape_joiners(term.text), term.position) for term in stems(text)]


@given(st.text())
def test_any_text_can_be_analysed(text: str) -> None:
    for term in (*stems(text), *words(text)):
        assert term.text
        assert 0 <= term.start < term.end <= len(text)


def test_authors_are_compared_without_case_and_accents() -> None:
    assert normalize_name("  José\u00a0 NÚÑEZ ") == "jose nunez"
    assert normalize_name("jose nunez") == "jose nunez"


def test_lone_surrogates_become_question_marks() -> None:
    assert replace_surrogates("a\ud800b é") == "a?b é"


VOCABULARY = sorted(
    ["k", "ka", "kardash", "kardashain", "kardashian", "kardashians", "kadrashian", "kardigan", "bardashian", "kim"]
)


@pytest.mark.parametrize(
    ("pattern", "edits", "expected"),
    [
        ("kardashian", 1, "kadrashian kardashain kardashian kardashians"),
        ("kardashan", 2, "kadrashian kardash kardashain kardashian kardashians"),
        ("kim", 1, "kim"),
        ("kim", 2, "k ka kim"),
        ("zora", 2, ""),
        ("bardashian", 2, "bardashian"),
    ],
)
def test_fuzzy_matches_share_the_first_letter_and_differ_by_few_edits(pattern: str, edits: int, expected: str) -> None:
    assert list(fuzzy_matches(pattern, VOCABULARY, edits)) == expected.split()


def edit_distance(a: str, b: str) -> int:
    """Return the optimal string alignment distance, computed directly from its definition."""
    if not a or not b:
        return len(a) + len(b)
    costs = [
        edit_distance(a[:-1], b) + 1,
        edit_distance(a, b[:-1]) + 1,
        edit_distance(a[:-1], b[:-1]) + (a[-1] != b[-1]),
    ]
    if len(a) > 1 and len(b) > 1 and (a[-1], a[-2]) == (b[-2], b[-1]):
        costs.append(edit_distance(a[:-2], b[:-2]) + 1)
    return min(costs)


WORDS = st.text(st.sampled_from("abc"), min_size=1, max_size=5)


@given(WORDS, st.lists(WORDS, max_size=8, unique=True).map(sorted), st.integers(1, 2))
def test_fuzzy_matching_agrees_with_the_edit_distance_for_any_vocabulary(
    pattern: str, vocabulary: list[str], edits: int
) -> None:
    expected = [word for word in vocabulary if word[0] == pattern[0] and edit_distance(pattern, word) <= edits]
    assert list(fuzzy_matches(pattern, vocabulary, edits)) == expected


@pytest.mark.parametrize("token", ["Zora9", "X" * MAX_TERM_BYTES, "X" * (MAX_TERM_BYTES + 1)])
def test_a_plain_word_is_normalised_as_tantivy_does_it(token: str) -> None:
    assert [term.text for term in words(token)] == word_analyzer().analyze(token)
