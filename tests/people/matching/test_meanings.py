from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import Meanings
from tests.support.gazetteer_entries import make_entry


def test_a_rare_first_name_identifies_the_only_well_known_person_with_it() -> None:
    meanings = Meanings(Gazetteer.of([make_entry("Zorinda Quarrymoor", fame=2), make_entry("Zorinda Marrowby")]))
    assert meanings.find_by_headline_name("zorinda") == "zorinda-quarrymoor"


def test_a_rare_first_name_shared_by_two_well_known_people_is_ambiguous() -> None:
    meanings = Meanings(
        Gazetteer.of([make_entry("Zorinda Quarrymoor", fame=2), make_entry("Zorinda Marrowby", fame=2)])
    )
    assert meanings.find_by_headline_name("zorinda") is None


def test_a_famous_surname_is_ambiguous_only_if_it_is_a_well_known_first_name() -> None:
    famous, obscure = make_entry("Orlo Vantongeren", fame=3), make_entry("Vantongeren Lake")
    assert Meanings(Gazetteer.of([famous, obscure])).find_by_headline_name("vantongeren") == "orlo-vantongeren"
    well_known = make_entry("Vantongeren Lake", fame=2)
    assert Meanings(Gazetteer.of([famous, well_known])).find_by_headline_name("vantongeren") is None
