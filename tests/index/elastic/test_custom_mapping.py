"""Users can filter and count by their own fields on a server, whose mapping gains two fields when they are needed."""

from contextlib import closing

import pytest

from aggregator.index import open_index
from tests.support.backends import SERVERS, request_json, temporary_index
from tests.support.migration import make_migration
from tests.support.search_gateway import error_reply, run_gateway
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S

STORIES = [
    make_story("a", custom={"desk": "Reality TV", "rank": 3, "is_paid": True}),
    make_story("b", custom={"desk": "Reality TV", "rank": "high"}),
    make_story("c", custom={"desk": "Music"}),
    make_story("plain"),
]


@pytest.fixture(params=SERVERS)
def address(request, tmp_path):
    with temporary_index(request, tmp_path) as address:
        yield address


@pytest.fixture
def index(address):
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index


def read_mapping(address):
    (definition,) = request_json(f"{address}/_mapping").values()
    return definition["mappings"]


def find_ids(address, field, value):
    hits = request_json(f"{address}/_search", "POST", {"query": {"term": {field: value}}})["hits"]["hits"]
    return sorted(hit["_id"] for hit in hits)


def test_the_mapping_changes_only_for_the_first_custom_field(index, address):
    index.put([make_story("plain")])
    assert "custom" not in read_mapping(address)["properties"]
    assert "custom" not in request_json(f"{address}/_doc/plain")["_source"]
    index.put(STORIES)
    mapping = read_mapping(address)
    index.put([make_story(f"story{number}", custom={f"key{number}": number}) for number in range(20)])
    assert read_mapping(address) == mapping
    assert mapping["dynamic"] == "strict"


def test_values_can_be_filtered_and_counted_after_a_copy_and_a_migration(index, address):
    index.load(STORIES)
    make_migration(address).run(1, 0)
    index.refresh()
    assert find_ids(address, "custom.desk", "Reality TV") == ["a", "b"]
    assert find_ids(address, "custom.desk", "Reality") == []
    assert find_ids(address, "custom.rank", "3") == ["a"]
    assert find_ids(address, "custom_pairs", "is_paid=true") == ["a"]
    body = {"aggs": {"desks": {"terms": {"field": "custom_pairs", "include": "desk=.*"}}}}
    buckets = request_json(f"{address}/_search", "POST", body)["aggregations"]["desks"]["buckets"]
    assert buckets == [{"key": "desk=Reality TV", "doc_count": 2}, {"key": "desk=Music", "doc_count": 1}]


def refuse_mappings(request):
    if request.method == "PUT" and request.path.endswith("/_mapping"):
        return error_reply(403, "security_exception", "action [indices:admin/mapping/put] is unauthorized")
    return None


@pytest.mark.elasticsearch
@pytest.mark.parametrize("address", ["elasticsearch"], indirect=True)
def test_a_key_that_may_not_add_the_mapping_stores_the_stories_and_warns_once(index, address, caplog):
    server, _, name = address.rpartition("/")
    with (
        run_gateway(refuse_mappings, server) as url,
        closing(open_index(f"{url}/{name}", timeout_s=WAIT_LIMIT_S)) as limited,
    ):
        limited.put(STORIES[:1])
        limited.put(STORIES[1:])
        assert [story.custom for story in limited.get(["a", "b", "plain"])] == [{}, {}, {}]
        assert caplog.text.count("run `aggregator replay --all`") == 1

        index.put(STORIES[:1])
        limited.put(STORIES[1:])
        assert [story.custom for story in limited.get(["a", "b"])] == [STORIES[0].custom, STORIES[1].custom]
