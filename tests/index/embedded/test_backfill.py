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
from aggregator.index.embedded import EmbeddedIndex, backfill_reader, indexer
from aggregator.index.embedded.indexer import FulltextIndexer
from aggregator.index.embedded.maintenance import EmbeddedMaintenance
from aggregator.query.nodes import And, Between, Constant, Everything, Exact, Node, Not, Or, Phrase, Words
from aggregator.service.context import AppContext
from aggregator.web.app import create_app
from tests.support.stories import day, make_person, make_story
from tests.web.conftest import NOW, client_of, people

STORIES = 40
EXACT: tuple[Node, ...] = (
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
def left(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[EmbeddedIndex]:
    """An index whose full-text index was lost, of which three stories are taken over at once; nobody does the rest."""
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
                for n in range(STORIES)
            ]
        )
        index.refresh()
    shutil.rmtree(next(tmp_path.glob("fulltext-*")))
    monkeypatch.setattr(indexer, "MAX_FOREGROUND_BACKFILL", 3)
    monkeypatch.setattr(backfill_reader, "MAX_FOREGROUND_BACKFILL", 3)
    with monkeypatch.context() as patch:
        patch.setattr(FulltextIndexer, "wake_if_behind", lambda self: None)
        with closing(EmbeddedIndex(tmp_path)) as index:
            yield index


def test_words_are_refused_with_how_far_it_is(left: EmbeddedIndex) -> None:
    with pytest.raises(IndexBehind, match="has 0 of 40 stories, newest first"):
        left.search(Search(Words("zora")))
    with pytest.raises(IndexBehind):
        left.top_values(Everything(), "site", 10)


def test_the_last_days_are_found_at_once(left: EmbeddedIndex) -> None:
    answer = left.search(Search(And((Words("zora"), Between(day(37.5)))), facets=("site",)))
    assert [hit.story.id for hit in answer.hits] == ["s39", "s38"]
    with pytest.raises(IndexBehind, match=r"has 2 of 40 stories, newest first\. Stories published since 2026-12-09"):
        left.search(Search(Phrase("zora 7")))


def test_the_database_alone_gives_the_same_stories(left: EmbeddedIndex, tmp_path: Path) -> None:
    found = {repr(query): [one.id for one in left.scan(query)] for query in EXACT}
    left.close()
    EmbeddedMaintenance(tmp_path).rebuild_fulltext(lambda said: None)
    assert {repr(query): [one.id for one in left.scan(query)] for query in EXACT} == found
    assert left.search(Search(Words("zora"), limit=0)).total == STORIES


def test_a_new_story_does_not_wait_for_the_old_ones(left: EmbeddedIndex) -> None:
    left.put([make_story("new", "Milo Quill", at=50)])
    left.refresh()
    assert left.search(Search(And((Words("milo"), Between(day(49)))))).total == 1


def test_the_rest_is_taken_over_in_the_background(
    left: EmbeddedIndex, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    left.close()
    monkeypatch.undo()
    monkeypatch.setattr(indexer, "MAX_FOREGROUND_BACKFILL", 3)
    monkeypatch.setattr(indexer, "BACKFILL_BATCH_SIZE", 7)
    monkeypatch.setattr(indexer, "BACKFILL_PAUSE_S", 0.0)
    with closing(EmbeddedIndex(tmp_path)) as index:
        for thread in threading.enumerate():
            if thread.name == "fulltext":
                thread.join(timeout=60)
        assert index.search(Search(Words("zora"), limit=0)).total == STORIES


def test_an_fulltext_index_that_vanishes_under_a_question_gives_no_empty_answer(tmp_path: Path) -> None:
    with closing(EmbeddedIndex(tmp_path)) as index:
        index.put([make_story("a", "Zora")])
        index.refresh()
        shutil.rmtree(next(tmp_path.glob("fulltext-*")))
        assert [one.id for one in index.scan(Words("zora"))] == ["a"]


def test_the_server_starts_and_explains_the_rebuild(left: EmbeddedIndex) -> None:
    context = AppContext(Config.load(), left, people(), lambda: NOW)
    context.prepare()
    response = client_of(create_app(context)).get("/search?q=lamp")
    assert response.status_code == 503
    assert "is being rebuilt" in response.text
