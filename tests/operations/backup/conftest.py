"""A project with some data of every kind that a backup contains."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.model import PageRecord
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter
from tests.support.archive_runs import make_numbered_page
from tests.support.backups import make_config_in
from tests.support.newsroom import NOON, PEOPLE, make_full_story


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return make_config_in(tmp_path / "data")


@pytest.fixture
def index(config: Config) -> Iterator[Index]:
    """An index with a revised story, its duplicate, a page record and a key-value entry."""
    new_index = open_index(config.index)
    new_index.put(
        [
            make_full_story(),
            make_full_story("copy", site="harbourpost"),
            replace(make_full_story(title="Another title"), text_hash="x"),
        ]
    )
    new_index.put_pages([PageRecord("u", "tattle", NOON, etag="x")])
    new_index.put_entry("watch", "mara", {"query": "mara quill"}, None)
    yield new_index
    new_index.close()


@pytest.fixture
def data_dir(config: Config, index: Index) -> Path:
    """The folder with the index, four archive runs, a digest and the people files."""
    for number in range(3):
        with ArchiveWriter(config.archive_dir) as writer:
            writer.write(make_numbered_page(number))
    quarantine = ArchiveWriter(config.archive_dir, QUARANTINE)
    quarantine.write(make_numbered_page(9), "failed")
    quarantine.close(is_done=False)
    for path in (config.digest_dir / "written" / "a" / "2026-11-20.json", config.people_file.with_suffix(".jsonl")):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("{}\n", encoding="utf-8")
    config.people_file.write_text(PEOPLE, encoding="utf-8")
    return config.archive_dir.parent
