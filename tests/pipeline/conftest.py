"""Fixtures for the tests that run whole crawls."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.hostile_server import HostileServer
from tests.support.mock_site import MockSite
from tests.support.project import Project


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


@pytest.fixture
def server() -> Iterator[HostileServer]:
    with HostileServer() as server:
        yield server


@pytest.fixture
def project(tmp_path: Path, site: MockSite, server: HostileServer) -> Project:
    """An empty project that may crawl `site` and `server`."""
    return Project(tmp_path, site.address, server.address)
