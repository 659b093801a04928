"""`aggregator index check` on Elasticsearch."""

from collections.abc import Iterator
from contextlib import closing
from uuid import uuid4

import pytest

from aggregator.index.elastic import ElasticIndex
from aggregator.index.elastic.check import ElasticChecker
from aggregator.index.elastic.mapping import SCHEMA
from aggregator.index.elastic.server import ElasticAddress, ElasticServer
from tests.support.backends import request_json, temporary_server_index
from tests.support.stories import make_story, make_wire_story

pytestmark = pytest.mark.elasticsearch


@pytest.fixture
def place(elasticsearch: str) -> Iterator[str]:
    """Of an index with a story and its copy."""
    with temporary_server_index(elasticsearch, f"test-{uuid4().hex[:12]}") as address:
        with closing(ElasticIndex(address)) as index:
            index.put(
                [make_wire_story("first", "told", at=0), make_wire_story("copy", "told", at=1), make_story("else")]
            )
            index.refresh()  # a clusterer finds the copy
        yield address


def told(place: str) -> list[str]:
    where = ElasticAddress.parse(place)
    with closing(ElasticServer(where, timeout_s=30)) as server:
        return [fault.description.replace(where.name, "NAME") for fault in ElasticChecker(server, where.name).run()]


def test_all_is_well_in_an_index_that_was_only_used(place: str) -> None:
    assert told(place) == []


def test_names_that_stand_for_nothing_or_for_two_are_reported(place: str) -> None:
    server, _, name = place.rpartition("/")
    request_json(f"{server}/{name}-v{SCHEMA}/_alias/{name}", "DELETE")
    request_json(f"{server}/{name}-register-v{SCHEMA}/_alias/{name}-pages", "PUT")
    assert told(place) == [
        f"'NAME' and 'NAME-write' point to nothing and NAME-v{SCHEMA}, not to one index",
        f"'NAME-pages' and 'NAME-pages-write' point to NAME-pages-v{SCHEMA}, NAME-register-v{SCHEMA} and "
        f"NAME-pages-v{SCHEMA}, not to one index",
    ]


def test_a_block_another_schema_and_lacking_fields_are_reported(place: str) -> None:
    server, _, name = place.rpartition("/")
    request_json(f"{server}/{name}-v{SCHEMA}/_block/write", "PUT")
    request_json(f"{server}/{name}-pages-v{SCHEMA}/_mapping", "PUT", {"_meta": {"schema": 2}, "dynamic": "true"})
    assert told(place) == [
        f"'NAME-v{SCHEMA}' is blocked for writing",
        f"'NAME-pages-v{SCHEMA}' has schema 2, this program writes {SCHEMA}",
        f"'NAME-pages-v{SCHEMA}' accepts unknown fields (dynamic is not strict)",
    ]


def test_duplicates_that_point_nowhere_or_are_apart_are_reported(place: str) -> None:
    request_json(f"{place}/_update/copy", "POST", {"doc": {"cluster": "else"}})
    assert told(place) == ["1 duplicates in another cluster than their original: copy"]
    request_json(f"{place}/_doc/first", "DELETE")
    assert told(place) == ["1 duplicates whose original is missing: copy"]
