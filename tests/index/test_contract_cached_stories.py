"""An index that caches its stories answers like one that doesn't."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Everything, Exact, Words
from aggregator.model import Correction
from tests.support.sample_stories import STORIES
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S

READS = {
    "scan": lambda index: list(index.scan(Everything())),
    "search": lambda index: [hit.story for hit in index.search(Search(sort="newest", limit=100)).hits],
    "get": lambda index: index.get(["one", "two", "one"]),
}
WRITES = (
    lambda index: index.put(STORIES),
    lambda index: index.update("one", lambda story: replace(story, title="A half marathon")),
    lambda index: index.regroup({"one": "two"}, "editor"),
    lambda index: index.correct(["two"], lambda _: [Correction(id="1", kind="hide")]),
    lambda index: index.delete(["one"]),
)


@pytest.fixture
def caching(index: Index, address: str) -> Iterator[Index]:
    index.put(
        [
            make_story("one", "A marathon", body="They ran.", custom={"desk": "sport"}),
            make_story("two", "A regatta", at=2),
        ]
    )
    index.refresh()
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as other:
        other.cache_stories()
        yield other


@pytest.mark.parametrize("read", READS.values(), ids=READS)
def test_each_write_of_another_process_is_seen(index: Index, caching: Index, read) -> None:
    for write in WRITES:
        write(index)
        index.refresh()
        assert read(caching) == read(index)


@pytest.mark.parametrize("read", READS.values(), ids=READS)
def test_an_unchanged_story_is_decoded_once(caching: Index, read) -> None:
    assert read(caching)[0] is read(caching)[0]


def test_a_search_for_headlines_leaves_no_partial_story_behind(caching: Index) -> None:
    caching.search(Search(headlines_only=True))
    assert caching.get(["one"])[0].body == "They ran."


@pytest.mark.parametrize("search", [Search(), Search(deduplicated=False), Search(Words(STORIES[0].title))])
def test_counting_several_conditions_equals_a_search_for_each(sample_index: Index, search: Search) -> None:
    conditions = [Exact("site", STORIES[0].site), Exact("site", "nowhere"), Everything()]
    assert sample_index.count_each(search, conditions) == Index.count_each(sample_index, search, conditions)
