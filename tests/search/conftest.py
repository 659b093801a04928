"""Fixtures for searching the stories of `tests.support.searching`."""

from collections.abc import Iterator

import pytest

from aggregator.index import Index
from aggregator.search.names.name_recognition import NameRecogniser
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, STORIES, Find, make_finder
from tests.support.stories import day


@pytest.fixture(scope="session")
def recogniser() -> NameRecogniser:
    return NameRecogniser(GAZETTEER)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index of STORIES that all tests of a module share."""
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.fixture
def find(index: Index) -> Find:
    """Searches the index three weeks after the first story."""
    return make_finder(index, day(21))
