"""Fixtures for the tests that import foreign archives."""

import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.config import Config
from tests.support.file_server import FileServer
from tests.support.mock_site import MockSite


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


@pytest.fixture
def file_server() -> Iterator[FileServer]:
    with FileServer() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def config(tmp_path: Path, file_server: FileServer) -> Config:
    values = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive", "read_processes": 1}
    values |= {"read_stages": ("tests.support.faulty_stages.FaultyStage",), "download_delay": 0}
    return Config.load().model_copy(update=values | {"allowed_private_hosts": (file_server.address,)})
