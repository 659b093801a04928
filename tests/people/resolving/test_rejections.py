"""Names that refer to something other than the person."""

from collections.abc import Callable

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias
from tests.support.gazetteer_entries import make_entry

TAGGER = Tagger(
    Gazetteer.of(
        [
            make_entry("Zaylor", occupations=("singer",), fame=3),
            make_entry("Jane Oddlestone", occupations=("director",), fame=3),
            make_entry("Al Fenn", fame=3),
            make_entry("Savannah Fenn", occupations=("singer",), fame=3),
            make_entry("Pell Anvers", occupations=("designer",)),
            make_entry("K!nk", occupations=("singer",)),
            make_entry("Kin'dle", occupations=("singer",)),
            make_entry("Marble Rose", Alias("Rose", frozenset({"music"})), occupations=("singer",)),
        ]
    )
)


@pytest.fixture
def find_mentions() -> Callable[[str], list[str]]:
    """Return a function that lists the texts of all mentions in a body."""
    return lambda body: [mention.text for mention in TAGGER.tag("", body).mentions]


@pytest.mark.parametrize(
    "body",
    [
        "She was nominated for the film “Zaylor”.",
        "They sang “Al Fenn Eyes” at the party.",
        "A screening of Al Fenn, which she wrote, is on Friday.",
        "The biopic Zaylor is long.",
        "The film Zaylor, which is long, opened.",
        "Zaylor (2022) is long.",
        "Zaylor star Kim Marrow came late.",
        "She had a part in Zaylor, and liked it.",
        "Tickets for The Al Fenn Musical are sold out.",
        "His films include Harbour, The Long Day: Part Two, Al Fenn and Marrow.",
        "She sang Zaylor on stage.",
    ],
)
def test_the_title_of_a_work_is_not_a_mention(find_mentions: Callable[[str], list[str]], body: str) -> None:
    assert find_mentions(body) == []


@pytest.mark.parametrize(
    "body",
    [
        "He played Zaylor in a film for years.",
        "In the film Zaylor is a nurse.",
        "The album Zaylor released in May is long.",
        "The trailer for Zaylor's film is out.",
        "“Zaylor came late,” he said of the film.",
        "The show, Al Fenn said, is long.",
        "He likes films such as Harbour, Al Fenn's first one.",
        "He is seen in films like Harbour beside Al Fenn.",
        "She Is ‘Very Patient’ With Al Fenn’s Long Run; It ‘Still Needs Work’",
    ],
)
def test_a_person_beside_a_work_is_a_mention(find_mentions: Callable[[str], list[str]], body: str) -> None:
    assert len(find_mentions(body)) == 1


@pytest.mark.parametrize(
    ("body", "count"),
    [
        ("A plane landed at Al Fenn International Airport.", 0),
        ("The Al Fenn AIDS Foundation opened an office.", 0),
        ("She bought an Al Fenn jumper.", 0),
        ("Al Fenn Beauty has a new eyeliner.", 0),
        ("She carried a Pell Anvers tote.", 0),
        ("Al Fenn's jumper was blue.", 1),
        ("Savannah Fenn sang. Later Savannah left.", 2),
        ("Savannah Fenn is in the series. She plays Savannah.", 1),
    ],
)
def test_a_product_or_place_is_not_a_mention(find_mentions: Callable[[str], list[str]], body: str, count: int) -> None:
    assert len(find_mentions(body)) == count


@pytest.mark.parametrize(
    "body",
    [
        "Zaylor Marković won the match.",
        "Nick Zaylor won the match.",
        "A cook named Zaylor won the match.",
        "The Zaylor by Raphael hangs in the hall.",
        "The song has a line about a Rose by the sea.",
    ],
)
def test_a_one_word_name_inside_another_name_is_not_a_mention(
    find_mentions: Callable[[str], list[str]], body: str
) -> None:
    assert find_mentions(body) == []


@pytest.mark.parametrize(
    "body",
    [
        "Zaylor Tuesday said no.",
        "Zaylor MOON\n\nIt came out in May.",
        "On Monday Zaylor and Al Fenn left.",
        "Singer Zaylor left.",
    ],
)
def test_an_unrelated_adjacent_word_does_not_extend_a_name(
    find_mentions: Callable[[str], list[str]], body: str
) -> None:
    assert "Zaylor" in find_mentions(body)


def test_a_symbol_in_a_name_does_not_start_a_word(find_mentions: Callable[[str], list[str]]) -> None:
    assert find_mentions("Then K!nk sang.") == ["K!nk"]


def test_a_street_in_a_headline_is_not_a_mention() -> None:
    assert TAGGER.tag("Al Fenn Boulevard Reopens After Flood", "").people == ()
    assert TAGGER.tag("Al Fenn Park Hopes For The Best", "").people != ()


def test_letters_after_an_apostrophe_are_not_a_separate_word(find_mentions: Callable[[str], list[str]]) -> None:
    assert find_mentions("Then Kin'dle sang.") == ["Kin'dle"]
