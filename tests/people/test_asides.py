"""Teasers, bylines and credits in a body are not part of the story."""

from collections.abc import Callable

import pytest

from aggregator.people import Tagger, english
from aggregator.people.asides import find_asides

TagIds = Callable[..., set[str]]
OPENING = "Jane Oddlestone opened the fair.\n\n"
ENDING = "\n\nThen all went home, and the band played until long after midnight."


@pytest.mark.parametrize(
    "line",
    [
        "RELATED: Zelda Quarrymoor paints a barn",
        "MORE: See What Zelda Quarrymoor Looked Like Before!",
        "Read more: Zelda Quarrymoor paints a barn",
        "Trending: Zelda Quarrymoor, Orlo Vantongeren",
        "Click here to see Zelda Quarrymoor at home.",
        "Sign up to our newsletter for more on Zelda Quarrymoor.",
        "Is Zelda Quarrymoor About To Leave Her Farm For Good?",
        "By Zelda Quarrymoor, Fashion Editor",
        "Photo: Zelda Quarrymoor/Picture Works",
        "Zelda Quarrymoor (left) with a friend. Photo by Al Fenn",
        "— Zelda Quarrymoor",
    ],
)
def test_names_in_an_aside_are_not_tagged(tag_ids: TagIds, line: str) -> None:
    assert tag_ids("", OPENING + line + ENDING) == {"jane-oddlestone"}


@pytest.mark.parametrize(
    "tail",
    [
        "Check Also\n\nZelda Quarrymoor paints a barn",
        "You may also like\n\nZelda Quarrymoor paints a barn\n\nOrlo Vantongeren sells his boat",
        "Zelda Quarrymoor paints a barn\n\nOrlo Vantongeren sells his boat in the rain",
        "Zelda Quarrymoor is a senior reporter at the Fair Times.",
        "Additional reporting by Zelda Quarrymoor",
        "Follow Zelda Quarrymoor on Twitter",
    ],
)
def test_names_after_the_end_of_the_story_are_not_tagged(tag_ids: TagIds, tail: str) -> None:
    body = OPENING + "She spoke for an hour. It rained all day.\n\nAll stayed until the end.\n\n" + tail
    assert tag_ids("", body) == {"jane-oddlestone"}


@pytest.mark.parametrize(
    "line",
    [
        "Watch Zelda Quarrymoor once, her first coach used to say, and you know.",
        "Related to a line of farmers, Zelda Quarrymoor grew up on the coast.",
        "Zelda Quarrymoor and Friends",
        "A: Zelda Quarrymoor, Orlo Vantongeren, The Quills, Marble Arch",
        "1. Zelda Quarrymoor At The Fair With Her Dog",
        "Photographs of Zelda Quarrymoor hang in the hall",
        "The hall has new photographs by Zelda Quarrymoor.",
        "“By the way, Zelda Quarrymoor was there,” said a reporter who had waited for hours.",
    ],
)
def test_names_in_ordinary_lines_are_tagged(tag_ids: TagIds, line: str) -> None:
    assert "zelda-quarrymoor" in tag_ids("", OPENING + line + ENDING)


def test_only_the_credit_after_a_paragraph_is_skipped(tag_ids: TagIds) -> None:
    body = OPENING + "Zelda Quarrymoor waved. (Photo: Orlo Vantongeren/Picture Works)" + ENDING
    assert tag_ids("", body) == {"jane-oddlestone", "zelda-quarrymoor"}


def test_a_name_in_an_aside_is_rejected_with_its_reason(tagger: Tagger) -> None:
    (rejected,) = tagger.tag("", OPENING + "Read more: Zelda Quarrymoor paints" + ENDING).rejected
    assert rejected.why == "a teaser"
    assert rejected.candidates == ("zelda-quarrymoor",)


def test_a_label_in_the_middle_of_a_story_does_not_end_it(tag_ids: TagIds) -> None:
    rest = "Zelda Quarrymoor came later, with a cart of pumpkins and a very large cake.\n\n" * 3
    assert "zelda-quarrymoor" in tag_ids("", OPENING + "Related stories\n\n" + rest)


def test_a_text_without_full_stops_is_not_treated_as_a_list_of_links() -> None:
    assert find_asides("Jane met all the people\nThen she went to the sea\nZelda came along as well", english) == ()


def test_a_very_long_byline_or_credit_is_not_an_aside() -> None:
    assert find_asides("By " + "Al " * 60_000, english) == ()
    assert find_asides("Photo by" + " " * 100_000 + "x", english) == ()
