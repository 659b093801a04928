"""The commands, the web and Python share one search context."""

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

import aggregator
from aggregator.cli.arguments.context import make_context
from aggregator.cli.stories.batch import run_queries
from aggregator.config import Config
from aggregator.errors import BadGazetteer
from aggregator.index import Index, Search, open_index
from aggregator.search.sites import store_site_names
from aggregator.web.context import AppContext
from tests.support.stories import make_story
from tests.support.web import make_web_gazetteer


@pytest.fixture
def index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Index]:
    """The project's index, with one story."""
    address = f"embedded:{tmp_path / 'index'}"
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    with closing(open_index(address)) as index:
        index.put([make_story("boat", "A boat is sold", "The boat is green.", site="quay")])
        index.refresh()
        yield index


def test_the_people_are_loaded_only_when_a_name_needs_them(
    index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text("not TOML")
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    with aggregator.open() as news:
        assert [story.id for story in news.search(site="quay")] == ["boat"]
        with pytest.raises(BadGazetteer):
            news.search(celebrity="Zora Quill")


def test_a_batch_of_queries_knows_the_names_of_outlets(
    index: Index, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    store_site_names(index, {"quay": "Harbour Herald"})
    queries = tmp_path / "queries.jsonl"
    queries.write_text(json.dumps({"qid": "1", "query": 'site:"Harbour Herald"'}))
    run_queries(Config.load(), None, str(queries), Search())
    assert json.loads(capsys.readouterr().out) == {"qid": "1", "ids": ["boat"]}


def test_the_web_does_not_inherit_the_rosters_of_a_command(index: Index) -> None:
    context = make_context(Config.load(), index, make_web_gazetteer())
    assert context.query_lookup.roster is not None
    assert AppContext.of(context).query_lookup.roster is None
