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
def wedding_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An index folder with three stories about a wedding and one about a bakery."""
    folder = tmp_path_factory.mktemp("wed")
    for story in (FIRST, UNRELATED, SECOND, COPY):  # in separate writes, as in a crawl
        fill_index(folder, [story])
    return folder


@pytest.fixture
def wedding_index(wedding_dir: Path, tmp_path: Path) -> Iterator[Index]:
    """A copy of that index for a single test."""
    with open_index_copy(wedding_dir, tmp_path / "index") as index:
        yield index


@pytest.fixture
def wedding_client(wedding_index: Index) -> TestClient:
    return make_client(make_app(wedding_index))
