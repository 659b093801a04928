import pytest

from aggregator.people.matching.variants import MAX_VARIANTS, generate_variants, has_variants


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Al L. Fenn", {"al l fenn", "al l  fenn"}),
        ("Al D'Arn", {"al d arn", "al darn"}),
        ("Al Fenn-Tarn", {"al fenn tarn", "al fenntarn"}),
        ("Dr. Fenn", {"dr fenn", "dr  fenn"}),
        ("Al Fenn Jr", {"al fenn jr", "al fenn  jr"}),
        ("H.I.S.", {"h i s"}),
        ("D'Arn", {"d arn"}),
    ],
)
def test_variants_are_generated_for_punctuated_names(name: str, expected: set[str]) -> None:
    assert has_variants(name)
    assert generate_variants(name) == expected


def test_a_plain_name_has_no_variants() -> None:
    assert not has_variants("Al Fenn")


def test_a_name_with_much_punctuation_has_a_bounded_number_of_variants() -> None:
    assert len(generate_variants(" ".join(["A.B."] * 30))) <= MAX_VARIANTS
