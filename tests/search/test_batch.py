"""Indexing stories and reading queries from JSON Lines."""

import io
import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.people import Tagger
from aggregator.search.batch import index_stories, read_queries
from aggregator.utils import jsonlines
from tests.support.searching import GAZETTEER


def make_lines(*rows: object) -> list[jsonlines.Line]:
    return list(jsonlines.load(io.BytesIO("\n".join(map(json.dumps, rows)).encode())))


def test_stories_of_a_file_are_tagged_and_found_by_their_ids(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    text = "Zora Quill opened a bakery. Quill baked."
    rows = ({"id": "a", "title": "A bakery", "text": text, "published": "2026-11-05"}, {"id": 7, "title": "A mill"})
    assert index_stories(index, make_lines(*rows), Tagger(GAZETTEER)) == (2, ())
    first, second = index.get(["a", "7"])
    assert first
    assert second
    assert [person.id for person in first.people] == ["zora-quill"]
    assert first.published == datetime(2026, 11, 5, tzinfo=UTC)
    assert second.body == ""
    assert second.published is None
    assert second.people == ()
    index.close()


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ({"title": "x"}, "line 1 has no id"),
        ({"id": "", "title": "x"}, "line 1 has no id"),
        ({"id": ["x"]}, "line 1 has no id"),
        ({"id": "x", "title": 5}, "title: 5 is not text"),
        ({"id": "x", "published": "soon"}, "line 1: published: 'soon' is not a date"),
        ([1], "not a JSON object"),
    ],
)
def test_an_invalid_line_is_skipped_and_reported(tmp_path: Path, row: object, message: str) -> None:
    index = open_index(f"embedded:{tmp_path}")
    count, (problem,) = index_stories(index, make_lines(row, {"id": "b"}), Tagger(GAZETTEER))
    assert count == 1
    assert message in problem
    index.close()


def test_a_query_needs_its_qid() -> None:
    queries = list(read_queries(make_lines({"qid": "q", "query": "zora"}, {"query": "zora"}, {"qid": 2})))
    assert [(query.qid, query.query) for query in queries] == [("q", "zora"), (None, ""), (2, "")]
    assert "line 2 has no qid" in queries[1].error
