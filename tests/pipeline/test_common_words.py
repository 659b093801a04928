"""Imports and crawls update the list of common words."""

import json
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.operations.importing.importer import import_files
from aggregator.runs import ProjectRun
from aggregator.search.words import common_words
from aggregator.search.words.common_words import find_corrections
from tests.support.stories import make_story


@pytest.fixture(autouse=True)
def small_list(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(common_words, "MIN_STORIES", 1)
    monkeypatch.setattr(common_words, "MIN_STORIES_PER_WORD", 1)


@pytest.mark.usefixtures("small_gazetteer")
def test_an_import_updates_the_list(index: Index, tmp_path: Path) -> None:
    published = datetime.now(UTC) - timedelta(days=1)
    record = {"url": "https://news.example/a", "title": "A regatta", "body": "Boats.", "published": str(published)}
    file = tmp_path / "stories.jsonl"
    file.write_text(json.dumps(record))
    list(import_files(index, Config.load(), [file]))
    assert find_corrections(index, "regata") == ["regatta"]


@pytest.mark.parametrize(("is_interrupted", "corrections"), [(False, ["regatta"]), (True, [])])
def test_a_run_updates_the_list_unless_it_is_interrupted(
    tmp_path: Path, is_interrupted: bool, corrections: list[str]
) -> None:
    locations = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive"}
    config = Config.load().model_copy(update=locations)
    with ProjectRun(config) as run:
        run.index.put([replace(make_story("a", "A regatta"), published=datetime.now(UTC) - timedelta(days=1))])
        run.is_interrupted = is_interrupted
    with closing(open_index(config.index)) as index:
        assert list(find_corrections(index, "regata")) == corrections
