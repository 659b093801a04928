"""When the full-text index commits what a crawl writes."""

import threading
from pathlib import Path
from typing import Any

import pytest

from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.embedded.fulltext import FulltextWriter
from tests.support.stories import make_story


def test_a_full_commit_does_not_wait_for_more_stories(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in (
        ("COMMIT_DELAY_S", 0.01),
        ("CRAWL_COMMIT_DELAY_S", 3600.0),
        ("CRAWL_THRESHOLD", 1),
        ("EARLY_COMMIT_SIZE", 3),
    ):
        monkeypatch.setattr(f"aggregator.index.embedded.indexer.{name}", value)
    index, commits, follow = EmbeddedIndex(tmp_path), threading.Semaphore(0), FulltextWriter.index_rows

    def followed(writer: FulltextWriter, parts: Any) -> None:
        follow(writer, parts)
        commits.release()

    monkeypatch.setattr(FulltextWriter, "index_rows", followed)
    try:
        for batch in range(3):  # after the first commit, the pause is that of a crawl
            index.put([make_story(f"{batch}-{number}", "Zora") for number in range(3)])
            assert commits.acquire(timeout=30)
            for thread in threading.enumerate():
                if thread.name == "fulltext":
                    thread.join(timeout=30)
    finally:
        index.close()


def test_what_comes_during_a_commit_waits_for_the_next_one(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.index.embedded.indexer.COMMIT_DELAY_S", 3600.0)
    index, follow, later = EmbeddedIndex(tmp_path), FulltextWriter.index_rows, [make_story("b", "Zora")]

    def followed(writer: FulltextWriter, parts: Any) -> None:
        follow(writer, parts)
        index.put([later.pop()] if later else [])

    monkeypatch.setattr(FulltextWriter, "index_rows", followed)
    try:
        index.put([make_story("a", "Zora")])
        for total in (1, 2):
            index.refresh()
            assert index.search(Search(limit=0)).total == total
    finally:
        index.close()
