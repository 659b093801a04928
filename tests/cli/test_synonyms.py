"""The commands and the project's own synonyms."""

from contextlib import closing

import pytest

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.search import SearchRequest
from aggregator.search.context import SearchContext
from aggregator.utils.days import Clock
from tests.support.synonyms import use_synonyms


@pytest.fixture
def synonyms_file(populated_dir, monkeypatch):
    return use_synonyms(monkeypatch, populated_dir, "# ours\nzeppelin => bakery\nrich => loaded => broke\n")


@pytest.mark.usefixtures("synonyms_file")
def test_a_search_gets_them_but_a_correction_does_not(run):
    assert run("search", "zeppelin", "--format", "jsonl").records
    run("correct", "--query", "zeppelin", "--hide", "--yes")
    assert run("search", "bakery", "--format", "jsonl").records
    assert run("correct", "--query", "bakery", "--hide", "--yes").returncode == 0
    assert not run("search", "bakery", "--format", "jsonl").records


@pytest.mark.usefixtures("synonyms_file")
def test_doctor_gives_the_number_of_a_bad_line(run):
    assert "1 expression; line 3 is skipped, because it has more than one '=>'" in run("doctor").stdout


def test_a_program_that_has_searched_already_needs_no_restart(synonyms_file):
    config = Config.load()
    with closing(open_configured_index(config)) as index:
        context = SearchContext(config, index, None, lambda: Clock.of("UTC"))
        assert not context.searcher.find(SearchRequest("airship")).response.total
        synonyms_file.write_text("airship => bakery")
        assert context.searcher.find(SearchRequest("airship")).response.total
