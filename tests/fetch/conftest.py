"""Fixtures for the tests of the fetch add-on."""

from collections.abc import Iterator

import pytest

from tests.support.fetcher import Fetcher
from tests.support.hostile_server import HostileServer
from tests.support.reactor_process import start_reactor_process


@pytest.fixture(scope="package")
def fetcher() -> Iterator[Fetcher]:
    with start_reactor_process() as process:
        yield Fetcher(process)


@pytest.fixture
def server() -> Iterator[HostileServer]:
    """A hostile server. To reach it, a test has to put its address into ALLOWED_PRIVATE_HOSTS."""
    with HostileServer() as server:
        yield server
