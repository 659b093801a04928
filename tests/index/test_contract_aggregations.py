"""Aggregations on every backend: top values, timelines and top clusters."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.base import ClusterBucket, ValueBucket
from aggregator.index.query.nodes import And, Between, Everything, Exact, Node, Not
from aggregator.model import Story, UnlinkedName
from tests.support.backends import BACKENDS, open_filled_index, temporary_server_index
from tests.support.stories import day, make_named_person, make_person, make_story, make_wire_story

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
def sample_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index of STORIES, in which "copy" is a duplicate. Tests must not write to it."""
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
def test_a_story_is_found_by_an_unlinked_name(sample_index: Index, query: Node, ids: str) -> None:
    assert {hit.story.id for hit in sample_index.search(Search(query)).hits} == set(ids.split())


def test_unlinked_names_are_returned_unchanged(sample_index: Index) -> None:
    (second,) = sample_index.get(["second"])
    assert second
    assert second.names == (replace(IDA, name="IDA UMBER-ÓDÉ"), OLE)


def test_top_values_counts_stories_by_period_without_duplicates(sample_index: Index) -> None:
    periods = (day(0), day(3), day(8), day(9))
    assert sample_index.top_values(Everything(), "celebrity", 10, periods) == (
        ValueBucket("milo-vance", 3, day(1.5), day(8), (1, 0, 1)),
        ValueBucket("zora-quill", 3, day(1.5), day(8), (1, 1, 1)),
    )
    assert sample_index.top_values(Everything(), "name", 10) == (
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
def test_top_values_counts_only_matching_stories(
    sample_index: Index, query: Node, values: list[tuple[str, int]]
) -> None:
    assert [(bucket.value, bucket.stories) for bucket in sample_index.top_values(query, "celebrity", 10)] == values


def test_top_values_respects_the_limit(sample_index: Index) -> None:
    assert [bucket.value for bucket in sample_index.top_values(Everything(), "celebrity", 1)] == ["milo-vance"]
    assert sample_index.top_values(Everything(), "celebrity", 0) == ()


def test_top_values_can_be_restricted_to_given_values(sample_index: Index) -> None:
    buckets = sample_index.top_values(Everything(), "celebrity", 1, among={"zora-quill", "nobody"})
    assert buckets == (ValueBucket("zora-quill", 3, day(1.5), day(8)),)


def test_top_values_counts_the_stories_about_given_people_without_mentions(index: Index) -> None:
    mara, ivo = make_named_person("Mara Quill"), make_named_person("Ivo Rell")
    casts = [(mara, replace(ivo, role="mention")), (mara, ivo), (replace(mara, role="mention"),)]
    index.put([make_story(f"s{n}", at=n, people=people) for n, people in enumerate(casts)])
    index.refresh()
    assert index.top_values(Everything(), "about", 5, [day(0), day(1), day(3)], among={ivo.id, mara.id, "nobody"}) == (
        ValueBucket(mara.id, 2, day(0), day(1), (1, 1)),
        ValueBucket(ivo.id, 1, day(1), day(1), (0, 1)),
    )


def test_sites_lists_each_site_that_has_stories_once(index: Index) -> None:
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


def test_top_values_counts_sites(sample_index: Index) -> None:
    (tattle,) = sample_index.top_values(Everything(), "site", 10, (day(0), day(2), day(4)))
    assert tattle == ValueBucket("tattle", 4, day(1.5), day(8), (1, 1))


def test_a_timeline_leaves_out_duplicates_and_undated_stories(sample_index: Index) -> None:
    periods = (day(0), day(3), day(8), day(9))
    assert sample_index.timeline(Everything(), periods) == (1, 1, 1)
    assert sample_index.timeline(And((Exact("celebrity", "milo-vance"), Between(day(2), None))), periods) == (0, 0, 1)
    assert sample_index.timeline(Exact("celebrity", "nobody"), periods) == (0, 0, 0)
    assert sample_index.timeline(Everything(), periods[:1]) == ()
    assert sample_index.timeline(Everything(), ()) == ()


def test_a_value_with_only_undated_stories_has_no_first_or_last_date(index: Index) -> None:
    index.put([make_story("a", at=None, people=(ZORA,))])
    index.refresh()
    assert index.top_values(Everything(), "celebrity", 5, (day(0), day(1))) == (
        ValueBucket("zora-quill", 1, None, None, (0,)),
    )


def make_corpus() -> list[Story]:
    """Return 200 stories with varying people and dates."""
    return [
        make_story(
            f"{n:03}",
            at=None if n % 17 == 0 else n * 7 % 40 + n / 1000,
            first_seen=day(40),  # clustering is faster if all were first seen in the same week
            people=tuple(make_person(f"p{k}") for k in sorted({n % 7, n % 11, n % 13})),
            names=tuple(UnlinkedName(f"Una Ämber{k}", "mention", 0.1) for k in {n % 5, n % 9}),
        )
        for n in range(200)
    ]


@pytest.mark.elasticsearch
def test_both_backends_return_the_same_top_values(tmp_path: Path, elasticsearch: str) -> None:
    with temporary_server_index(elasticsearch) as address:
        indexes = [open_index(f"embedded:{tmp_path}"), open_index(address)]
        for index in indexes:
            index.put(make_corpus())
            index.refresh()
        for query in (Everything(), Exact("celebrity", "p3"), Exact("name", "una amber4"), Between(day(5), day(20))):
            embedded, elastic = (
                [
                    index.top_values(query, field, 12, [day(n) for n in range(0, 45, 5)])
                    for field in ("celebrity", "name")
                ]
                for index in indexes
            )
            assert embedded == elastic
            assert embedded[0]
        for index in indexes:
            index.close()


def test_top_clusters_ranks_by_number_of_sites_and_stories(index: Index) -> None:
    sites = {"a": "one", "b": "two", "c": "one", "d": "one", "e": "three", "f": "one"}
    index.put(
        [make_story(story_id, f"Title {story_id}", at=n, site=site) for n, (story_id, site) in enumerate(sites.items())]
    )
    index.regroup({"b": "a", "c": "a", "f": "d"})
    index.refresh()
    expected = (ClusterBucket("a", 3, 2), ClusterBucket("d", 2, 1), ClusterBucket("e", 1, 1))
    assert index.top_clusters(Everything(), 10) == expected
    assert index.top_clusters(Everything(), 2) == expected[:2]
    assert index.top_clusters(Exact("site", "two"), 10) == (ClusterBucket("a", 1, 1),)
    assert index.top_clusters(Everything(), 0) == ()
    assert index.top_clusters(Exact("site", "nowhere"), 5) == ()
