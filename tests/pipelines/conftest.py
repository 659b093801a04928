from pathlib import Path

import pytest

from aggregator.config import Config


@pytest.fixture
def config(tmp_path: Path, small_gazetteer: None) -> Config:
    """The default stages, with an empty index and archive. Mira Solano is in the list of people."""
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Mira Solano"\noccupations = ["singer"]\n', encoding="utf-8")
    paths = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive", "people_file": people_file}
    return Config.load().model_copy(update=paths)
