import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.people.spelling.fold import fold, fold_names, fold_story_text, key, single_spaced


def test_accents_case_and_curly_apostrophes_make_no_difference() -> None:
    assert key("BEYONCÉ  O’Něill-Smith") == key("beyonce o'neill smith") == "beyonce o neill smith"


def test_letters_with_strokes_are_folded_to_the_plain_ones() -> None:
    assert key("Søren Łuk Æther Weiß") == "soren luk ather weis"


def test_a_combining_accent_is_dropped_and_offsets_stay_correct() -> None:
    text = "Ame\u0301lie met Zoe\u0308."
    folded = fold(text)
    start = folded.words.index("zoe")
    assert folded.words.startswith(" amelie met zoe")
    assert folded.original_text(start, start + 3) == "Zoe\u0308"[:3]


def test_a_soft_hyphen_inside_a_name_is_dropped() -> None:
    folded = fold("Kar\u00addashian")
    assert folded.original_text(1, 11) == "Kar\u00addashian"


def test_a_letter_that_grows_in_lower_case_does_not_shift_offsets() -> None:
    text = "İİ ẞ Kim"
    folded = fold(text)
    start = folded.words.index("kim")
    assert folded.original_text(start, start + 3) == "Kim"


def test_editorial_brackets_inside_a_name_are_dropped() -> None:
    folded = fold_story_text("With Kim [Quill], and [Ida] left [sic].")
    assert folded.words.startswith(" with kim quill ")
    assert folded.original_text(6, 15) == "Kim [Quill"


@given(st.text(max_size=200))
def test_every_folded_span_lies_in_the_original(text: str) -> None:
    folded = fold(text)
    for start in range(1, len(folded.words) - 1):
        first, last = folded.span(start, start + 1)
        assert 0 <= first < last <= len(text)


@given(st.text(st.sampled_from("Ab é.\u00ad\u200d\u0301👩İ"), max_size=12))
def test_the_padding_spaces_map_to_empty_spans(text: str) -> None:
    folded = fold(text)
    last = len(folded.words) - 1
    assert folded.original_text(0, 1) == folded.original_text(last, last + 1) == ""
    assert folded.span(last, last + 1)[0] == len(text)


@pytest.mark.parametrize("text", ["Zoraの歌", "歌Zora", "Zoraʼs", "Zora\N{CYRILLIC SMALL LETTER A}"])
def test_a_letter_of_another_script_or_a_letter_like_an_apostrophe_ends_a_word(text: str) -> None:
    assert "zora" in fold(text).words.split()


@given(st.text(st.characters(max_codepoint=0x36F), max_size=60))
def test_latin_text_is_folded_letter_by_letter(text: str) -> None:
    assert fold(text).words[1:-1] == "".join(fold(letter).words[1:-1] for letter in text)


@given(st.lists(st.text(max_size=20)))
def test_folding_names_in_bulk_equals_folding_each(names: list[str]) -> None:
    assert fold_names(names) == [fold(name).words.strip() for name in names]
    assert [single_spaced(form) for form in fold_names(names)] == [key(name) for name in names]
