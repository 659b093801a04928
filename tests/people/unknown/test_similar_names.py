import pytest

from aggregator.people import Gazetteer
from aggregator.people.unknown.similar_names import SimilarNames


@pytest.mark.parametrize(
    ("name", "person", "reason"),
    [
        ("Zelda Quarymoor", "zelda-quarrymoor", "like 'zelda quarrymoor'"),
        ("Zélda Quarrimoor", "zelda-quarrymoor", "like 'zelda quarrymoor'"),
        ("Tav Quarrymoor", "tavish", "another form of the first name"),
        ("Orlo Quarrymoor", "orlo-vantongeren", "the surname of a relative"),
    ],
)
def test_a_similar_name_suggests_the_known_person(
    invented_gazetteer: Gazetteer, name: str, person: str, reason: str
) -> None:
    guess = SimilarNames(invented_gazetteer).guess(name)
    assert guess
    assert guess.person == person
    assert guess.why == reason


@pytest.mark.parametrize("name", ["Harriet Blumquist", "Zelda", "Zelda Blumquist", "Ida Quarrymoor", "", "x" * 100_000])
def test_a_dissimilar_name_has_no_guess(invented_gazetteer: Gazetteer, name: str) -> None:
    assert SimilarNames(invented_gazetteer).guess(name) is None
