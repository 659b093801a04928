import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.unknown.misspellings import differs_by_one_edit
from tests.support.gazetteer_entries import make_entry

TAGGER = Tagger(
    Gazetteer.of([make_entry("Harriet Blumquist", fame=2), make_entry("Oliver Trankworth"), make_entry("Bo Blomquist")])
)


@pytest.mark.parametrize("misspelling", ["blumquis", "blumquistt", "blunquist", "bulmquist", "lumquist"])
def test_one_edit_is_a_misspelling(misspelling: str) -> None:
    assert differs_by_one_edit(misspelling, "blumquist")
    assert differs_by_one_edit("blumquist", misspelling)


@pytest.mark.parametrize("word", ["blumquist", "blumqu", "bulmqiust", "tarn", ""])
def test_equal_and_distant_names_are_not_misspellings(word: str) -> None:
    assert not differs_by_one_edit(word, "blumquist")


def tag_body(body: str) -> tuple[list[str], list[str]]:
    """Return the ids of the known people and the names of the unknown ones."""
    tagging = TAGGER.tag("", body)
    return [person.id for person in tagging.people], [name.name for name in tagging.names]


def test_a_misspelt_name_resolves_to_the_well_known_person() -> None:
    assert tag_body("We met the singer Harriet Blumquits there.") == (["harriet-blumquist"], [])


def test_another_persons_surname_is_not_a_misspelling() -> None:
    assert tag_body("We met the singer Harriet Blomquist there.") == ([], ["Harriet Blomquist"])


def test_a_little_known_person_must_also_be_named_correctly() -> None:
    assert tag_body("We met the singer Oliver Trankwort there.") == ([], ["Oliver Trankwort"])
    assert tag_body("Oliver Trankworth sang. We met the singer Oliver Trankwort.") == (["oliver-trankworth"], [])
