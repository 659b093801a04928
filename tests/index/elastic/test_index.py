"""What only Elasticsearch can do, or do wrong."""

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
from aggregator.model import UnlinkedName
from aggregator.query.nodes import And, Everything, Exact, Node, Not, Or, Words
from tests.index.elastic_place import index, place
from tests.support.backends import request_json
from tests.support.fault_proxy import FaultProxy
from tests.support.stories import day, make_page_record, make_story, make_wire_story

__all__ = ["index", "place"]

pytestmark = pytest.mark.elasticsearch


def test_setting_up_twice_keeps_what_is_there(place: str) -> None:
    first = ElasticIndex(place)
    first.put([make_story("a", "Kept")])
    second = ElasticIndex(place)
    assert [one and one.title for one in second.get(["a"])] == ["Kept"]
    first.close()
    second.close()


def test_many_that_set_up_at_once_make_one_index(place: str) -> None:
    made: list[ElasticIndex] = []
    threads = [threading.Thread(target=lambda: made.append(ElasticIndex(place))) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert len(made) == 4
    made[0].put([make_story("a")])
    assert all(one.get(["a"]) for one in made)
    for one in made:
        one.close()


def test_names_stand_for_versioned_indices(index: ElasticIndex, place: str) -> None:
    server, _, name = place.rpartition("/")
    aliases = request_json(f"{server}/{name}*/_alias")
    assert {one: set(body["aliases"]) for one, body in aliases.items()} == {
        f"{name}{part}-v{SCHEMA}": {f"{name}{part}", f"{name}{part}-write"} for part in SECTIONS.values()
    }


def test_an_index_of_another_schema_is_refused_and_left_alone(place: str) -> None:
    server, _, name = place.rpartition("/")
    ElasticIndex(place).close()
    request_json(f"{server}/{name}-v{SCHEMA}/_mapping", "PUT", {"_meta": {"schema": 99}})
    with pytest.raises(IndexVersionError, match=f"has schema 99, this program writes {SCHEMA}"):
        ElasticIndex(place)
    assert request_json(f"{server}/{name}-v{SCHEMA}/_mapping")[f"{name}-v{SCHEMA}"]["mappings"]["_meta"] == {
        "schema": 99
    }


@pytest.mark.parametrize("schema", UPGRADABLE_SCHEMAS)
def test_an_index_that_only_lacks_fields_gets_them_and_keeps_its_stories(place: str, schema: int) -> None:
    server, _, name = place.rpartition("/")
    older = mapping("stories") | {"_meta": {"schema": schema}}
    lacking = ("name", "names", "keys", "profile", "lookup", "told_us", "duplicate_kind", "cluster", "joined",
               "published_offset", "publisher", "is_free", "main_claim", "waits")  # fmt: skip
    older["properties"] = {field: told for field, told in older["properties"].items() if field not in lacking}
    aliases: dict[str, Any] = {name: {}, f"{name}-write": {"is_write_index": True}}
    request_json(
        f"{server}/{name}-v{schema}", "PUT", {"aliases": aliases, "mappings": older, "settings": settings(1, 0)}
    )
    kept = story_document(make_wire_story("a", "told", title="Kept"), pending=True)
    request_json(f"{server}/{name}-write/_doc/a", "PUT", {field: kept[field] for field in kept if field not in lacking})
    index = ElasticIndex(place)
    index.put([make_story("b", "New", names=(UnlinkedName("Ida Umber", "about", 1.0),))])
    index.put(
        [make_wire_story("a", "told", title="Kept"), make_wire_story("c", "told", at=1)]
    )  # the first has a profile now
    index.refresh()
    assert [one and (one.duplicate_of, one.cluster) for one in index.get(["a", "c"])] == [(None, "a"), ("a", "a")]
    assert [one and one.title for one in index.get(["a", "b"])] == ["Kept", "New"]
    assert [hit.story.id for hit in index.search(Search(Exact("name", "ida umber"))).hits] == ["b"]
    index.close()
    ElasticIndex(place).close()
    assert request_json(f"{server}/{name}/_mapping")[f"{name}-v{schema}"]["mappings"]["_meta"] == {"schema": SCHEMA}
    request_json(f"{server}/{name}-v{schema}", "DELETE")


def test_a_foreign_index_of_that_name_is_refused(place: str) -> None:
    server, _, name = place.rpartition("/")
    request_json(f"{server}/{name}", "PUT")
    with pytest.raises(IndexVersionError, match="its names are already in use"):
        ElasticIndex(place)
    request_json(f"{server}/{name}", "DELETE")


def test_a_write_to_an_index_that_is_gone_makes_no_other(index: ElasticIndex, place: str) -> None:
    server, _, name = place.rpartition("/")
    request_json(f"{server}/{name}-v{SCHEMA}", "DELETE")
    with pytest.raises(IndexUnavailable):
        index.put([make_story("a")])
    with pytest.raises(IndexUnavailable):
        index.search(Search())
    assert f"{name}-v{SCHEMA}" not in request_json(f"{server}/{name}*")


def test_a_story_that_the_server_refuses_is_named(index: ElasticIndex) -> None:
    with pytest.raises(BadInput, match="'kkkk"):
        index.put([make_story("k" * 600)])


def test_documents_that_are_refused_are_all_named_and_the_others_of_their_batch_written(
    index: ElasticIndex, place: str
) -> None:
    alias = f"{place.rpartition('/')[2]}-write"
    fields = story_document(make_story("a"), pending=False)
    writes = [BulkAction(alias, f"{n}", fields | {"unknown": n} if n % 3 == 1 else fields) for n in range(30)]
    with pytest.raises(
        DocumentsRejected,
        match=r"permanently rejects 10 of 30 documents: '1' .*strict.*'13'.* and 5 more; leave them out",
    ):
        bulk_write(index._server, writes)
    assert [one is not None for one in index.get([f"{n}" for n in range(30)])] == [n % 3 != 1 for n in range(30)]


def test_shards_and_replicas_are_as_asked(place: str) -> None:
    server, _, name = place.rpartition("/")
    ElasticIndex(place, shards=2, replicas=0).close()
    settings = request_json(f"{server}/{name}-v{SCHEMA}/_settings")[f"{name}-v{SCHEMA}"]["settings"]["index"]
    assert settings["number_of_shards"] == "2"
    assert settings["number_of_replicas"] == "0"


def test_an_unreachable_server_is_named_without_its_password() -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))  # and does not listen
        port = taken.getsockname()[1]
        with pytest.raises(IndexUnavailable, match=rf"127\.0\.0\.1:{port}") as caught:
            ElasticIndex(f"http://ann:s3cret@127.0.0.1:{port}/stories", timeout_s=1)
    assert "s3cret" not in str(caught.value)
    assert "ann" not in str(caught.value)


@pytest.mark.parametrize("deep", [And, Or])
def test_a_query_nested_too_deep_is_refused_in_a_sentence(
    index: ElasticIndex, deep: Callable[[tuple[Node, ...]], Node]
) -> None:
    node: Node = Words("zora")
    for _ in range(40):
        node = deep((Not(node),))
    with pytest.raises(BadInput, match="nested more than"):
        index.search(Search(node))
    assert index.search(Search(Or((Words("zora"),) * 1000))).total == 0


def test_the_deepest_query_that_is_taken_is_answered(index: ElasticIndex) -> None:
    node: Node = Words("zora quill")
    for _ in range(11):
        node = Or((And((node, Words("divorce"))), Not(Words("wedding"))))
    assert index.search(Search(node)).total == 0


@pytest.mark.parametrize("values", [(float("nan"), 1, "a", ""), (1e400, 1, "a", ""), (1.0, 1, "a", "zzzz")])
def test_a_forged_cursor_is_refused_in_a_sentence(index: ElasticIndex, values: tuple[Any, ...]) -> None:
    with pytest.raises(BadInput):
        index.search(Search(after=encode_cursor(Search(), values)))


def test_pages_go_on_when_the_point_in_time_is_gone(index: ElasticIndex, place: str) -> None:
    index.put([make_story(f"s{n}", "Zora", at=n) for n in range(5)])
    index.refresh()
    search = Search(Words("zora"), limit=2)
    first = index.search(search)
    *_, state = cursor_place(replace(search, after=first.next)) or ()
    request_json(f"{place.rpartition('/')[0]}/_pit", "DELETE", {"id": state})
    second = index.search(replace(search, after=first.next))
    assert [hit.story.id for hit in (*first.hits, *second.hits)] == ["s4", "s3", "s2", "s1"]


def test_no_state_is_kept_after_the_last_page_or_an_ended_scan(
    index: ElasticIndex, place: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.index.elastic.search.PAGE_SIZE", 2)
    index.put([make_story(f"s{n}", "Zora", at=n) for n in range(3)])
    index.refresh()
    stats = f"{place.rpartition('/')[0]}/{place.rpartition('/')[2]}/_stats/search"
    search = Search(Words("zora"), limit=2)
    index.search(replace(search, after=index.search(search).next))
    index.search(Search(Words("zora")))
    assert len(list(index.scan(Everything()))) == 3
    unread, short = index.scan(Everything()), index.scan(Exact("id", "s1"))
    assert [found.id for found in short] == ["s1"]
    assert request_json(stats)["_all"]["total"]["search"]["open_contexts"] == 1
    del unread
    assert request_json(stats)["_all"]["total"]["search"]["open_contexts"] == 0


def test_what_one_writer_does_between_read_and_write_of_another_is_not_lost(index: ElasticIndex, place: str) -> None:
    other = ElasticIndex(place)
    with FaultProxy(place) as between:
        late = ElasticIndex(between.address)
        between.before_bulk = [
            lambda: other.put([make_story("a", "Second", at=2)]),
            lambda: other.put_pages([make_page_record("https://news.example/1", checked=2)]),
        ]
        late.put([make_story("a", "First", at=1)])
        late.put_pages([make_page_record("https://news.example/1", checked=1)])
        late.close()
    (stored,), (note,) = index.get(["a"]), index.get_pages(["https://news.example/1"])
    assert stored
    assert note
    assert stored.title == "Second"
    assert [text.title for text in stored.revisions] == ["First"]
    assert note.checked == day(2)
    other.close()


@pytest.mark.parametrize("spoilt", ["busy", "overloaded", "reset"])
def test_what_fails_once_is_done_in_the_end(place: str, spoilt: str) -> None:
    with FaultProxy(place) as between:
        index = ElasticIndex(between.address, timeout_s=5)
        between.faults = [spoilt] * 2
        stories = [make_story(f"s{n}") for n in range(20)]
        assert len(index.put(stories)) == 20
        assert between.faults == []
        assert all(index.get([one.id for one in stories]))
        index.close()


@pytest.mark.parametrize("spoilt", ["busy", "overloaded", "forbidden"])
def test_what_fails_for_good_is_index_unavailable(place: str, spoilt: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.index.elastic.writes.FIRST_RETRY_DELAY_S", 0.001)
    monkeypatch.setattr("aggregator.index.elastic.server.FIRST_RETRY_DELAY_S", 0.001)
    with FaultProxy(place) as between:
        index = ElasticIndex(between.address, timeout_s=5)
        between.faults = [spoilt] * 200
        with pytest.raises(IndexUnavailable, match=r"127\.0\.0\.1"):
            index.put([make_story("a")])
        between.faults = []
        assert index.put([make_story("a")])
        index.close()


def test_an_index_from_before_there_was_a_key_value_store_gets_one(place: str) -> None:
    server, _, name = place.rpartition("/")
    first = ElasticIndex(place)
    first.put([make_story("a", "Kept")])
    first.close()
    request_json(f"{server}/{name}-register-v{SCHEMA}", "DELETE")
    index = ElasticIndex(place)
    assert index.put_entry("watch", "a", {}, None) == index.get_entry("watch", "a")
    assert [one and one.title for one in index.get(["a"])] == ["Kept"]
    index.close()


def test_an_entry_whose_first_answer_was_lost_is_still_won(index: ElasticIndex, place: str) -> None:
    with FaultProxy(place) as between:
        late = ElasticIndex(between.address)
        between.faults = ["unanswered"]
        made = late.put_entry("lease", "site", {"by": "ann"}, None)
        assert between.faults == []
        assert made
        assert made == index.get_entry("lease", "site")
        late.close()


def test_who_is_overtaken_between_read_and_write_has_not_won(index: ElasticIndex, place: str) -> None:
    with FaultProxy(place) as between:
        late = ElasticIndex(between.address)
        between.before_bulk = [lambda: index.put_entry("lease", "site", {"by": "bo"}, None)]
        assert late.put_entry("lease", "site", {"by": "ann"}, None) is None
        late.close()
    entry = index.get_entry("lease", "site")
    assert entry
    assert entry.value == {"by": "bo"}


def test_the_server_is_told_how_long_a_search_may_take(place: str, monkeypatch: pytest.MonkeyPatch) -> None:
    index = ElasticIndex(place, timeout_s=5)
    asked: list[tuple[str, list[Any]]] = []
    perform = Urllib3HttpNode.perform_request

    def seen(node: Urllib3HttpNode, method: str, path: str, body: bytes | None = None, *given: Any, **more: Any) -> Any:
        asked.append((path, [json.loads(line) for line in (body or b"").splitlines()]))
        return perform(node, method, path, body, *given, **more)

    monkeypatch.setattr(Urllib3HttpNode, "perform_request", seen)
    index.search(Search(Words("zora")))
    index.put([make_wire_story("a", "told")])  # looks for copies
    limits = [lines[0]["timeout"] for path, lines in asked if "/_search" in path]
    assert limits
    limits += [body["timeout"] for path, lines in asked if "_msearch" in path for body in lines[1::2]]
    assert set(limits) == {"4000ms"}
    index.close()


def test_the_server_remembers_a_search_until_the_index_changes(index: ElasticIndex, place: str) -> None:
    index.put([make_story("a", "Zora")])
    index.refresh()
    stats = f"{place.rpartition('/')[0]}/{place.rpartition('/')[2]}/_stats/request_cache"
    before = request_json(stats)["_all"]["total"]["request_cache"]["hit_count"]
    for _ in range(3):
        assert [hit.story.id for hit in index.search(Search(Words("zora"))).hits] == ["a"]
    assert request_json(stats)["_all"]["total"]["request_cache"]["hit_count"] == before + 2
    index.put([make_story("b", "Zora", at=1)])
    index.refresh()
    assert [hit.story.id for hit in index.search(Search(Words("zora"))).hits] == ["b", "a"]


def test_an_answer_in_part_is_no_answer(place: str) -> None:
    with FaultProxy(place) as between:
        index = ElasticIndex(between.address, timeout_s=5)
        between.faults = ["partial"]
        with pytest.raises(IndexUnavailable, match="returned partial results"):
            index.search(Search(sort="newest"))
        index.close()


def test_a_server_whose_disk_is_nearly_full_is_no_migration(index: ElasticIndex, place: str) -> None:
    server, _, name = place.rpartition("/")
    block = {"index.blocks.read_only_allow_delete": True}
    request_json(f"{server}/{name}-v{SCHEMA}/_settings", "PUT", block)
    with pytest.raises(IndexUnavailable, match="its disk is nearly full"):
        index.put([make_story("a")])
    request_json(f"{server}/{name}-v{SCHEMA}/_settings", "PUT", dict.fromkeys(block))
    assert index.put([make_story("a")])
