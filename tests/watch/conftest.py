"""Fixtures for the tests of watches."""

from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index
from tests.support.mail import mailbox
from tests.support.watches import Subscriber
from tests.support.webhooks import hook

__all__ = ["hook", "mailbox"]  # imported fixtures


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return Config.load().model_copy(update={"people_file": tmp_path / "people.toml", "timezone": "UTC"})


@pytest.fixture
def subscriber(index: Index, config: Config, tmp_path: Path) -> Subscriber:
    return Subscriber(index, config, tmp_path / "alerts")
