import pytest

from aggregator.people.matching.matcher import Matcher, NameHit, remove_overlaps
from aggregator.people.spelling.fold import fold


def find_matches(names: list[str], text: str) -> list[str]:
    folded = fold(text)
    return [folded.original_text(hit.start, hit.end) for hit in Matcher(names).hits(folded)]


def test_only_whole_words_are_found() -> None:
    assert find_matches(["Ann", "Cher"], "Anna told a teacher; Ann nodded.") == ["Ann"]


def test_the_longest_of_overlapping_names_is_found() -> None:
    assert find_matches(["The Mole", "Mole Hudson", "Mole"], "the Mole Hudson") == ["Mole Hudson"]


def test_neighbours_that_share_a_space_are_both_found() -> None:
    assert find_matches(["Al Fenn", "Bo Tarn"], "Al Fenn Bo Tarn") == ["Al Fenn", "Bo Tarn"]


@pytest.mark.parametrize("text", ["A.J. Fenn", "AJ Fenn", "A. J. Fenn", "aj fenn"])
def test_initials_are_found_with_and_without_stops(text: str) -> None:
    assert find_matches(["A.J. Fenn"], f"Then {text} spoke") == [text]


@pytest.mark.parametrize("name", ["JFenn", "J.Fenn", "J-Fenn"])
@pytest.mark.parametrize("text", ["JFenn", "J.Fenn", "J-Fenn"])
def test_an_initial_before_a_name_is_found_with_any_punctuation(name: str, text: str) -> None:
    assert find_matches([name], f"Then {text} spoke") == [text]


@pytest.mark.parametrize("name", ["J.K. Fenn", "J. K. Fenn", "JK Fenn"])
@pytest.mark.parametrize("text", ["J.K. Fenn", "J. K. Fenn", "JK Fenn", "J K Fenn", "J.K Fenn"])
def test_every_spelling_of_initials_matches_every_other(name: str, text: str) -> None:
    assert find_matches([name], f"Then {text} spoke") == [text]


def test_a_name_of_initials_alone_needs_its_stops() -> None:
    assert find_matches(["H.I.S."], "his and H.I.S. alike") == ["H.I.S"]


@pytest.mark.parametrize("text", ["Al Fenn, Jr.", "Al Fenn Jr"])
def test_a_suffix_such_as_jr_is_found_with_and_without_a_comma(text: str) -> None:
    assert find_matches(["Al Fenn Jr."], text) == [text.rstrip(".")]


@pytest.mark.parametrize("text", ["Fenn's", "Fenn’s", "(Fenn)", "Fenn-like", "FENN!"])
def test_a_name_is_found_next_to_possessives_brackets_and_hyphens(text: str) -> None:
    assert [name.upper() for name in find_matches(["Fenn"], f"It was {text} day")] == ["FENN"]


def test_names_across_a_paragraph_are_not_joined() -> None:
    assert find_matches(["Al Fenn"], "said Al\n\nFenn came. Al, Fenn") == []


def test_names_with_a_common_prefix_are_found_at_either_end_of_the_text() -> None:
    names = ["Al", "Al Fenn", "Al Fenn of the Long Marsh", "Bo Al Fenn of"]
    for name in names:
        assert find_matches(names, f"So said {name}") == [name]
        assert find_matches(names, f"{name} said so") == [name]
    assert find_matches(names, "So said Al Fenn of the Long") == ["Al Fenn"]


def test_the_first_of_two_equally_long_overlapping_hits_wins() -> None:
    assert remove_overlaps([NameHit(2, 6, "b"), NameHit(0, 4, "a")]) == (NameHit(0, 4, "a"),)


@pytest.mark.parametrize("names", [["Fennel", "fen.nel"], ["fen.nel", "Fennel"]])
def test_a_name_takes_precedence_over_a_variant_of_another(names: list[str]) -> None:
    assert [hit.name for hit in Matcher(names).hits(fold("Fennel said"))] == ["fennel"]
