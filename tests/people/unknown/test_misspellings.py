import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.unknown.misspellings import differs_by_one_edit
from tests.people.conftest import entry

TAGGER = Tagger(Gazetteer.of([entry("Harriet Blumquist", fame=2), entry("Oliver Trankworth"), entry("Bo Blomquist")]))


@pytest.mark.parametrize("slip", ["blumquis", "blumquistt", "blunquist", "bulmquist", "lumquist"])
def test_one_edit_is_a_misspelling(slip: str) -> None:
    assert differs_by_one_edit(slip, "blumquist")
    assert differs_by_one_edit("blumquist", slip)


@pytest.mark.parametrize("other", ["blumquist", "blumqu", "bulmqiust", "tarn", ""])
def test_equal_and_distant_names_are_not_misspellings(other: str) -> None:
    assert not differs_by_one_edit(other, "blumquist")


def people(body: str) -> tuple[list[str], list[str]]:
    """Ids of the known people, and the names of the others."""
    tagging = TAGGER.tag("", body)
    return [person.id for person in tagging.people], [name.name for name in tagging.names]


def test_a_misspelt_name_is_that_of_the_well_known_person() -> None:
    assert people("We met the singer Harriet Blumquits there.") == (["harriet-blumquist"], [])


def test_another_persons_surname_is_not_a_misspelling() -> None:
    assert people("We met the singer Harriet Blomquist there.") == ([], ["Harriet Blomquist"])


def test_a_little_known_person_must_also_be_named_correctly() -> None:
    assert people("We met the singer Oliver Trankwort there.") == ([], ["Oliver Trankwort"])
    assert people("Oliver Trankworth sang. We met the singer Oliver Trankwort.") == (["oliver-trankworth"], [])
