"""Clustering the stories about one event, on every backend."""

import random
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Story
from aggregator.search.analytics.cluster_loading import regroup
from tests.support.backends import put_and_group, temporary_server_index
from tests.support.event_texts import BAKERY, GUESTS, WEDDING
from tests.support.invented_events import make_events
from tests.support.stories import make_clusterable_story, make_wire_story


def get_clusters(index: Index, *ids: str) -> list[str | None]:
    return [story.cluster for story in index.get(ids) if story]


def test_two_reports_of_one_event_share_a_cluster_with_a_reason(index: Index) -> None:
    put_and_group(index, [make_clusterable_story("a", "Zora Quill marries Milo Vance", WEDDING, at=0, site="tattle")])
    put_and_group(index, [make_clusterable_story("b", "Ida Umber opens a bakery", BAKERY, at=0.1, site="tattle")])
    (late,) = put_and_group(
        index, [make_clusterable_story("c", "Milo Vance and Zora Quill wed", GUESTS, at=0.2, site="gab")]
    )
    assert late.cluster == "a"
    assert late.duplicate_of is None
    assert "lighthouse" in late.joined
    assert index.get(["c"]) == (late,)
    assert get_clusters(index, "a", "b", "c") == ["a", "b", "a"]


def test_a_similar_story_weeks_later_starts_a_new_cluster(index: Index) -> None:
    put_and_group(index, [make_clusterable_story("a", "Zora Quill marries Milo Vance", WEDDING, at=0)])
    put_and_group(index, [make_clusterable_story("b", "Milo Vance and Zora Quill wed", GUESTS, at=40)])
    assert get_clusters(index, "a", "b") == ["a", "b"]


def test_a_duplicate_is_in_the_cluster_of_its_original(index: Index) -> None:
    put_and_group(index, [make_clusterable_story("a", "Zora Quill marries Milo Vance", WEDDING, at=0, site="tattle")])
    put_and_group(index, [make_clusterable_story("b", "Milo Vance and Zora Quill wed", GUESTS, at=0.1, site="gab")])
    (copy,) = put_and_group(index, [make_clusterable_story("c", "Wedding in Ober", GUESTS, at=0.2, site="echo")])
    assert copy.duplicate_of == "b"
    assert copy.cluster == "a"
    assert copy.joined == "copy of b"
    (first,) = put_and_group(index, [make_clusterable_story("d", "Wedding in Ober", GUESTS, at=0.05, site="harbour")])
    assert first.duplicate_of is None
    assert first.cluster == "a"
    assert [story and story.duplicate_of for story in index.get(["b", "c"])] == ["d", "d"]
    assert set(get_clusters(index, "a", "b", "c", "d")) == {"a"}


def test_a_story_that_becomes_a_duplicate_moves_to_the_cluster_of_its_original(index: Index) -> None:
    put_and_group(index, [make_clusterable_story("own", "Milo Vance and Zora Quill wed", GUESTS, at=0, site="gab")])
    put_and_group(index, [make_clusterable_story("late", "Wedding in Ober", WEDDING, at=0.3, site="echo")])
    index.regroup({"own": "own", "late": "late"})
    (first,) = put_and_group(
        index, [make_clusterable_story("first", "Wedding in Ober", WEDDING, at=0.2, site="tattle")]
    )
    assert first.duplicate_of is None
    assert first.cluster == "own"
    assert [story and (story.duplicate_of, story.cluster) for story in index.get(["late"])] == [("first", "own")]


def test_a_story_keeps_its_cluster_when_it_is_put_again_or_edited(index: Index) -> None:
    stories = [
        make_clusterable_story("a", "Zora Quill marries", WEDDING, at=0),
        make_clusterable_story("b", "Wedding", GUESTS, at=0.1, site="gab"),
    ]
    first = put_and_group(index, stories)
    assert put_and_group(index, stories[::-1]) == first[::-1]
    (edited,) = put_and_group(
        index, [make_clusterable_story("b", "Wedding", GUESTS.replace("two hundred", "180"), at=0.3, site="gab")]
    )
    assert edited.cluster == "a"
    assert edited.revision == 2
    index.delete(["a"])
    assert get_clusters(index, "b") == ["a"]


def store_wedding_and_bakery(index: Index) -> None:
    """Store two outlets' reports of a wedding, which form one cluster, and an unrelated story."""
    put_and_group(index, [make_clusterable_story("a", "Zora Quill marries Milo Vance", WEDDING, at=0, site="tattle")])
    put_and_group(index, [make_clusterable_story("b", "Milo Vance and Zora Quill wed", GUESTS, at=0.1, site="gab")])
    put_and_group(index, [make_clusterable_story("bakery", "Ida Umber opens a bakery", BAKERY, at=0.2, site="tattle")])
    assert get_clusters(index, "a", "b", "bakery") == ["a", "a", "bakery"]


def test_a_story_that_an_editor_removed_from_a_cluster_stays_out(index: Index) -> None:
    store_wedding_and_bakery(index)
    assert index.regroup({"b": "b"}, "ann") == 1
    assert [story and (story.cluster, story.joined) for story in index.get(["b"])] == [("b", "put here by ann")]
    assert index.regroup({"b": "b"}, "bo") == 0
    (edited,) = put_and_group(
        index, [make_clusterable_story("b", "Wed", GUESTS.replace("two hundred", "180"), at=0.3, site="gab")]
    )
    assert edited.cluster == "b"
    assert edited.revision == 2
    assert index.regroup({"b": "a"}) == 0
    index.refresh()
    regroup(index, Everything())
    assert get_clusters(index, "a", "b") == ["a", "b"]
    (copy,) = put_and_group(index, [make_clusterable_story("c", "Wed", edited.body, at=0.4, site="echo")])
    assert copy.duplicate_of == "b"
    assert copy.cluster == "b"


def test_a_story_that_an_editor_added_to_a_cluster_stays_in_it(index: Index) -> None:
    store_wedding_and_bakery(index)
    put_and_group(index, [make_clusterable_story("copy", "A bakery", BAKERY, at=0.3, site="echo")])
    assert index.regroup({"bakery": "a", "copy": "copy", "nobody": "a"}, "ann") == 2  # the duplicate moves too
    put_and_group(
        index,
        [make_clusterable_story("more", "Rye in Harbour Street", BAKERY.replace("five", "six"), at=0.4, site="gab")],
    )
    index.refresh()
    regroup(index, Everything())
    assert get_clusters(index, "bakery", "copy", "more") == ["a"] * 3  # it now has two duplicates
    assert index.regroup({"bakery": "bakery"}, "bo") == 3
    assert get_clusters(index, "bakery", "copy", "more") == ["bakery"] * 3


def test_a_story_that_an_editor_confirmed_stays_in_its_cluster(index: Index) -> None:
    store_wedding_and_bakery(index)
    assert index.regroup({"b": "a"}, "ann") == 1
    assert index.regroup({"b": "b"}) == 0
    assert [story and (story.cluster, story.joined) for story in index.get(["b"])] == [("a", "put here by ann")]


def test_an_earlier_story_does_not_absorb_a_story_that_an_editor_separated(index: Index) -> None:
    store_wedding_and_bakery(index)
    index.regroup({"b": "b"}, "ann")
    index.delete(["a"])
    (early,) = put_and_group(
        index, [make_clusterable_story("z", "Zora Quill marries Milo Vance", WEDDING, at=-0.1, site="tattle")]
    )
    assert get_clusters(index, "b") == ["b"]
    assert early.cluster == "z"


def make_stories_by_site(seed: int) -> list[list[Story]]:
    """Return three sites' shuffled stories about 20 events. Two sites share a wire text, the third has its own."""
    rng = random.Random(seed)
    sites: list[list[Story]] = [[], [], []]
    for number, event in enumerate(make_events(rng)):
        wire, original = ("\n\n".join(event.make_paragraphs(rng)) for _ in range(2))
        title = event.make_title(rng)
        for position, (site, body) in enumerate(zip(sites, (wire, wire, original), strict=True)):
            site.append(
                make_clusterable_story(
                    f"{number}-{position}", title, body, at=rng.random() / 1000, site=f"site{position}"
                )
            )
    for site in sites:
        rng.shuffle(site)
    return sites


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_concurrent_writers_produce_one_cluster_per_event(index: Index, address: str, seed: int) -> None:
    def write(stories: list[Story]) -> None:
        writer = open_index(address)
        for start in range(0, len(stories), 3):
            writer.put(stories[start : start + 3])
        writer.close()

    sites = make_stories_by_site(seed)
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(write, sites))
    index.refresh()
    for event in range(20):
        stories = {story.id: story for story in index.get([f"{event}-{number}" for number in range(3)]) if story}
        first, second, independent = (stories[f"{event}-{number}"] for number in range(3))
        first, copy = sorted((first, second), key=lambda story: (story.first_seen, story.id))
        assert first.duplicate_of is None
        assert copy.duplicate_of == first.id
        assert independent.duplicate_of is None
        assert len({story.cluster for story in stories.values()}) == 1


@pytest.mark.elasticsearch
def test_both_backends_make_the_same_clusters(tmp_path: Path, elasticsearch: str) -> None:
    rng = random.Random(5)
    stories = [story for site in make_stories_by_site(9) for story in site]
    rng.shuffle(stories)
    outcomes = []
    with temporary_server_index(elasticsearch) as address:
        for index_address in (f"embedded:{tmp_path / 'index'}", address):
            index = open_index(index_address)
            for start in range(0, len(stories), 7):
                index.put(stories[start : start + 7])
                if start % 5 == 0:
                    index.refresh()
            index.refresh()
            stored = index.get([story.id for story in stories])
            outcomes.append([(story.id, story.cluster, story.joined, story.duplicate_of) for story in stored if story])
            index.close()
    assert outcomes[0] == outcomes[1]
    assert len({cluster for _, cluster, *_ in outcomes[0]}) == 20


@pytest.mark.parametrize("is_one_batch", [True, False])
def test_a_reprint_is_the_duplicate_even_if_it_was_seen_first(index: Index, is_one_batch: bool) -> None:
    reprint = make_wire_story("reprint", "text", at=0, site="portal", original_url="https://news.example/source")
    if not is_one_batch:
        put_and_group(index, [reprint])
    stored_reprint, source = put_and_group(index, [reprint, make_wire_story("source", "text", at=0.1)])
    assert stored_reprint.duplicate_of == "source"
    assert source.duplicate_of is None
    assert stored_reprint.cluster == source.cluster
    assert stored_reprint.original_url == reprint.original_url
