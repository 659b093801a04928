"""Saving and restoring an index with the requests in docs/elasticsearch.md."""

from contextlib import closing
from urllib.error import HTTPError
from uuid import uuid4

import pytest

from aggregator.index import Search
from aggregator.index.elastic import ElasticIndex
from aggregator.index.elastic.check import ElasticChecker
from aggregator.index.elastic.mapping import SCHEMA, SECTIONS
from aggregator.index.elastic.server import ElasticAddress, ElasticServer
from aggregator.query.nodes import Words
from tests.support.backends import request_json, temporary_server_index
from tests.support.skipping import skip_unless_ci
from tests.support.stories import make_page_record, make_story, make_wire_story

pytestmark = pytest.mark.elasticsearch


def test_a_snapshot_restores_stories_pages_entries_and_aliases(elasticsearch: str) -> None:
    name, repository = f"test-{uuid4().hex[:12]}", f"{elasticsearch}/_snapshot/test-{uuid4().hex[:12]}"
    try:
        request_json(repository, "PUT", {"type": "fs", "settings": {"location": name}})
    except HTTPError:
        skip_unless_ci("this Elasticsearch has no path.repo; start one that has")
    request_body = {"indices": f"{name}-*", "include_global_state": False}
    with temporary_server_index(elasticsearch, name) as address, closing(ElasticIndex(address)) as index:
        index.put(
            [
                make_wire_story("first", "text", at=0, title="Zora"),
                make_wire_story("copy", "text", at=1),
                make_story("else"),
            ]
        )
        index.refresh()  # links the duplicate
        index.put_pages([make_page_record("https://news.example/1", checked=1)])
        index.put_entry("watch", "zora", {"pace": 1}, None)
        response = request_json(f"{repository}/one?wait_for_completion=true", "PUT", request_body)
        assert response["snapshot"]["state"] == "SUCCESS"
        index.put([make_story("after")])
        indices = ",".join(f"{name}{suffix}-v{SCHEMA}" for suffix in SECTIONS.values())
        request_json(f"{elasticsearch}/{indices}", "DELETE")
        request_json(f"{repository}/one/_restore?wait_for_completion=true", "POST", request_body)
        stories = index.get(["first", "copy", "after"])
        assert [story and story.duplicate_of for story in stories] == [None, "first", None]
        assert stories[2] is None
        assert index.search(Search(Words("zora"))).total == 1
        assert index.counts().pages == 1
        assert [entry.value for entry in index.list_entries("watch")] == [{"pace": 1}]
        index.put([make_story("later")])
        with closing(ElasticServer(ElasticAddress.parse(address))) as server:
            assert [*ElasticChecker(server, name).run()] == []
    request_json(repository, "DELETE")
