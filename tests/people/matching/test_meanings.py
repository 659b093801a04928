from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import Meanings
from tests.people.conftest import entry


def test_a_rare_first_name_identifies_the_only_well_known_person_with_it() -> None:
    meanings = Meanings(Gazetteer.of([entry("Zorinda Quarrymoor", fame=2), entry("Zorinda Marrowby")]))
    assert meanings.find_by_headline_name("zorinda") == "zorinda-quarrymoor"


def test_a_rare_first_name_of_two_well_known_people_means_neither() -> None:
    meanings = Meanings(Gazetteer.of([entry("Zorinda Quarrymoor", fame=2), entry("Zorinda Marrowby", fame=2)]))
    assert meanings.find_by_headline_name("zorinda") is None


def test_a_household_surname_is_lost_only_to_a_well_known_first_name() -> None:
    household, obscure = entry("Orlo Vantongeren", fame=3), entry("Vantongeren Lake")
    assert Meanings(Gazetteer.of([household, obscure])).find_by_headline_name("vantongeren") == "orlo-vantongeren"
    well_known = entry("Vantongeren Lake", fame=2)
    assert Meanings(Gazetteer.of([household, well_known])).find_by_headline_name("vantongeren") is None
