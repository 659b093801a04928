"""Copies are told from templates and from other reports of the same event."""

import re
from zlib import crc32

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.clusters import ClusterInput, profile
from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability, text_keys
from aggregator.clusters.window import StoryWindow, cosine_similarity

WIRE = (
    "Odalys Merrowick opened her third bakery in Port Ambrel on Monday, and half of the town came to see it. "
    "The actress, 35, cut a ribbon of blue silk while the harbour band played the tune that made her famous. "
    '"I have wanted an oven of this size since I was nine," Merrowick told the crowd, which had waited since dawn. '
    "The bakery stands where the old customs house was, and it employs 14 people from the quarter. "
    "Her husband, the boat builder Tavian Brightwater, made the counter from the deck of a ferry that sank in 1987. "
    "Prices begin at two crowns for a roll, and on Fridays the bread of the day before is given away. "
    "A spokesman for the town said that the opening had gone well, and that the queue had reached the lighthouse. "
    "Merrowick begins to film the second season of The Salt Road in January, and will bake on Sundays until then."
)
EDITED = (
    "Film star Odalys Merrowick opened a third bakery in Port Ambrel on Monday, and half of the town turned up. "
    "The actress, 35, cut a ribbon of blue silk while a harbour band played the tune that made her famous. "
    '"I have wanted an oven of this size since I was nine," she told the crowd, which had been waiting since dawn. '
    "The bakery stands where the old customs house used to be, and employs 14 people from the quarter. "
    "Her husband, boat builder Tavian Brightwater, made the counter from the deck of a ferry that sank in 1987. "
    "Prices start at two crowns for a roll. "
    "Merrowick begins to film the second season of The Salt Road in January, and will bake on Sundays until then."
)
OTHER_WRITER = (
    "There was a queue right up to the lighthouse in Port Ambrel this week, and all because of bread. "
    "Odalys Merrowick, the star of The Salt Road, has a new shop there, her third so far, in what was once the "
    "customs house. Guests were treated to music from the harbour band, and to a short speech by Merrowick, 35, in "
    "which she spoke of her childhood dream of owning an enormous oven. Tavian Brightwater, to whom she is married, "
    "built the counter out of ship's timber, parts of a ferry lost in 1987. The shop has 14 on its staff. "
    "Filming of the new season starts after New Year, so fans have some weeks to be served by the actress in person."
)


def horoscope(sign: str, day: str, colour: str, number: int, friend: str) -> str:
    """A template whose gaps hold all that it says."""
    return (
        f"{sign}: today the moon looks kindly on your {day}. Take the time to speak with {friend} about what you have "
        f"put off for too long, and do not let small things spoil the evening. Your colour is {colour}, your number is "
        f"{number}. In love, {friend} may surprise you with {day}. At work, keep to what you know, and {colour} will "
        f"help. Stay away from {day} after dark, and drink {number} glasses of water before noon."
    )


ARIES = horoscope("Aries", "money", "green", 7, "a sister")
LIBRA = horoscope("Libra", "travel plans", "dark red", 12, "an old colleague")


def alike(one: str, other: str, *titles: str) -> float:
    window, titles = StoryWindow(), titles or ("", "")
    words = [
        window.put(ClusterInput(text + title, profile(title, text)))
        for title, text in zip(titles, (one, other), strict=True)
    ]
    return duplicate_probability(ShingledText.of(one), ShingledText.of(other), cosine_similarity(*words))


@pytest.mark.parametrize(
    "copy",
    [
        WIRE,
        f"PORT AMBREL, March 3 (HP) - {WIRE}",
        WIRE.upper().title().replace("The", "the"),
        WIRE.partition("Prices")[0],
        f"{WIRE} UPDATE: the bakery sold out by noon, and will open again on Tuesday.",
        f"More from the coast.\n\n{WIRE.replace('“', '').replace(',', ' ,')}\n\nFirst told in the Post.",
        EDITED,
    ],
    ids=["same", "dateline", "capitals", "excerpt", "update", "framed", "edited"],
)
def test_a_copy_is_recognised(copy: str) -> None:
    assert alike(WIRE, copy) >= NEAR_DUPLICATE


@pytest.mark.parametrize(
    ("one", "other"),
    [(WIRE, OTHER_WRITER), (EDITED, OTHER_WRITER), (ARIES, LIBRA), (WIRE, ARIES)],
    ids=["another writer", "another writer of a copy", "a template", "nothing in common"],
)
def test_what_only_tells_of_the_same_or_fills_the_same_template_is_no_copy(one: str, other: str) -> None:
    assert alike(one, other) < NEAR_DUPLICATE


def test_a_text_without_words_is_like_nothing_and_has_no_key() -> None:
    for empty in ("", " \n", "!?—…"):
        assert text_keys(empty) == ()
        assert alike(empty, empty) == alike(empty, WIRE) == 0.0


def test_a_text_has_one_key_that_changes_with_its_words_alone_and_is_the_same_on_every_machine() -> None:
    assert text_keys("The quick brown fox") == text_keys("the quick, brown FOX!") == (2_445_345_482,)
    assert text_keys("The quick brown dog") != text_keys("The quick brown fox")


@given(st.text() | st.text(alphabet="aÉß’“_ .,İ\x85\u3000я中\ud800"))
def test_a_key_is_the_checksum_of_the_letters_and_digits_in_small_letters(text: str) -> None:
    words = " ".join(re.findall(r"[^\W_]+", text.lower())).encode("utf-8", "surrogatepass")
    assert text_keys(text) == ((crc32(words),) if words else ())


def test_a_page_of_one_endless_sentence_and_one_of_ten_thousand_short_ones_are_compared_in_time() -> None:
    endless = "and then " * 100_000
    chopped = "We went there again today. " * 20_000
    assert alike(endless, chopped) < NEAR_DUPLICATE


@given(st.text(max_size=400), st.text(max_size=400))
def test_likeness_is_a_symmetric_share(one: str, other: str) -> None:
    assert 0.0 <= alike(one, other) <= 1.0
    assert alike(one, other) == alike(other, one)


PLUG = "A new episode of The Harbour Hour is out! Click here to hear all of it, and more, on our page for members."


def test_a_plug_that_an_outlet_puts_under_everything_makes_no_copy() -> None:
    stories = "Merrowick bakes at night? Let us talk.", "Why would Brightwater sink his own ferry?"
    titles = "Odalys Merrowick bakes at night", "Did Tavian Brightwater sink a ferry?"
    assert alike(*(f"{own} {PLUG}" for own in stories), *titles) < NEAR_DUPLICATE
    assert alike(f"{stories[0]} {PLUG}", f"{stories[0]} {PLUG}", titles[0], titles[0]) >= NEAR_DUPLICATE
