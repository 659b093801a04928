"""Fixtures for the tests that need a search server."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from aggregator.index.elastic import ElasticIndex
from tests.support.backends import clear_server_index, temporary_server_index
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture
def address(request: pytest.FixtureRequest) -> Iterator[str]:
    """The address of an empty index that tests use in turn. It is on Elasticsearch, unless the test names a server."""
    address = request.getfixturevalue(f"shared_{getattr(request, 'param', 'elasticsearch')}_address")
    yield address
    clear_server_index(address)


@pytest.fixture
def new_address(elasticsearch: str) -> Iterator[str]:
    """The address of an index that doesn't exist yet, for tests that create, change or delete indices."""
    with temporary_server_index(elasticsearch) as address:
        yield address


@pytest.fixture
def new_index(new_address: str) -> Iterator[ElasticIndex]:
    """The open index at `new_address`."""
    with closing(ElasticIndex(new_address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index
