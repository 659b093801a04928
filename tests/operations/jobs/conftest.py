"""Fixtures for the tests of the maintenance jobs."""

from pathlib import Path

import pytest

from aggregator.config import Config
from tests.support.clock import FakeClock


@pytest.fixture
def clock() -> FakeClock:
    return FakeClock()


@pytest.fixture
def config(tmp_path: Path) -> Config:
    """The default settings, with temporary folders and no jobs except crawls."""
    return Config.load().model_copy(
        update={"jobs": {}, "digest_dir": tmp_path / "digests", "archive_dir": tmp_path / "archive"}
    )
