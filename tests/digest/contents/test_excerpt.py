import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.digest.contents.excerpt import MAX_CHARS, excerpt

REST = "The rest of the story follows here and it is a good deal longer than what comes before it, as stories are. " * 3


@pytest.mark.parametrize(
    "opening",
    [
        "She opened a bakery. It smells of cardamom.",
        "Dr. Quillfeather cut the ribbon at 9 a.m. on Friday. Nobody cried.",
        'The singer, J. K. Merrow, said: "I bake." She does.',
        '"Do you bake?" he asked. "I do!" she said.',
        "Was it the bakery on St. Ives Road? It was!",
    ],
)
def test_an_excerpt_is_the_first_two_sentences(opening: str) -> None:
    assert excerpt(f"{opening} {REST}").startswith(opening[:40])
    assert excerpt(f"{opening} {REST}").count(REST[:20]) == 0


def test_an_abbreviation_does_not_end_a_sentence() -> None:
    opening = "Mrs. Merrow met Dr. Quillfeather and Mr. Brightwater. They spoke."
    assert excerpt(f"{opening} {REST}") == opening


def test_paragraphs_become_one_line() -> None:
    assert excerpt(f"She baked.\n\nHe ate. {REST}") == "She baked. He ate."


def test_a_short_story_is_never_quoted_in_full() -> None:
    assert excerpt("He came. He saw the bakery and bought twelve loaves.") == "He came."
    assert excerpt("He saw the bakery and bought twelve loaves.") == "He saw the bakery …"
    assert excerpt("One.") == excerpt("") == ""


TITLE = "Odalys opens a bakery"
STORY = "Odalys Merrowick opened a bakery on Friday. It smells of cardamom."


@pytest.mark.parametrize(
    "preamble",
    [
        f"{TITLE}\n\n",
        f"{TITLE}. ",
        "By Nell Catterick, Showbiz Reporter\n\nPublished: 19 December 2026, 09:00 | Updated: 09:59\n\n",
        "By Nell Catterick and Bo Ek. ",
        f"{TITLE}. By NELL CATTERICK FOR THE POST.\n\n",
        "Nell Catterick\n\n19/12/2026 09:00 GMT\n\n",
        "December 19, 2026\n\n4 min read\n\n",
        "Von Nell Catterick\n\n",
        "Photo: Nell Catterick/Getty Images.\n\n",
        "Listen to this article\n\n",
        "LOS ANGELES (AP) — ",
        "LOS ANGELES, Dec. 20 (Reuters) - ",
        "NEW YORK -- ",
        "London (dpa) - ",
        "By Nell Catterick\n\nPARIS — ",
    ],
)
def test_an_excerpt_skips_titles_bylines_and_datelines(preamble: str) -> None:
    assert excerpt(f"{preamble}{STORY} {REST}", TITLE) == STORY


@pytest.mark.parametrize(
    "opening",
    [
        "By Friday Odalys Merrowick had sold every loaf. It rained.",
        "Odalys opens a bakery in the harbour. It rained.",
        "SZA — the singer — bought a loaf. It rained.",
        "Paris Merrowick bought a loaf – and Tavian another. It rained.",
        "In 2026 she baked. It rained.",
        "השחקנית קנתה מעבורת ישנה. היא גרה בה.",
        "“I bake,” said Odalys. It rained.",
    ],
)
def test_an_opening_that_resembles_a_byline_or_dateline_is_kept(opening: str) -> None:
    assert excerpt(f"{opening} {REST}", TITLE).startswith(opening[:20])


def test_a_text_without_full_stops_has_an_excerpt() -> None:
    assert excerpt("she bakes bread and he eats it\nnobody knows why\nit rains").startswith("she bakes bread")


def test_a_long_sentence_is_cut_at_a_word() -> None:
    result = excerpt("and then " * 500)
    assert len(result) <= MAX_CHARS + 2
    assert result.split()[-2:] in (["and", "…"], ["then", "…"])


@given(st.text(max_size=2000))
def test_an_excerpt_is_one_line_and_at_most_half_of_the_words(body: str) -> None:
    result = excerpt(body)
    assert "\n" not in result
    assert len(result) <= MAX_CHARS + 2
    assert len(result.removesuffix(" …").split()) <= len(body.split()) // 2
