"""Behaviour and failures that are specific to Elasticsearch."""

import json
import socket
import threading
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from elastic_transport import Urllib3HttpNode

from aggregator.errors import BadInput, IndexUnavailable, IndexVersionError
from aggregator.index import Search
from aggregator.index.cursor import decode_cursor as cursor_place
from aggregator.index.cursor import encode_cursor
from aggregator.index.elastic import ElasticIndex
from aggregator.index.elastic.mapping import SCHEMA, SECTIONS, UPGRADABLE_SCHEMAS, mapping, settings, story_document
from aggregator.index.elastic.writes import BulkAction, DocumentsRejected, bulk_write
from aggregator.index.query.nodes import And, Everything, Exact, Node, Not, Or, Words
from aggregator.model import UnlinkedName
from tests.support.backends import request_json
from tests.support.fault_proxy import FaultProxy
from tests.support.stories import day, make_page_record, make_story, make_wire_story

pytestmark = pytest.mark.elasticsearch


def test_opening_an_existing_index_keeps_its_stories(new_address: str) -> None:
    first = ElasticIndex(new_address)
    first.put([make_story("a", "Kept")])
    second = ElasticIndex(new_address)
    assert [story and story.title for story in second.get(["a"])] == ["Kept"]
    first.close()
    second.close()


def test_concurrent_openers_create_one_index(new_address: str) -> None:
    indexes: list[ElasticIndex] = []
    threads = [threading.Thread(target=lambda: indexes.append(ElasticIndex(new_address))) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert len(indexes) == 4
    indexes[0].put([make_story("a")])
    assert all(index.get(["a"]) for index in indexes)
    for index in indexes:
        index.close()


def test_aliases_point_to_versioned_indices(index: ElasticIndex, address: str) -> None:
    server, _, name = address.rpartition("/")
    aliases = request_json(f"{server}/{name}*/_alias")
    assert {index_name: set(body["aliases"]) for index_name, body in aliases.items()} == {
        f"{name}{part}-v{SCHEMA}": {f"{name}{part}", f"{name}{part}-write"} for part in SECTIONS.values()
    }


def test_an_index_with_another_schema_is_rejected_and_left_unchanged(new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    ElasticIndex(new_address).close()
    request_json(f"{server}/{name}-v{SCHEMA}/_mapping", "PUT", {"_meta": {"schema": 99}})
    with pytest.raises(IndexVersionError, match=f"has schema 99, this program writes {SCHEMA}"):
        ElasticIndex(new_address)
    assert request_json(f"{server}/{name}-v{SCHEMA}/_mapping")[f"{name}-v{SCHEMA}"]["mappings"]["_meta"] == {
        "schema": 99
    }


@pytest.mark.parametrize("schema", UPGRADABLE_SCHEMAS)
def test_an_upgradable_index_gets_the_missing_fields_and_keeps_its_stories(new_address: str, schema: int) -> None:
    server, _, name = new_address.rpartition("/")
    old_mapping = mapping("stories") | {"_meta": {"schema": schema}}
    missing_fields = ("name", "names", "keys", "profile", "lookup", "told_us", "duplicate_kind", "cluster", "joined",
               "published_offset", "publisher", "is_free", "main_claim", "waits")  # fmt: skip
    old_mapping["properties"] = {
        field: definition for field, definition in old_mapping["properties"].items() if field not in missing_fields
    }
    aliases: dict[str, Any] = {name: {}, f"{name}-write": {"is_write_index": True}}
    request_json(
        f"{server}/{name}-v{schema}", "PUT", {"aliases": aliases, "mappings": old_mapping, "settings": settings(1, 0)}
    )
    document = story_document(make_wire_story("a", "text", title="Kept"), pending=True)
    request_json(
        f"{server}/{name}-write/_doc/a",
        "PUT",
        {field: document[field] for field in document if field not in missing_fields},
    )
    index = ElasticIndex(new_address)
    index.put([make_story("b", "New", names=(UnlinkedName("Ida Umber", "about", 1.0),))])
    # Storing "a" again gives it a profile.
    index.put([make_wire_story("a", "text", title="Kept"), make_wire_story("c", "text", at=1)])
    index.refresh()
    assert [story and (story.duplicate_of, story.cluster) for story in index.get(["a", "c"])] == [
        (None, "a"),
        ("a", "a"),
    ]
    assert [story and story.title for story in index.get(["a", "b"])] == ["Kept", "New"]
    assert [hit.story.id for hit in index.search(Search(Exact("name", "ida umber"))).hits] == ["b"]
    index.close()
    ElasticIndex(new_address).close()
    assert request_json(f"{server}/{name}/_mapping")[f"{name}-v{schema}"]["mappings"]["_meta"] == {"schema": SCHEMA}
    request_json(f"{server}/{name}-v{schema}", "DELETE")


def test_a_foreign_index_with_the_same_name_is_rejected(new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    request_json(f"{server}/{name}", "PUT")
    with pytest.raises(IndexVersionError, match="its names are already in use"):
        ElasticIndex(new_address)
    request_json(f"{server}/{name}", "DELETE")


def test_a_write_to_a_deleted_index_does_not_create_it_again(new_index: ElasticIndex, new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    request_json(f"{server}/{name}-v{SCHEMA}", "DELETE")
    with pytest.raises(IndexUnavailable):
        new_index.put([make_story("a")])
    with pytest.raises(IndexUnavailable):
        new_index.search(Search())
    assert f"{name}-v{SCHEMA}" not in request_json(f"{server}/{name}*")


def test_the_error_for_a_rejected_story_includes_its_id(index: ElasticIndex) -> None:
    with pytest.raises(BadInput, match="'kkkk"):
        index.put([make_story("k" * 600)])


def test_rejected_documents_are_reported_and_the_rest_of_the_batch_is_written(
    index: ElasticIndex, address: str
) -> None:
    alias = f"{address.rpartition('/')[2]}-write"
    fields = story_document(make_story("a"), pending=False)
    writes = [BulkAction(alias, f"{n}", fields | {"unknown": n} if n % 3 == 1 else fields) for n in range(30)]
    with pytest.raises(
        DocumentsRejected,
        match=r"permanently rejects 10 of 30 documents: '1' .*strict.*'13'.* and 5 more; leave them out",
    ):
        bulk_write(index._server, writes)
    assert [story is not None for story in index.get([f"{n}" for n in range(30)])] == [n % 3 != 1 for n in range(30)]


def test_shard_and_replica_settings_are_applied(new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    ElasticIndex(new_address, shards=2, replicas=0).close()
    settings = request_json(f"{server}/{name}-v{SCHEMA}/_settings")[f"{name}-v{SCHEMA}"]["settings"]["index"]
    assert settings["number_of_shards"] == "2"
    assert settings["number_of_replicas"] == "0"


def test_the_error_for_an_unreachable_server_hides_the_credentials() -> None:
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))  # without listening, so connections are refused
        port = reserved.getsockname()[1]
        with pytest.raises(IndexUnavailable, match=rf"127\.0\.0\.1:{port}") as error:
            ElasticIndex(f"http://ann:s3cret@127.0.0.1:{port}/stories", timeout_s=1)
    assert "s3cret" not in str(error.value)
    assert "ann" not in str(error.value)


@pytest.mark.parametrize("operator", [And, Or])
def test_a_query_that_is_nested_too_deeply_is_rejected(
    index: ElasticIndex, operator: Callable[[tuple[Node, ...]], Node]
) -> None:
    node: Node = Words("zora")
    for _ in range(40):
        node = operator((Not(node),))
    with pytest.raises(BadInput, match="nested more than"):
        index.search(Search(node))
    assert index.search(Search(Or((Words("zora"),) * 1000))).total == 0


def test_the_server_accepts_the_deepest_allowed_query(index: ElasticIndex) -> None:
    node: Node = Words("zora quill")
    for _ in range(11):
        node = Or((And((node, Words("divorce"))), Not(Words("wedding"))))
    assert index.search(Search(node)).total == 0


@pytest.mark.parametrize("values", [(float("nan"), 1, "a", ""), (1e400, 1, "a", ""), (1.0, 1, "a", "zzzz")])
def test_a_forged_cursor_is_rejected(index: ElasticIndex, values: tuple[Any, ...]) -> None:
    with pytest.raises(BadInput):
        index.search(Search(after=encode_cursor(Search(), values)))


def test_paging_continues_after_the_point_in_time_has_expired(index: ElasticIndex, address: str) -> None:
    index.put([make_story(f"s{n}", "Zora", at=n) for n in range(5)])
    index.refresh()
    search = Search(Words("zora"), limit=2)
    first = index.search(search)
    *_, point_in_time = cursor_place(replace(search, after=first.next)) or ()
    request_json(f"{address.rpartition('/')[0]}/_pit", "DELETE", {"id": point_in_time})
    second = index.search(replace(search, after=first.next))
    assert [hit.story.id for hit in (*first.hits, *second.hits)] == ["s4", "s3", "s2", "s1"]


def test_the_point_in_time_is_closed_after_the_last_page_or_the_end_of_a_scan(
    new_index: ElasticIndex, new_address: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.index.elastic.scans.PAGE_SIZE", 2)
    new_index.put([make_story(f"s{n}", "Zora", at=n) for n in range(3)])
    new_index.refresh()
    stats = f"{new_address}/_stats/search"
    search = Search(Words("zora"), limit=2)
    new_index.search(replace(search, after=new_index.search(search).next))
    new_index.search(Search(Words("zora")))
    assert len(list(new_index.scan(Everything()))) == 3
    unread, short = new_index.scan(Everything()), new_index.scan(Exact("id", "s1"))
    assert [story.id for story in short] == ["s1"]
    assert request_json(stats)["_all"]["total"]["search"]["open_contexts"] == 1
    del unread
    assert request_json(stats)["_all"]["total"]["search"]["open_contexts"] == 0


def test_a_write_between_another_writers_read_and_write_is_not_lost(index: ElasticIndex, address: str) -> None:
    other_index = ElasticIndex(address)
    with FaultProxy(address) as proxy:
        slow_index = ElasticIndex(proxy.address)
        proxy.before_bulk = [
            lambda: other_index.put([make_story("a", "Second", at=2)]),
            lambda: other_index.put_pages([make_page_record("https://news.example/1", checked=2)]),
        ]
        slow_index.put([make_story("a", "First", at=1)])
        slow_index.put_pages([make_page_record("https://news.example/1", checked=1)])
        slow_index.close()
    (stored,) = index.get(["a"])
    (record,) = index.get_pages(["https://news.example/1"])
    assert stored
    assert record
    assert stored.title == "Second"
    assert [text.title for text in stored.revisions] == ["First"]
    assert record.checked == day(2)
    other_index.close()


@pytest.mark.parametrize("fault", ["busy", "overloaded", "reset"])
def test_a_transient_failure_is_retried(address: str, fault: str) -> None:
    with FaultProxy(address) as proxy:
        index = ElasticIndex(proxy.address, timeout_s=5)
        proxy.faults = [fault] * 2
        stories = [make_story(f"s{n}") for n in range(20)]
        assert len(index.put(stories)) == 20
        assert proxy.faults == []
        assert all(index.get([story.id for story in stories]))
        index.close()


@pytest.mark.parametrize("fault", ["busy", "overloaded", "forbidden"])
def test_a_persistent_failure_raises_index_unavailable(
    address: str, fault: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.index.elastic.writes.FIRST_RETRY_DELAY_S", 0.001)
    monkeypatch.setattr("aggregator.index.elastic.server.FIRST_RETRY_DELAY_S", 0.001)
    with FaultProxy(address) as proxy:
        index = ElasticIndex(proxy.address, timeout_s=5)
        proxy.faults = [fault] * 200
        with pytest.raises(IndexUnavailable, match=r"127\.0\.0\.1"):
            index.put([make_story("a")])
        proxy.faults = []
        assert index.put([make_story("a")])
        index.close()


def test_a_missing_key_value_store_is_created(new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    first = ElasticIndex(new_address)
    first.put([make_story("a", "Kept")])
    first.close()
    request_json(f"{server}/{name}-register-v{SCHEMA}", "DELETE")
    index = ElasticIndex(new_address)
    assert index.put_entry("watch", "a", {}, None) == index.get_entry("watch", "a")
    assert [story and story.title for story in index.get(["a"])] == ["Kept"]
    index.close()


def test_put_entry_succeeds_if_the_first_response_is_lost(index: ElasticIndex, address: str) -> None:
    with FaultProxy(address) as proxy:
        slow_index = ElasticIndex(proxy.address)
        proxy.faults = ["unanswered"]
        created = slow_index.put_entry("lease", "site", {"by": "ann"}, None)
        assert proxy.faults == []
        assert created
        assert created == index.get_entry("lease", "site")
        slow_index.close()


def test_put_entry_returns_none_if_another_writer_was_faster(index: ElasticIndex, address: str) -> None:
    with FaultProxy(address) as proxy:
        slow_index = ElasticIndex(proxy.address)
        proxy.before_bulk = [lambda: index.put_entry("lease", "site", {"by": "bo"}, None)]
        assert slow_index.put_entry("lease", "site", {"by": "ann"}, None) is None
        slow_index.close()
    entry = index.get_entry("lease", "site")
    assert entry
    assert entry.value == {"by": "bo"}


def test_searches_are_sent_with_a_timeout(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    index = ElasticIndex(address, timeout_s=5)
    requests: list[tuple[str, list[Any]]] = []
    perform = Urllib3HttpNode.perform_request

    def record_request(
        node: Urllib3HttpNode, method: str, path: str, body: bytes | None = None, *args: Any, **kwargs: Any
    ) -> Any:
        requests.append((path, [json.loads(line) for line in (body or b"").splitlines()]))
        return perform(node, method, path, body, *args, **kwargs)

    monkeypatch.setattr(Urllib3HttpNode, "perform_request", record_request)
    index.search(Search(Words("zora")))
    index.put([make_wire_story("a", "text")])  # searches for duplicates
    limits = [lines[0]["timeout"] for path, lines in requests if "/_search" in path]
    assert limits
    limits += [body["timeout"] for path, lines in requests if "_msearch" in path for body in lines[1::2]]
    assert set(limits) == {"4000ms"}
    index.close()


def test_the_server_caches_a_search_until_the_index_changes(new_index: ElasticIndex, new_address: str) -> None:
    new_index.put([make_story("a", "Zora")])
    new_index.refresh()
    stats = f"{new_address}/_stats/request_cache"
    before = request_json(stats)["_all"]["total"]["request_cache"]["hit_count"]
    for _ in range(3):
        assert [hit.story.id for hit in new_index.search(Search(Words("zora"))).hits] == ["a"]
    assert request_json(stats)["_all"]["total"]["request_cache"]["hit_count"] == before + 2
    new_index.put([make_story("b", "Zora", at=1)])
    new_index.refresh()
    assert [hit.story.id for hit in new_index.search(Search(Words("zora"))).hits] == ["b", "a"]


def test_a_partial_response_is_an_error(address: str) -> None:
    with FaultProxy(address) as proxy:
        index = ElasticIndex(proxy.address, timeout_s=5)
        proxy.faults = ["partial"]
        with pytest.raises(IndexUnavailable, match="returned partial results"):
            index.search(Search(sort="newest"))
        index.close()


def test_a_disk_watermark_block_is_reported_as_a_full_disk(new_index: ElasticIndex, new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    block = {"index.blocks.read_only_allow_delete": True}
    request_json(f"{server}/{name}-v{SCHEMA}/_settings", "PUT", block)
    with pytest.raises(IndexUnavailable, match="its disk is nearly full"):
        new_index.put([make_story("a")])
    request_json(f"{server}/{name}-v{SCHEMA}/_settings", "PUT", dict.fromkeys(block))
    assert new_index.put([make_story("a")])


def test_an_index_without_indexed_addresses_says_that_it_needs_a_migration(new_address: str) -> None:
    server, _, name = new_address.rpartition("/")
    old_mapping = mapping("stories") | {"_meta": {"schema": 12}}
    old_mapping["properties"] = old_mapping["properties"] | {
        "url": {"type": "keyword", "index": False, "doc_values": False}
    }
    aliases = {name: {}, f"{name}-write": {"is_write_index": True}}
    request_json(
        f"{server}/{name}-v12", "PUT", {"aliases": aliases, "mappings": old_mapping, "settings": settings(1, 0)}
    )
    index = ElasticIndex(new_address)
    index.put([make_story()])
    index.refresh()
    with pytest.raises(BadInput, match="aggregator index migrate"):
        index.search(Search(Exact("url", "/partners/*")))
    with pytest.raises(BadInput, match="aggregator index migrate"):
        list(index.scan(Exact("url", "/partners/*")))
