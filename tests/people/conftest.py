from collections.abc import Callable

import pytest

from aggregator.people import Gazetteer, Tagger, load
from aggregator.people.gazetteer.entry import Couple
from tests.support.gazetteer_entries import CAST


@pytest.fixture(scope="session")
def invented_gazetteer() -> Gazetteer:
    couples = (Couple("Zelorlo", ("zelda-quarrymoor", "orlo-vantongeren"), "invented:couples"),)
    return Gazetteer.of(CAST, couples, ("Zelda Quarrymoor Bridge", "Marble Arch"))


@pytest.fixture(scope="session")
def tagger(invented_gazetteer: Gazetteer) -> Tagger:
    return Tagger(invented_gazetteer)


@pytest.fixture(scope="session")
def shipped_tagger() -> Tagger:
    return Tagger(load())


@pytest.fixture
def tag_ids(tagger: Tagger) -> Callable[..., set[str]]:
    """Return a function that gives the ids of the invented people in a title and a body."""

    def tagged_ids(title: str, body: str = "") -> set[str]:
        return {person.id for person in tagger.tag(title, body).people}

    return tagged_ids
