"""Loading, ranking and rebuilding clusters."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything, Exact
from aggregator.search.analytics.cluster_loading import find_hottest, load_cluster, regroup
from tests.support.event_texts import BAKERY, GUESTS, WEDDING
from tests.support.stories import day, make_clusterable_story, make_person

ZORA = make_person("zora-quill")


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    index = open_index(f"embedded:{tmp_path}")
    index.put(
        [
            make_clusterable_story("a", "Zora Quill marries Milo Vance", WEDDING, at=0, site="tattle", people=(ZORA,)),
            make_clusterable_story("b", "Milo Vance and Zora Quill wed", GUESTS, at=0.1, site="gab", people=(ZORA,)),
            make_clusterable_story("copy", "Wedding in Ober", GUESTS, at=0.2, site="echo", people=(ZORA,)),
            make_clusterable_story("c", "Ida Umber opens a bakery", BAKERY, at=0.3, site="tattle"),
        ]
    )
    index.refresh()
    yield index
    index.close()


def test_a_cluster_lists_its_outlets_people_and_span_with_its_duplicates(index: Index) -> None:
    cluster = load_cluster(index, "a", day(1))
    assert cluster
    assert cluster.size == 3
    assert cluster.outlets == ("tattle", "gab", "echo")
    assert cluster.span_hours == 4.8
    assert [person.name for person in cluster.people] == ["Zora Quill"]
    assert cluster.first_seen == day(0)
    assert cluster.last_seen == day(0.2)
    assert load_cluster(index, "nobody", day(1)) is None


def test_the_hottest_cluster_comes_first(index: Index) -> None:
    assert [cluster.id for cluster in find_hottest(index, Everything(), day(0.3), 5)] == ["a", "c"]
    assert [cluster.id for cluster in find_hottest(index, Everything(), day(0.3), 1)] == ["a"]
    assert [cluster.id for cluster in find_hottest(index, Exact("site", "tattle"), day(0.3), 5)] == ["a", "c"]
    assert [cluster.id for cluster in find_hottest(index, Exact("site", "echo"), day(0.3), 5)] == ["a"]


def test_regrouping_splits_wrongly_merged_clusters(index: Index) -> None:
    assert index.regroup({"a": "c", "b": "c"}) == 3  # the duplicate moves with its original
    index.refresh()
    assert {story.cluster for story in index.get(["a", "b", "copy", "c"]) if story} == {"c"}
    assert regroup(index, Everything()) == (3, 3)
    assert [story and story.cluster for story in index.get(["a", "b", "copy", "c"])] == ["a", "a", "a", "c"]
    assert regroup(index, Everything()) == (3, 0)


def test_a_duplicate_cannot_be_moved_away_from_its_original(index: Index) -> None:
    assert index.regroup({"copy": "c", "nobody": "c"}) == 0
    assert [story and story.cluster for story in index.get(["copy"])] == ["a"]


def test_a_story_without_a_profile_stays_where_it_is(index: Index) -> None:
    index.put([replace(make_clusterable_story("old", "Zora Quill", WEDDING, at=0.4), profile=None, keys=())])
    assert regroup(index, Everything()) == (3, 0)
