"""The full-text folder of version 0.4.0 answers searches until it has been rebuilt."""

from contextlib import closing

import pytest

from aggregator.index import Search, open_index
from aggregator.index.embedded import index as embedded
from aggregator.index.embedded import indexer
from aggregator.index.embedded.fulltext import FOLDER_PREFIX, OUTDATED_PREFIX
from aggregator.index.maintenance import upgrade_fulltext
from aggregator.index.query.nodes import Phrase
from tests.support.stories import make_story

SEARCH = Search(Phrase("the harbour", is_exact=True))


@pytest.fixture
def address(tmp_path, monkeypatch):
    """An index with an outdated folder, too large to be upgraded when it is opened."""
    monkeypatch.setattr(embedded, "MAX_UPGRADED_AT_OPENING", -1)
    with monkeypatch.context() as patch:
        patch.setattr(indexer, "new_folder_name", lambda: f"{OUTDATED_PREFIX}0")
        with closing(open_index(f"embedded:{tmp_path}")) as index:
            titles = {"show": "The Harbour ends", "apart": "Harbour of the north", "place": "A harbour"}
            index.load([make_story(id, title, "Yes.") for id, title in titles.items()])
            index.refresh()
    return f"embedded:{tmp_path}"


def find_ids(index) -> set[str]:
    return {hit.story.id for hit in index.search(SEARCH).hits}


def test_an_outdated_folder_takes_new_stories_and_answers_with_a_note(address):
    with closing(open_index(address)) as index:
        index.put([make_story("new", "The Harbour is back", "Yes.")])
        index.refresh()
        assert find_ids(index) == {"show", "apart", "new"}
        assert index.search(SEARCH).notes == (embedded.OUTDATED_NOTE,)


def test_a_process_that_has_the_index_open_gets_the_upgraded_folder(address, tmp_path):
    with closing(open_index(address)) as server, closing(open_index(address)) as job:
        upgrade_fulltext(job)
        assert find_ids(server) == {"show"}
        assert server.search(SEARCH).notes == ()
    assert [folder.name.startswith(FOLDER_PREFIX) for folder in tmp_path.glob("fulltext-*")] == [True]


def test_a_small_index_is_upgraded_when_it_is_opened(address, monkeypatch):
    monkeypatch.setattr(embedded, "MAX_UPGRADED_AT_OPENING", 3)
    with closing(open_index(address)) as index:
        assert find_ids(index) == {"show"}
