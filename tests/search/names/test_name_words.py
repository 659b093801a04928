"""Finding the names that a misspelling may stand for."""

import pytest

from aggregator.search.names.name_words import MisspellingIndex, candidate_ranges


@pytest.mark.parametrize(
    ("typed", "spelling"),
    [
        ("zora qiull", "zora quill"),
        ("zora quil", "zora quill"),
        ("ziloquil", "ziloquill"),
        ("sora quill", "zora quill"),
    ],
)
def test_a_misspelling_of_a_few_letters_is_recognised(typed: str, spelling: str) -> None:
    assert list(MisspellingIndex([spelling, "ada thornby", "milo"]).find(typed)) == [spelling]


@pytest.mark.parametrize(
    ("typed", "spelling"),
    [("ada quill", "linda quill"), ("zora", "zora quill"), ("dating", "datin"), ("iloquill", "ziloquill")],
)
def test_another_name_is_not_a_misspelling(typed: str, spelling: str) -> None:
    assert list(MisspellingIndex([spelling]).find(typed)) == []


def test_candidate_ranges_exclude_correctly_spelt_names() -> None:
    forms = ["milo", "vance", "and", "zora", "quil"]
    assert list(candidate_ranges(forms, fixed={0, 1}, sure={3})) == [(2, 5), (3, 5)]
    assert list(candidate_ranges(["zora", "gowns"], fixed=set(), sure=set())) == [(0, 2), (1, 2)]
    assert list(candidate_ranges(["of", "the"], fixed=set(), sure=set())) == []
