from aggregator.people import english
from aggregator.people.gazetteer.entry import Alias
from aggregator.people.matching.names import build_short_forms, given_name, plural, surname
from tests.support.gazetteer_entries import make_entry


def test_a_name_is_split_into_given_name_and_surname() -> None:
    assert given_name("Mary-Kate Ashby") == "mary kate"
    assert surname("Mary-Kate Ashby") == "ashby"
    assert given_name("Nim de la Crux") == "nim"
    assert surname("Nim de la Crux Jr.") == "de la crux"
    assert given_name("Prince Aldous") == "aldous"
    assert surname("Prince Aldous") == ""
    assert surname("Jo Taylor-Joy") == "taylor joy"


def test_a_surname_is_pluralised() -> None:
    assert plural("quorn") == "quorns"
    assert plural("marsh") == "marshes"


def test_short_forms_are_labelled_with_their_kind() -> None:
    forms = build_short_forms(make_entry("Maksim Taylor-Joy", Alias("Zip", frozenset({"story"}))), frozenset(), english)
    assert forms == {
        "taylor joy": "surname",
        "maksim": "first name",
        "zip": "nickname",
        "maks": "shortened name",
        "maksi": "shortened name",
    }


def test_a_common_first_name_has_only_its_usual_short_forms() -> None:
    assert build_short_forms(make_entry("Christina Quorn"), frozenset(), english).keys() >= {"tina", "chris"}
    assert "chri" not in build_short_forms(make_entry("Christina Quorn"), frozenset(), english)
