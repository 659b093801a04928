"""Fixtures for the tests of the `aggregator` command."""

import logging
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.cli_stories import make_cli_stories
from tests.support.newsroom import PEOPLE


@pytest.fixture(autouse=True)
def _restore_logging() -> Iterator[None]:
    """Undo the changes that a command makes to the root logger."""
    root = logging.getLogger()
    handlers, level = root.handlers[:], root.level
    yield
    root.handlers[:], root.level = handlers, level


@pytest.fixture(autouse=True)
def _use_small_gazetteer(small_gazetteer: None) -> None:
    """Commands that run in this process load the small gazetteer."""


@pytest.fixture
def data_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of an empty index, the archive, the digests and a people file with invented celebrities."""
    people = tmp_path / "people.toml"
    people.write_text(PEOPLE, encoding="utf-8")
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / 'index'}")
    monkeypatch.setenv("AGGREGATOR_ARCHIVE_DIR", str(tmp_path / "archive"))
    monkeypatch.setenv("AGGREGATOR_DIGEST_DIR", str(tmp_path / "digests"))
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people))
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "UTC")
    return tmp_path


@pytest.fixture
def run(data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> CliRunner:
    """Runs a command in this process."""
    return CliRunner(monkeypatch)


@pytest.fixture(scope="session")
def sample_index_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of an index with the sample stories. Tests must copy it before they write to it."""
    folder = tmp_path_factory.mktemp("sample-index")
    fill_index(folder, make_cli_stories())
    return folder


@pytest.fixture
def populated_dir(
    data_dir: Path, sample_index_dir: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> Path:
    """`data_dir`, with INDEX set to a writable copy of the sample index."""
    folder = shutil.copytree(sample_index_dir, tmp_path_factory.mktemp("index"), dirs_exist_ok=True)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{folder}")
    return data_dir


@pytest.fixture
def project(run: CliRunner, tmp_path: Path) -> Path:
    """The folder of a new project, created by `aggregator init`."""
    folder = tmp_path / "project"
    result = run("init", str(folder))
    assert result.returncode == 0
    assert f"{folder / 'scrapy.cfg'}\n" in result.stdout
    assert "next: cd" in result.stderr
    return folder
