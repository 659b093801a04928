from collections.abc import Iterator
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from tests.support.backends import fill_index
from tests.support.index_copy import open_index_copy
from tests.support.web import make_app, make_client
from tests.support.wedding import COPY, FIRST, SECOND, UNRELATED


@pytest.fixture(scope="module")
def filled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of an index in which three outlets tell of a wedding and one of a bakery."""
    folder = tmp_path_factory.mktemp("wed")
    for one in (FIRST, UNRELATED, SECOND, COPY):  # as a crawl would, one after another
        fill_index(folder, [one])
    return folder


@pytest.fixture
def wedding(filled: Path, tmp_path: Path) -> Iterator[Index]:
    """The same, for one test."""
    with open_index_copy(filled, tmp_path / "index") as index:
        yield index


@pytest.fixture
def wed(wedding: Index) -> TestClient:
    """A client of it."""
    return make_client(make_app(wedding))
