"""Settings for the tests of backups."""

from datetime import UTC, datetime
from pathlib import Path

from aggregator.config import Config

NOW = datetime(2026, 11, 25, 2, tzinfo=UTC)


def make_config_in(folder: Path) -> Config:
    """Return settings that store all data under *folder*."""
    paths = {
        "index": f"embedded:{folder / 'index'}",
        "archive_dir": folder / "archive",
        "digest_dir": folder / "digests",
        "people_file": folder / "people" / "people.toml",
    }
    return Config.load().model_copy(update=paths)
