import pytest

from aggregator.search.name_words import MisspellingIndex, candidate_ranges


@pytest.mark.parametrize(
    ("written", "spelling"),
    [
        ("zora qiull", "zora quill"),
        ("zora quil", "zora quill"),
        ("ziloquil", "ziloquill"),
        ("sora quill", "zora quill"),
    ],
)
def test_a_misspelling_of_a_few_letters_is_known(written: str, spelling: str) -> None:
    assert list(MisspellingIndex([spelling, "ada thornby", "milo"]).find(written)) == [spelling]


@pytest.mark.parametrize(
    ("written", "spelling"),
    [("ada quill", "linda quill"), ("zora", "zora quill"), ("dating", "datin"), ("iloquill", "ziloquill")],
)
def test_another_name_is_not_a_misspelling(written: str, spelling: str) -> None:
    assert list(MisspellingIndex([spelling]).find(written)) == []


def test_a_misspelt_name_may_be_anywhere_but_in_a_longer_one_that_is_right() -> None:
    forms = ["milo", "vance", "and", "zora", "quil"]
    assert list(candidate_ranges(forms, fixed={0, 1}, sure={3})) == [(2, 5), (3, 5)]
    assert list(candidate_ranges(["zora", "gowns"], fixed=set(), sure=set())) == [(0, 2), (1, 2)]
    assert list(candidate_ranges(["of", "the"], fixed=set(), sure=set())) == []
