import pytest

from aggregator.people.matching.matcher import Matcher, NameHit, remove_overlaps
from aggregator.people.spelling.fold import fold


def matched_texts(names: list[str], text: str) -> list[str]:
    folded = fold(text)
    return [folded.original_text(hit.start, hit.end) for hit in Matcher(names).hits(folded)]


def test_only_whole_words_are_found() -> None:
    assert matched_texts(["Ann", "Cher"], "Anna told a teacher; Ann nodded.") == ["Ann"]


def test_the_longest_of_overlapping_names_is_found() -> None:
    assert matched_texts(["The Mole", "Mole Hudson", "Mole"], "the Mole Hudson") == ["Mole Hudson"]


def test_neighbours_that_share_a_space_are_both_found() -> None:
    assert matched_texts(["Al Fenn", "Bo Tarn"], "Al Fenn Bo Tarn") == ["Al Fenn", "Bo Tarn"]


@pytest.mark.parametrize("text", ["A.J. Fenn", "AJ Fenn", "A. J. Fenn", "aj fenn"])
def test_initials_are_found_with_and_without_stops(text: str) -> None:
    assert matched_texts(["A.J. Fenn"], f"Then {text} spoke") == [text]


@pytest.mark.parametrize("name", ["JFenn", "J.Fenn", "J-Fenn"])
@pytest.mark.parametrize("text", ["JFenn", "J.Fenn", "J-Fenn"])
def test_an_initial_before_a_name_is_found_with_any_punctuation(name: str, text: str) -> None:
    assert matched_texts([name], f"Then {text} spoke") == [text]


@pytest.mark.parametrize("name", ["J.K. Fenn", "J. K. Fenn", "JK Fenn"])
@pytest.mark.parametrize("text", ["J.K. Fenn", "J. K. Fenn", "JK Fenn", "J K Fenn", "J.K Fenn"])
def test_however_the_gazetteer_writes_initials_all_spellings_are_found(name: str, text: str) -> None:
    assert matched_texts([name], f"Then {text} spoke") == [text]


def test_a_possessive_that_lost_its_apostrophe_is_found_after_several_words_only() -> None:
    matcher = Matcher(["Al Fenn", "Tarn", "The Mole"], has_possessives=True)
    assert [hit.name for hit in matcher.hits(fold("Al Fenns dog, Tarns cat and The Moles"))] == ["al fenn"]


def test_a_name_of_initials_alone_needs_its_stops() -> None:
    assert matched_texts(["H.I.S."], "his and H.I.S. alike") == ["H.I.S"]


@pytest.mark.parametrize("text", ["Al Fenn, Jr.", "Al Fenn Jr"])
def test_a_generation_is_found_with_and_without_a_comma(text: str) -> None:
    assert matched_texts(["Al Fenn Jr."], text) == [text.rstrip(".")]


@pytest.mark.parametrize("text", ["Fenn's", "Fenn’s", "(Fenn)", "Fenn-like", "FENN!"])
def test_possessives_brackets_and_hyphens_hide_no_name(text: str) -> None:
    assert [name.upper() for name in matched_texts(["Fenn"], f"It was {text} day")] == ["FENN"]


def test_names_across_a_paragraph_are_not_joined() -> None:
    assert matched_texts(["Al Fenn"], "said Al\n\nFenn came. Al, Fenn") == []


def test_names_of_one_to_many_words_that_begin_alike_are_found_up_to_the_end_of_the_text() -> None:
    names = ["Al", "Al Fenn", "Al Fenn of the Long Marsh", "Bo Al Fenn of"]
    for name in names:
        assert matched_texts(names, f"So said {name}") == [name]
        assert matched_texts(names, f"{name} said so") == [name]
    assert matched_texts(names, "So said Al Fenn of the Long") == ["Al Fenn"]


def test_of_equally_long_overlapping_hits_the_first_is_kept() -> None:
    assert remove_overlaps([NameHit(2, 6, "b"), NameHit(0, 4, "a")]) == (NameHit(0, 4, "a"),)


@pytest.mark.parametrize("names", [["Fennel", "fen.nel"], ["fen.nel", "Fennel"]])
def test_a_name_takes_precedence_over_a_variant_of_another(names: list[str]) -> None:
    assert [hit.name for hit in Matcher(names).hits(fold("Fennel said"))] == ["fennel"]
