"""Aggregations on every backend: top values, timelines and top clusters."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.base import ClusterBucket, ValueBucket
from aggregator.model import Story, UnlinkedName
from aggregator.query.nodes import And, Between, Everything, Exact, Node, Not
from tests.support.backends import BACKENDS, open_filled_index, temporary_server_index
from tests.support.stories import day, make_person, make_story, make_wire_story

IDA, OLE = UnlinkedName("Ida Umber-Ódé", "about", 0.8), UnlinkedName("Ole Fenn", "mention", 0.2)
ZORA, MILO = make_person("zora-quill"), make_person("milo-vance", "mention")
STORIES = (
    make_wire_story("first", "copied", at=1.5, people=(ZORA, MILO), names=(IDA,)),
    make_story("second", at=3, people=(ZORA,), names=(replace(IDA, name="IDA UMBER-ÓDÉ"), OLE)),
    make_story("third", at=8, people=(MILO, ZORA)),
    make_story("undated", at=None, people=(MILO,), names=(OLE,)),
    make_wire_story("copy", "copied", at=5, people=(ZORA, MILO), names=(IDA, OLE)),
)


@pytest.fixture(scope="module", params=BACKENDS)
def filled(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """With the stories above, of which "copy" is a duplicate; only read, so that one serves all."""
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        (Exact("name", "Ida Umber-Ódé"), "first second"),
        (Exact("name", "ida  umber-ode"), "first second"),
        (Exact("name", "ida"), ""),
        (And((Exact("name", "Ole Fenn"), Not(Exact("celebrity", "zora-quill")))), "undated"),
    ],
)
def test_a_story_is_found_by_an_unlinked_name(filled: Index, query: Node, ids: str) -> None:
    assert {hit.story.id for hit in filled.search(Search(query)).hits} == set(ids.split())


def test_names_come_back_as_they_were_put(filled: Index) -> None:
    (second,) = filled.get(["second"])
    assert second
    assert second.names == (replace(IDA, name="IDA UMBER-ÓDÉ"), OLE)


def test_an_aggregation_counts_stories_without_their_copies_and_by_period(filled: Index) -> None:
    periods = (day(0), day(3), day(8), day(9))
    assert filled.top_values(Everything(), "celebrity", 10, periods) == (
        ValueBucket("milo-vance", 3, day(1.5), day(8), (1, 0, 1)),
        ValueBucket("zora-quill", 3, day(1.5), day(8), (1, 1, 1)),
    )
    assert filled.top_values(Everything(), "name", 10) == (
        ValueBucket("ida umber-ode", 2, day(1.5), day(3)),
        ValueBucket("ole fenn", 2, day(3), day(3)),
    )


@pytest.mark.parametrize(
    ("query", "values"),
    [
        (Exact("celebrity", "zora-quill"), [("zora-quill", 3), ("milo-vance", 2)]),
        (And((Exact("celebrity", "zora-quill"), Between(day(2), None))), [("zora-quill", 2), ("milo-vance", 1)]),
        (Exact("celebrity", "nobody"), []),
    ],
)
def test_an_aggregation_is_of_the_stories_that_match(filled: Index, query: Node, values: list[tuple[str, int]]) -> None:
    assert [(tally.value, tally.stories) for tally in filled.top_values(query, "celebrity", 10)] == values


def test_an_aggregation_has_as_many_values_as_asked_for(filled: Index) -> None:
    assert [tally.value for tally in filled.top_values(Everything(), "celebrity", 1)] == ["milo-vance"]
    assert filled.top_values(Everything(), "celebrity", 0) == ()


def test_an_aggregation_can_be_limited_to_some_values(filled: Index) -> None:
    buckets = filled.top_values(Everything(), "celebrity", 1, among={"zora-quill", "nobody"})
    assert buckets == (ValueBucket("zora-quill", 3, day(1.5), day(8)),)


def test_sites_are_listed_once_each_while_they_have_stories(index: Index) -> None:
    assert index.sites() == ()
    index.put(
        [
            make_story("a", site="whisper"),
            make_story("b", site="quay"),
            make_story("c", site="whisper"),
            make_story("d", site="zed"),
        ]
    )
    index.delete(["d"])
    index.refresh()
    assert index.sites() == ("quay", "whisper")


def test_sites_are_tallied_too(filled: Index) -> None:
    (tattle,) = filled.top_values(Everything(), "site", 10, (day(0), day(2), day(4)))
    assert tattle == ValueBucket("tattle", 4, day(1.5), day(8), (1, 1))


def test_a_timeline_counts_what_matches_without_copies_and_without_what_has_no_date(filled: Index) -> None:
    periods = (day(0), day(3), day(8), day(9))
    assert filled.timeline(Everything(), periods) == (1, 1, 1)
    assert filled.timeline(And((Exact("celebrity", "milo-vance"), Between(day(2), None))), periods) == (0, 0, 1)
    assert filled.timeline(Exact("celebrity", "nobody"), periods) == (0, 0, 0)
    assert filled.timeline(Everything(), periods[:1]) == filled.timeline(Everything(), ()) == ()


def test_who_has_no_dated_story_has_no_first_and_no_last(index: Index) -> None:
    index.put([make_story("a", at=None, people=(ZORA,))])
    index.refresh()
    assert index.top_values(Everything(), "celebrity", 5, (day(0), day(1))) == (
        ValueBucket("zora-quill", 1, None, None, (0,)),
    )


def _corpus() -> list[Story]:
    """Stories of many people at many times, the same ones every time."""
    return [
        make_story(
            f"{n:03}",
            at=None if n % 17 == 0 else n * 7 % 40 + n / 1000,
            first_seen=day(40),  # a clusterer reads all stories again for each week in which some were first seen
            people=tuple(make_person(f"p{k}") for k in sorted({n % 7, n % 11, n % 13})),
            names=tuple(UnlinkedName(f"Una Ämber{k}", "mention", 0.1) for k in {n % 5, n % 9}),
        )
        for n in range(200)
    ]


@pytest.mark.elasticsearch
def test_both_backends_give_the_same_tallies(tmp_path: Path, elasticsearch: str) -> None:
    with temporary_server_index(elasticsearch, f"parity-{uuid4().hex[:8]}") as address:
        indexes = [open_index(f"embedded:{tmp_path}"), open_index(address)]
        for index in indexes:
            index.put(_corpus())
            index.refresh()
        for query in (Everything(), Exact("celebrity", "p3"), Exact("name", "una amber4"), Between(day(5), day(20))):
            here, there = (
                [
                    index.top_values(query, field, 12, [day(n) for n in range(0, 45, 5)])
                    for field in ("celebrity", "name")
                ]
                for index in indexes
            )
            assert here == there
            assert here[0]
        for index in indexes:
            index.close()


def test_clusters_are_told_by_how_many_sites_and_stories_have_them(index: Index) -> None:
    sites = {"a": "one", "b": "two", "c": "one", "d": "one", "e": "three", "f": "one"}
    index.put([make_story(key, f"Title {key}", at=n, site=site) for n, (key, site) in enumerate(sites.items())])
    index.regroup({"b": "a", "c": "a", "f": "d"})
    index.refresh()
    wide = (ClusterBucket("a", 3, 2), ClusterBucket("d", 2, 1), ClusterBucket("e", 1, 1))
    assert index.top_clusters(Everything(), 10) == wide
    assert index.top_clusters(Everything(), 2) == wide[:2]
    assert index.top_clusters(Exact("site", "two"), 10) == (ClusterBucket("a", 1, 1),)
    assert index.top_clusters(Everything(), 0) == index.top_clusters(Exact("site", "nowhere"), 5) == ()
