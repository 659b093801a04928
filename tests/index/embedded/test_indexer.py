"""When the full-text index commits what a crawl writes."""

import threading
from pathlib import Path
from typing import Any

import pytest

from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.embedded.fulltext import FulltextWriter
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S


def test_a_full_batch_is_committed_without_delay(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in (
        ("COMMIT_DELAY_S", 0.01),
        ("CRAWL_COMMIT_DELAY_S", 3600.0),
        ("CRAWL_THRESHOLD", 1),
        ("EARLY_COMMIT_SIZE", 3),
    ):
        monkeypatch.setattr(f"aggregator.index.embedded.indexer.{name}", value)
    index, commits, index_rows = EmbeddedIndex(tmp_path), threading.Semaphore(0), FulltextWriter.index_rows

    def index_and_signal(writer: FulltextWriter, batches: Any) -> None:
        index_rows(writer, batches)
        commits.release()

    monkeypatch.setattr(FulltextWriter, "index_rows", index_and_signal)
    try:
        for batch in range(3):  # after the first commit, the longer crawl delay applies
            index.put([make_story(f"{batch}-{number}", "Zora") for number in range(3)])
            assert commits.acquire(timeout=WAIT_LIMIT_S)
            for thread in threading.enumerate():
                if thread.name == "fulltext":
                    thread.join(timeout=WAIT_LIMIT_S)
    finally:
        index.close()


def test_a_story_stored_during_a_commit_is_part_of_the_next_commit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.index.embedded.indexer.COMMIT_DELAY_S", 3600.0)
    index, index_rows, late_stories = EmbeddedIndex(tmp_path), FulltextWriter.index_rows, [make_story("b", "Zora")]

    def index_and_put(writer: FulltextWriter, batches: Any) -> None:
        index_rows(writer, batches)
        index.put([late_stories.pop()] if late_stories else [])

    monkeypatch.setattr(FulltextWriter, "index_rows", index_and_put)
    try:
        index.put([make_story("a", "Zora")])
        for total in (1, 2):
            index.refresh()
            assert index.search(Search(limit=0)).total == total
    finally:
        index.close()
