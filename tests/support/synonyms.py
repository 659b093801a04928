"""Gives the project in use a file of synonyms."""

from pathlib import Path

import pytest

from aggregator.config import Config


def use_synonyms(monkeypatch: pytest.MonkeyPatch, folder: Path, text: str) -> Path:
    """Write the file into a folder, make every `Config` name it, and return its path."""
    path = folder / "synonyms.txt"
    path.write_text(text, encoding="utf-8")
    monkeypatch.setattr(Config, "synonyms_file", path)
    return path
