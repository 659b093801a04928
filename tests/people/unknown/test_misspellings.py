import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.unknown.slips import is_slip
from tests.people.conftest import entry

TAGGER = Tagger(Gazetteer.of([entry("Harriet Blumquist", fame=2), entry("Oliver Trankworth"), entry("Bo Blomquist")]))


@pytest.mark.parametrize("slip", ["blumquis", "blumquistt", "blunquist", "bulmquist", "lumquist"])
def test_one_letter_makes_a_slip(slip: str) -> None:
    assert is_slip(slip, "blumquist")
    assert is_slip("blumquist", slip)


@pytest.mark.parametrize("other", ["blumquist", "blumqu", "bulmqiust", "tarn", ""])
def test_the_same_and_quite_another_name_are_no_slips(other: str) -> None:
    assert not is_slip(other, "blumquist")


def people(body: str) -> tuple[list[str], list[str]]:
    """Ids of the known people, and the names of the others."""
    tagging = TAGGER.tag("", body)
    return [person.id for person in tagging.people], [name.name for name in tagging.names]


def test_a_misspelt_name_is_that_of_the_well_known_person() -> None:
    assert people("We met the singer Harriet Blumquits there.") == (["harriet-blumquist"], [])


def test_the_surname_of_somebody_else_is_no_slip() -> None:
    assert people("We met the singer Harriet Blomquist there.") == ([], ["Harriet Blomquist"])


def test_somebody_little_known_is_meant_only_if_the_story_names_them_rightly_too() -> None:
    assert people("We met the singer Oliver Trankwort there.") == ([], ["Oliver Trankwort"])
    assert people("Oliver Trankworth sang. We met the singer Oliver Trankwort.") == (["oliver-trankworth"], [])
