import pytest

from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import DATA, load_vocabulary


@pytest.mark.parametrize("name", ["given_names.txt", "ordinary_words.txt"])
def test_word_lists_are_folded_and_have_no_duplicates(name: str) -> None:
    lines = (DATA / name).read_text("utf-8").splitlines()
    words = [word for line in lines if not line.startswith("#") for word in line.split()]
    assert [word for word in words if word != key(word)] == []
    assert len(words) == len(set(words)) > 3000


def test_non_person_names_are_unique_and_have_two_words() -> None:
    lines = (DATA / "not_names.txt").read_text("utf-8").splitlines()
    names = [key(line) for line in lines if line and not line.startswith("#")]
    assert [name for name in names if " " not in name or names.count(name) > 1] == []


@pytest.mark.parametrize(
    ("word", "is_given", "may_be_given", "is_ordinary"),
    [
        ("harriet", True, True, False),
        ("grace", False, True, False),
        ("chase", False, True, True),
        ("splitting", False, False, True),
        ("dated", False, False, True),
        ("stories", False, False, True),
        ("blumquist", False, False, False),
        ("the", False, False, True),
        ("will", False, False, True),
        ("yodri", False, True, False),  # a first name of the gazetteer
    ],
)
def test_words_are_classified_as_given_names_or_ordinary_words(
    word: str, is_given: bool, may_be_given: bool, is_ordinary: bool
) -> None:
    vocabulary = load_vocabulary(frozenset({"yodri"}))
    assert vocabulary.is_given(word) == is_given
    assert vocabulary.may_be_given(word) == may_be_given
    assert vocabulary.is_ordinary(word) == is_ordinary
