"""Duplicates are distinguished from templates and from other reports of the same event."""

import re
from zlib import crc32

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.clusters import ClusterInput, profile
from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability, text_keys
from aggregator.clusters.window import StoryWindow, cosine_similarity
from tests.support.wire_texts import EDITED_WIRE_TEXT, INDEPENDENT_TEXT, WIRE_TEXT


def make_horoscope(sign: str, day: str, colour: str, number: int, friend: str) -> str:
    """Return a template text in which only the filled-in words differ."""
    return (
        f"{sign}: today the moon looks kindly on your {day}. Take the time to speak with {friend} about what you have "
        f"put off for too long, and do not let small things spoil the evening. Your colour is {colour}, your number is "
        f"{number}. In love, {friend} may surprise you with {day}. At work, keep to what you know, and {colour} will "
        f"help. Stay away from {day} after dark, and drink {number} glasses of water before noon."
    )


ARIES = make_horoscope("Aries", "money", "green", 7, "a sister")
LIBRA = make_horoscope("Libra", "travel plans", "dark red", 12, "an old colleague")


def get_duplicate_probability(first: str, second: str, *titles: str) -> float:
    window, titles = StoryWindow(), titles or ("", "")
    words = [
        window.put(ClusterInput(text + title, profile(title, text)))
        for title, text in zip(titles, (first, second), strict=True)
    ]
    return duplicate_probability(ShingledText.of(first), ShingledText.of(second), cosine_similarity(*words))


@pytest.mark.parametrize(
    "copy",
    [
        WIRE_TEXT,
        f"PORT AMBREL, March 3 (HP) - {WIRE_TEXT}",
        WIRE_TEXT.upper().title().replace("The", "the"),
        WIRE_TEXT.partition("Prices")[0],
        f"{WIRE_TEXT} UPDATE: the bakery sold out by noon, and will open again on Tuesday.",
        f"More from the coast.\n\n{WIRE_TEXT.replace('“', '').replace(',', ' ,')}\n\nFirst told in the Post.",
        EDITED_WIRE_TEXT,
    ],
    ids=["same", "dateline", "capitals", "excerpt", "update", "framed", "edited"],
)
def test_a_copy_is_recognised(copy: str) -> None:
    assert get_duplicate_probability(WIRE_TEXT, copy) >= NEAR_DUPLICATE


@pytest.mark.parametrize(
    ("first", "second"),
    [(WIRE_TEXT, INDEPENDENT_TEXT), (EDITED_WIRE_TEXT, INDEPENDENT_TEXT), (ARIES, LIBRA), (WIRE_TEXT, ARIES)],
    ids=["another writer", "another writer of a copy", "a template", "nothing in common"],
)
def test_another_report_or_the_same_template_is_not_a_copy(first: str, second: str) -> None:
    assert get_duplicate_probability(first, second) < NEAR_DUPLICATE


def test_a_text_without_words_has_no_key_and_matches_nothing() -> None:
    for empty in ("", " \n", "!?—…"):
        assert text_keys(empty) == ()
        assert get_duplicate_probability(empty, empty) == get_duplicate_probability(empty, WIRE_TEXT) == 0.0


def test_a_key_is_stable_and_depends_only_on_the_words() -> None:
    assert text_keys("The quick brown fox") == text_keys("the quick, brown FOX!") == (2_445_345_482,)
    assert text_keys("The quick brown dog") != text_keys("The quick brown fox")


@given(st.text() | st.text(alphabet="aÉß’“_ .,İ\x85\u3000я中\ud800"))
def test_a_key_is_the_checksum_of_the_lower_case_words(text: str) -> None:
    words = " ".join(re.findall(r"[^\W_]+", text.lower())).encode("utf-8", "surrogatepass")
    assert text_keys(text) == ((crc32(words),) if words else ())


def test_very_long_texts_can_be_compared() -> None:
    endless = "and then " * 100_000
    chopped = "We went there again today. " * 20_000
    assert get_duplicate_probability(endless, chopped) < NEAR_DUPLICATE


@given(st.text(max_size=400), st.text(max_size=400))
def test_the_probability_is_symmetric_and_between_0_and_1(first: str, second: str) -> None:
    assert 0.0 <= get_duplicate_probability(first, second) <= 1.0
    assert get_duplicate_probability(first, second) == get_duplicate_probability(second, first)


PROMOTION = "A new episode of The Harbour Hour is out! Click here to hear all of it, and more, on our page for members."


def test_a_shared_promotional_footer_does_not_make_a_copy() -> None:
    stories = "Merrowick bakes at night? Let us talk.", "Why would Brightwater sink his own ferry?"
    titles = "Odalys Merrowick bakes at night", "Did Tavian Brightwater sink a ferry?"
    assert get_duplicate_probability(*(f"{text} {PROMOTION}" for text in stories), *titles) < NEAR_DUPLICATE
    assert (
        get_duplicate_probability(f"{stories[0]} {PROMOTION}", f"{stories[0]} {PROMOTION}", titles[0], titles[0])
        >= NEAR_DUPLICATE
    )
