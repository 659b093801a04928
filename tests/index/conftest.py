"""Fixtures that run a test on every backend."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from tests.support.backends import (
    BACKENDS,
    clear_server_index,
    open_filled_index,
    temporary_index,
    temporary_server_index,
)
from tests.support.sample_stories import STORIES
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture(scope="session")
def shared_elasticsearch_address(elasticsearch: str) -> Iterator[str]:
    """An index on Elasticsearch that tests use in turn, because clearing it is faster than creating one."""
    with temporary_server_index(elasticsearch) as address:
        yield address


@pytest.fixture(scope="session")
def shared_opensearch_address(opensearch: str) -> Iterator[str]:
    """An index on OpenSearch that tests use in turn."""
    with temporary_server_index(opensearch) as address:
        yield address


@pytest.fixture(params=BACKENDS)
def address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """The address of an empty index. On a server, the deleted stories of other tests may still affect scores."""
    if request.param == "embedded":
        yield f"embedded:{tmp_path / 'index'}"
        return
    address = request.getfixturevalue(f"shared_{request.param}_address")
    yield address
    clear_server_index(address)


@pytest.fixture
def index(address: str) -> Iterator[Index]:
    """The open index at `address`."""
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index


@pytest.fixture(params=BACKENDS)
def unused_index(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Index]:
    """An index that no other test has written to, so that deleted stories don't affect the scores."""
    with temporary_index(request, tmp_path) as address, closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index


@pytest.fixture(scope="module", params=BACKENDS)
def sample_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index of the sample stories. Tests must not write to it."""
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index
