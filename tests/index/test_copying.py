"""Copying and merging indexes, from and to every backend."""

from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.index.base import FacetField
from aggregator.index.copying import CopyCounts, IndexCopier
from aggregator.index.query.nodes import Everything, Exact, Words
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.model import UnlinkedName
from aggregator.utils.urls import story_id
from tests.support.backends import BACKENDS, clear_server_index, temporary_index, temporary_server_index
from tests.support.sample_stories import STORIES
from tests.support.stories import day, make_page_record, make_person, make_story, make_wire_story


@pytest.fixture(scope="module")
def elasticsearch_target(elasticsearch: str) -> Iterator[str]:
    """The address of a second index on Elasticsearch, which the tests use in turn."""
    with temporary_server_index(elasticsearch) as address:
        yield address


@pytest.fixture(params=BACKENDS)
def target(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Index]:
    """An empty index."""
    with ExitStack() as stack:
        if request.param == "elasticsearch":
            address = request.getfixturevalue("elasticsearch_target")
            stack.callback(clear_server_index, address)
        else:
            address = stack.enter_context(temporary_index(request, tmp_path / "target"))
        yield stack.enter_context(closing(open_index(address)))


@pytest.fixture
def source(index: Index) -> Index:
    """An index with stories, duplicates, clusters, revisions, page records and entries."""
    index.put(STORIES)
    index.put([make_wire_story(f"w{n}", f"wire{n % 7}of", at=n, title="Milo Vance") for n in range(40)])
    index.put([make_story("edited", "First", "Zora left.", at=1), make_story("edited", "Second", "Zora came.", at=2)])
    index.put([make_story("named", "Else", at=3, names=(UnlinkedName("Ida Umber", "about", 1.0),))])
    index.regroup({"w1": "edited"})
    index.put_pages(
        [make_page_record(f"https://news.example/{n}", checked=n, site=f"site{n % 3}", failures=n) for n in range(1200)]
    )
    for kind, key, value in (("watch", "zora", {"pace": 1}), ("key", "é", {"a": [1, None]}), ("lease", "x", {"by": 1})):
        index.put_entry(kind, key, value, None)
    index.refresh()
    return index


def copy_index(source: Index, target: Index) -> CopyCounts:
    return IndexCopier(source, target, "the source", lambda message: None).fill()


def run_sample_queries(index: Index) -> list[Any]:
    """Return the results of a few searches and aggregations.

    The order by relevance is ignored, because overwritten stories still affect the scores in the source.
    """
    searches = (Search(Exact("cluster", "edited"), "newest", deduplicated=False), Search(sort="newest", limit=7))
    newest = [index.search(search) for search in searches]
    facets: tuple[FacetField, ...] = ("celebrity", "site", "author", "language", "kind")
    best = index.search(
        Search(Words("milo vance zora"), "relevance", 60, facets=facets, deduplicated=False, highlighted=True)
    )
    matches = sorted((hit.story.id, hit.title, hit.excerpts) for hit in best.hits)
    top_values = (
        index.top_values(Everything(), "cluster", 50, deduplicated=False),
        index.top_values(Everything(), "name", 10),
    )
    return [
        [(response.total, [hit.story for hit in response.hits]) for response in newest],
        best.total,
        best.facets,
        matches,
        *top_values,
    ]


def test_a_copy_has_the_same_contents_and_search_results_as_its_source(source: Index, target: Index) -> None:
    counts = copy_index(source, target)
    assert [*target.scan(Everything())] == [*source.scan(Everything())]
    assert [*target.scan_pages(None)] == [*source.scan_pages(None)]
    assert counts == CopyCounts(len([*source.scan(Everything())]), 1200, 3)
    assert [entry.value for entry in target.list_entries("watch")] == [{"pace": 1}]
    assert [(entry.key, entry.value) for entry in target.list_entries("key")] == [("é", {"a": [1, None]})]
    assert target.entry_kinds() == ("key", "threads", "watch")
    assert run_sample_queries(target) == run_sample_queries(source)
    assert target.due_pages("site1", day(5000), 5) == source.due_pages("site1", day(5000), 5)


def test_a_copy_handles_later_writes_like_its_source(source: Index, target: Index) -> None:
    copy_index(source, target)
    new = [make_wire_story("late", "wire3of", at=50), make_story("edited", "Third", "Zora sings.", at=60)]
    assert target.put(new) == source.put(new)
    assert target.delete(["w3"]) == 1
    assert source.delete(["w3"]) == 1
    source.refresh()  # relinks the duplicates of the deleted story
    target.refresh()
    assert [*target.scan(Words("milo"))] == [*source.scan(Words("milo"))]
    assert [*target.scan(Everything())] == [*source.scan(Everything())]


def test_an_interrupted_copy_is_resumed(source: Index, target: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.setattr("aggregator.index.copying.BATCH_SIZE", 20)
        patch.setattr(target, "put_pages", lambda records: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            copy_index(source, target)
    assert target.counts().stories
    source.put([make_story("edited", "Third", at=70)])
    source.refresh()
    copy_index(source, target)
    assert [*target.scan(Everything())] == [*source.scan(Everything())]
    with pytest.raises(BadInput, match="stories and 1200 pages"):
        copy_index(source, target)


def test_a_target_that_has_stories_is_rejected(source: Index, target: Index) -> None:
    target.put([make_story("own")])
    target.refresh()
    with pytest.raises(
        BadInput, match="already has 1 stories and 0 pages; choose an empty index, or add --into-existing"
    ):
        copy_index(source, target)
    assert target.counts().stories == 1


def test_a_write_to_the_source_during_the_copy_raises_an_error(source: Index, target: Index) -> None:
    def write(message: str) -> None:
        source.put([make_story("meanwhile")])

    with pytest.raises(IndexUnavailable, match="one of them is being written to"):
        IndexCopier(source, target, "the source", write).fill()


def test_a_merge_combines_stories_and_deduplicates_them_again(source: Index, target: Index) -> None:
    target.put(
        [
            make_wire_story("earliest", "wire2of", at=-1),
            make_story("edited", "Zeroth", at=0),
            make_story("own", people=(make_person("z"),)),
        ]
    )
    target.put_entry("watch", "zora", {"pace": 9}, None)
    IndexCopier(source, target, "the source", lambda message: None).merge()
    story, *duplicates, own = target.get(["edited", "w2", "w9", "own"])
    assert story
    assert story.title == "Second"
    assert [text.title for text in story.revisions] == ["Zeroth"]
    assert [story and story.duplicate_of for story in duplicates] == ["earliest", "earliest"]
    assert own
    assert [entry.value for entry in target.list_entries("watch")] == [{"pace": 9}]
    target.refresh()
    assert target.counts().stories == source.counts().stories + 2


def test_a_merge_keeps_the_revisions_of_new_stories(source: Index, target: Index) -> None:
    target.put([make_story("own")])
    IndexCopier(source, target, "the source", lambda message: None).merge()
    (story,) = target.get(["edited"])
    assert story
    assert [text.title for text in story.revisions] == ["First"]


def take_down(index: Index, url_or_site: str) -> None:
    save_takedown(index, Takedown(url_or_site, "/" not in url_or_site, day(0), "desk"))


@pytest.mark.parametrize("side", ["source", "target"])
def test_takedowns_of_either_index_apply_in_a_merge(index: Index, target: Index, side: str) -> None:
    boat = replace(make_story("boat"), id=story_id("https://news.example/boat"))
    taken_down, other_index = (index, target) if side == "source" else (target, index)
    other_index.put([boat, make_story("quay", site="quay"), make_story("allowed")])
    take_down(taken_down, boat.url)
    take_down(taken_down, "quay")
    IndexCopier(index, target, "the source", lambda message: None).merge()
    assert [story.id for story in target.scan(Everything())] == ["allowed"]


def test_a_target_that_has_takedowns_is_rejected(index: Index, target: Index) -> None:
    take_down(target, "quay")
    with pytest.raises(BadInput, match="already has takedowns"):
        IndexCopier(index, target, "the source", lambda message: None).fill()
