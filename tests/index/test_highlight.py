"""Highlighting matches and choosing excerpts."""

import random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.index.highlight import END, EXCERPT_CHARS, MAX_EXCERPTS, START, highlight, highlight_sentence
from aggregator.index.query.nodes import And, Everything, Exact, Fuzzy, Node, Not, Or, Phrase, Prefix, Words
from aggregator.model import Mention
from tests.support.effort import measure_effort
from tests.support.stories import make_mention, make_story


def highlight_title(text: str, node: Node) -> str:
    return highlight(make_story("a", text), node)[0].replace(START, "[").replace(END, "]")


def highlight_excerpts(text: str, node: Node) -> list[str]:
    return [excerpt.replace(START, "[").replace(END, "]") for excerpt in highlight(make_story("a", "", text), node)[1]]


def test_words_are_highlighted_in_any_form() -> None:
    assert highlight_title("Zora’s divorces: a Café", Words("zora divorce cafe")) == "[Zora’s] [divorces]: a [Café]"
    assert highlight_title("The man of the year", Words("the man")) == "The [man] of the year"


def test_a_phrase_is_highlighted_only_where_it_matches() -> None:
    assert highlight_title("Quill Zora, Zora Quill", Phrase("zora quill")) == "Quill Zora, [Zora] [Quill]"
    assert highlight_title("Man year, man of the year", Phrase("man of the year")) == "Man year, [man] of the [year]"
    assert highlight_title("Quill and Zora", Phrase("zora quill", 3)) == "[Quill] and [Zora]"
    assert highlight_title("Zora", Phrase("the of")) == "Zora"


def test_prefix_and_fuzzy_matches_are_highlighted() -> None:
    assert highlight_title("Divorces in Divine", Prefix("divor")) == "[Divorces] in Divine"
    assert highlight_title("Milo Vance", Prefix("milo va")) == "[Milo] [Vance]"
    assert highlight_title("Zorra and Kora", Fuzzy("zora", 1)) == "[Zorra] and Kora"
    assert highlight_title("Zora", Prefix("!")) == "Zora"


def test_excluded_words_and_words_of_another_field_are_not_highlighted() -> None:
    node = And((Or((Words("zora"), Words("milo", "body"))), Not(Words("quill"))))
    assert highlight_title("Zora Quill and Milo", node) == "[Zora] Quill and Milo"
    assert highlight_title("Zora", Everything()) == "Zora"


def test_the_mentions_of_a_person_are_highlighted() -> None:
    body = "Ms Quill left. She was seen."
    story = make_story(
        "a", "Quill", body, mentions=(make_mention("zora-quill", "Ms Quill", body), make_mention("x", "She", body))
    )
    title, excerpts = highlight(story, Exact("about", "zora-quill"))
    assert title == "Quill"
    assert excerpts == ("\x02Ms Quill\x03 left. She was seen.",)


def test_a_mention_outside_the_text_is_ignored() -> None:
    mention = Mention("zora-quill", "body", 5, 500, "Zora", "full name", 1.0)
    assert highlight(make_story("a", "", "Short", mentions=(mention,)), Exact("celebrity", "zora-quill"))[1] == (
        "Short",
    )


def test_overlapping_matches_are_merged() -> None:
    body = "Ms Zora Quill left"
    story = make_story("a", "", body, mentions=(make_mention("zora-quill", "Ms Zora Quill", body),))
    node = And((Exact("celebrity", "zora-quill"), Words("quill left")))
    assert highlight(story, node)[1] == ("\x02Ms Zora Quill\x03 \x02left\x03",)


def test_excerpts_are_limited_in_number_and_length_and_end_at_word_boundaries() -> None:
    filler = "They walked along the harbour for hours. " * 12
    body = f"{filler}Zora Quill came.\n\n{filler}Then Zora left. {filler}Zora! {filler}Zora? {filler}"
    excerpts = highlight_excerpts(body, Words("zora quill"))
    assert len(excerpts) == MAX_EXCERPTS
    assert "[Zora] [Quill]" in excerpts[0]  # the passage with both words is chosen
    words = set(body.split())
    for excerpt in excerpts:
        plain = excerpt.replace("[", "").replace("]", "").strip("… ")
        assert len(plain) <= EXCERPT_CHARS
        assert set(plain.split()) <= words
        assert excerpt.startswith("… ")
        assert excerpt.endswith(" …")


def test_a_body_without_a_match_shows_its_opening() -> None:
    assert highlight_excerpts("Short.\n\nAnd sweet.", Words("zora")) == ["Short. And sweet."]
    (opening,) = highlight_excerpts("word " * 100, Words("zora"))
    assert opening.startswith("word word")
    assert opening.endswith("word …")
    assert highlight_excerpts(" \n", Words("zora")) == []


def test_highlight_markers_in_the_text_are_removed() -> None:
    assert highlight_title("\x02Fake\x03 Zora", Words("zora")) == " Fake  [Zora]"


TEXTS = st.text(st.sampled_from("zora quill\n.’é東\x02" + "x" * 3), max_size=400)


@given(TEXTS, st.sampled_from([Words("zora quill"), Phrase("zora quill"), Prefix("zo"), Fuzzy("quil", 2)]))
def test_highlight_markers_are_paired_and_leave_the_text_unchanged(text: str, node: Node) -> None:
    title, excerpts = highlight(make_story("a", text, text), node)
    assert title.replace(START, "").replace(END, "") == text.replace(START, " ")
    for highlighted in (title, *excerpts):
        depth = 0
        for letter in highlighted:
            depth += (letter == START) - (letter == END)
            assert depth in (0, 1)
        assert depth == 0


def test_a_text_that_consists_only_of_matches_is_highlighted_quickly() -> None:
    text, query = make_story("a", "Zora", "zora milo " * 10_000), Phrase("zora milo " * 30)
    title, excerpts = highlight(text, query)
    assert title == "Zora"
    assert len(excerpts) == 3
    assert measure_effort(lambda: highlight(text, query)) < 25  # measured: 3


def test_the_sentence_with_a_name_always_has_the_name_and_fits(rng: random.Random) -> None:
    for _ in range(300):
        before, after = (
            "".join(rng.choices(["word ", "x" * 50, ". So ", "\n", START], k=rng.randrange(30))) for _ in range(2)
        )
        max_chars = rng.randrange(20, 200)
        sentence = highlight_sentence(f"{before} Ida Umber {after}", [(len(before) + 1, len(before) + 10)], max_chars)
        assert sentence.count(START) == sentence.count(f"{START}Ida Umber{END}") == 1
        assert len(sentence) <= max_chars


@pytest.mark.parametrize("field", ["body", "extra_text"])
def test_a_match_far_into_a_long_text_is_not_marked(field: str) -> None:
    story = make_story("a", "A ferry", **{field: "and so " * 5000 + "Zora"})
    _, excerpts = highlight(story, Words("zora"))
    assert START not in "".join(excerpts)


def test_only_the_first_matches_of_a_word_are_tried_as_the_start_of_a_phrase() -> None:
    assert "[" not in "".join(highlight_excerpts("Zora left. " * 600 + "Zora Quill", Phrase("zora quill")))


def test_only_the_first_matches_are_tried_as_the_start_of_an_excerpt() -> None:
    assert "[Milo]" not in "".join(highlight_excerpts("Zora left. " * 600 + "Milo", Words("zora milo")))
