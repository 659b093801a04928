"""During a backfill of the full-text index, a query gets a complete result or an error that explains why not."""

import shutil
import threading
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.errors import IndexBehind
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex, indexer, reindex_reader
from aggregator.index.embedded.indexer import FulltextIndexer
from aggregator.index.embedded.maintenance import EmbeddedMaintenance
from aggregator.index.query.nodes import And, Between, Constant, Everything, Exact, Node, Not, Or, Phrase, Words
from aggregator.index.query.states import replaced_date_term
from aggregator.model import Correction
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from tests.support.stories import day, make_person, make_story
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.web import NOW, make_client, make_web_gazetteer

STORY_COUNT = 40
FILTER_QUERIES: tuple[Node, ...] = (
    Everything(),
    Between(day(10), day(20)),
    Between(),
    Or((Between(day(3), day(5)), And((Not(Between()), Between(day(0), None, "fetched"))))),
    Between(day(10.5), day(12), "fetched"),
    Exact("celebrity", "zora"),
    Exact("about", "zora"),
    And((Exact("site", "tattle"), Not(Exact("celebrity", "zora")))),
    Or(()),
    Exact("cluster", "s7"),
    Exact("language", "en"),
    Exact("is", "copy"),
    Constant(Exact("id", "s3"), 0.0),
)


@pytest.fixture
def lagging_index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[EmbeddedIndex]:
    """An index whose full-text index was deleted. A query may backfill three stories; no background thread runs."""
    with closing(EmbeddedIndex(tmp_path)) as index:
        index.put(
            [
                make_story(
                    f"s{n}",
                    f"Zora {n}",
                    "A lamp was lit.",
                    at=n if n else None,
                    site=("tattle", "quay")[n % 2],
                    people=(make_person("zora", "about" if n % 3 else "mention"),) if n % 4 else (),
                )
                for n in range(STORY_COUNT)
            ]
        )
        index.refresh()
    shutil.rmtree(next(tmp_path.glob("fulltext-*")))
    monkeypatch.setattr(indexer, "MAX_FOREGROUND_BACKFILL", 3)
    monkeypatch.setattr(reindex_reader, "MAX_FOREGROUND_BACKFILL", 3)
    with monkeypatch.context() as patch:
        patch.setattr(FulltextIndexer, "wake_if_behind", lambda self: None)
        with closing(EmbeddedIndex(tmp_path)) as index:
            yield index


def test_a_word_search_raises_an_error_with_the_progress(lagging_index: EmbeddedIndex) -> None:
    with pytest.raises(IndexBehind, match="has 0 of 40 stories, newest first"):
        lagging_index.search(Search(Words("zora")))
    with pytest.raises(IndexBehind):
        lagging_index.top_values(Everything(), "site", 10)


def test_recent_stories_are_searchable_at_once(lagging_index: EmbeddedIndex) -> None:
    response = lagging_index.search(Search(And((Words("zora"), Between(day(37.5)))), facets=("site",)))
    assert [hit.story.id for hit in response.hits] == ["s39", "s38"]
    with pytest.raises(IndexBehind, match=r"has 2 of 40 stories, newest first\. Stories published since 2026-12-09"):
        lagging_index.search(Search(Phrase("zora 7")))


def test_filter_queries_return_the_same_stories_before_and_after_the_rebuild(
    lagging_index: EmbeddedIndex, tmp_path: Path
) -> None:
    from_database = {repr(query): [story.id for story in lagging_index.scan(query)] for query in FILTER_QUERIES}
    lagging_index.close()
    EmbeddedMaintenance(tmp_path).rebuild_fulltext(lambda message: None)
    assert {repr(query): [story.id for story in lagging_index.scan(query)] for query in FILTER_QUERIES} == from_database
    assert lagging_index.search(Search(Words("zora"), limit=0)).total == STORY_COUNT


def test_a_story_is_found_by_the_date_that_an_editor_has_replaced(lagging_index: EmbeddedIndex) -> None:
    lagging_index.correct(["s7", "s9"], lambda _: [Correction("1", "published", "2019-03-04")])
    assert [story.id for story in lagging_index.scan(Exact("is", replaced_date_term(day(7))))] == ["s7"]


def test_a_new_story_is_searchable_before_the_backfill_ends(lagging_index: EmbeddedIndex) -> None:
    lagging_index.put([make_story("new", "Milo Quill", at=50)])
    lagging_index.refresh()
    assert lagging_index.search(Search(And((Words("milo"), Between(day(49)))))).total == 1


def test_the_remaining_stories_are_indexed_in_the_background(
    lagging_index: EmbeddedIndex, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    lagging_index.close()
    monkeypatch.undo()
    monkeypatch.setattr(indexer, "MAX_FOREGROUND_BACKFILL", 3)
    monkeypatch.setattr(indexer, "BACKFILL_BATCH_SIZE", 7)
    monkeypatch.setattr(indexer, "BACKFILL_PAUSE_S", 0.0)
    with closing(EmbeddedIndex(tmp_path)) as index:
        for thread in threading.enumerate():
            if thread.name == "fulltext":
                thread.join(timeout=WAIT_LIMIT_S)
        assert index.search(Search(Words("zora"), limit=0)).total == STORY_COUNT


def test_a_scan_still_finds_stories_if_the_fulltext_index_was_deleted(tmp_path: Path) -> None:
    with closing(EmbeddedIndex(tmp_path)) as index:
        index.put([make_story("a", "Zora")])
        index.refresh()
        shutil.rmtree(next(tmp_path.glob("fulltext-*")))
        assert [story.id for story in index.scan(Words("zora"))] == ["a"]


def test_the_server_starts_and_explains_the_rebuild(lagging_index: EmbeddedIndex) -> None:
    context = AppContext(Config.load(), lagging_index, make_web_gazetteer(), lambda: NOW)
    context.prepare()
    response = make_client(create_app(context)).get("/search?q=lamp")
    assert response.status_code == 503
    assert "is being rebuilt" in response.text
