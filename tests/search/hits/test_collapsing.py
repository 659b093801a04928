"""A search with one hit for each event, page by page, on every backend."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.index import Hit, Index, IndexResponse, Search, open_index
from aggregator.index.base import ClusterBucket
from aggregator.index.query.fields import Lookup
from aggregator.model import Story
from aggregator.search import Searcher, SearchRequest
from aggregator.search.hits.collapsing import MAX_QUERIES, MAX_REMEMBERED_EVENTS, MIN_SCORE_SHARE
from tests.support.backends import BACKENDS, temporary_index
from tests.support.paging import follow_pages
from tests.support.searching import GAZETTEER
from tests.support.stories import day, make_story

EVENT_SIZES = (90, 30, 12, 5, 5, 3, 2, 2, 1, 1, 1, 1, 1, 1)
QUERIES = ("boat", "race", "boat OR lamp", "title:boat", "boat*", "", "is:original", "lamp -boat")


def make_stories_and_clusters() -> tuple[list[Story], dict[str, str]]:
    """Return stories with varying words, dates and sites, and the cluster of each."""
    stories, clusters = [], {}
    for event, size in enumerate(EVENT_SIZES):
        for n in range(size):
            story_id = f"{event:02}-{n:02}"
            words = "boat " * ((n + event) % 4) + "race " * (n % 3) + "lamp " * (event % 2)
            body = f"{words} {'filler ' * (n * 7 % 11)}"
            at = None if n % 13 == 12 else (n * 37 + event * 11) % 50 + n / 100
            stories.append(
                make_story(story_id, "The boat" if n % 5 == 0 else "A day", body, at=at, site=f"site{n % 7}")
            )
            clusters[story_id] = f"{event:02}-00"
    return stories, clusters


@dataclass(frozen=True)
class EventSearch:
    """Searches an index with one hit for each event."""

    index: Index

    def find(self, text: str, search: Search, *, is_by_event: bool = True) -> IndexResponse:
        searcher = Searcher(self.index, lambda: GAZETTEER, Lookup(), day(60))
        return searcher.find(SearchRequest(text, search, is_literal=True, is_by_event=is_by_event)).response

    def pages(self, text: str, search: Search) -> Iterator[IndexResponse]:
        return follow_pages(lambda after: self.find(text, replace(search, after=after)))

    def hits_by_event(self, text: str, search: Search) -> list[list[Hit]]:
        """Return all hits grouped by event, with the events ordered by their best hit."""
        events: dict[str | None, list[Hit]] = {}
        for hit in self.find(text, replace(search, limit=1000), is_by_event=False).hits:
            events.setdefault(hit.story.cluster, []).append(hit)
        return list(events.values())


@pytest.fixture(scope="module", params=BACKENDS)
def event_search(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[EventSearch]:
    with temporary_index(request, tmp_path_factory.mktemp("events")) as address:
        index = open_index(address)
        stories, clusters = make_stories_and_clusters()
        index.put(stories)
        index.regroup(clusters)
        index.refresh()
        yield EventSearch(index)
        index.close()


def list_event_ids(hits: Sequence[Hit]) -> list[str | None]:
    return [hit.story.cluster for hit in hits]


@pytest.mark.parametrize("text", QUERIES)
@pytest.mark.parametrize("sort", ["relevance", "newest"])
@pytest.mark.slow
def test_each_event_appears_once_at_the_rank_of_its_best_story(event_search: EventSearch, text: str, sort: str) -> None:
    search = Search(sort="newest" if sort == "newest" else "relevance")
    expected = event_search.hits_by_event(text, search)
    for limit in (1, 3, 10, 50):
        pages = list(event_search.pages(text, replace(search, limit=limit)))
        assert [event for page in pages for event in list_event_ids(page.hits)] == [
            hits[0].story.cluster for hits in expected
        ]
        assert all(len(page.hits) == limit for page in pages[:-1])
        assert pages[-1].hits
        assert {page.total for page in pages} == {sum(map(len, expected))}
        for hit, hits in zip((hit for page in pages for hit in page.hits), expected, strict=True):
            assert hit.score >= MIN_SCORE_SHARE * hits[0].score - 0.001
            assert hit.score or hit.story == hits[0].story


def test_the_earliest_of_equally_good_stories_represents_the_event(event_search: EventSearch) -> None:
    first, last = make_story("first", "A zeppelin", at=1), make_story("last", "A zeppelin", at=9, body="It was red.")
    event_search.index.put([last, first])
    event_search.index.regroup({"first": "last"})
    event_search.index.refresh()
    (best_hit,) = event_search.find("zeppelin", Search()).hits
    (newest,) = event_search.find("zeppelin", Search(sort="newest")).hits
    assert best_hit.story.id == "first"
    assert newest.story.id == "last"


@pytest.mark.parametrize("sort", ["relevance", "newest"])
def test_no_event_is_repeated_or_skipped_while_stories_arrive(event_search: EventSearch, sort: str) -> None:
    search = Search(sort="newest" if sort == "newest" else "relevance", limit=3)
    before = {hits[0].story.cluster for hits in event_search.hits_by_event("boat", search)}
    event_ids: list[str | None] = []
    for number, page in enumerate(event_search.pages("boat", search)):
        event_ids += list_event_ids(page.hits)
        new_clusters = {f"new-{sort}-{number}-{event:02}": f"{event:02}-00" for event in range(len(EVENT_SIZES))}
        event_search.index.put(
            [make_story(story_id, "The boat", f"boat {story_id}", at=number * 3) for story_id in new_clusters]
        )
        event_search.index.regroup(new_clusters)
        event_search.index.refresh()
    assert len(event_ids) == len(set(event_ids))
    assert before <= set(event_ids)
    event_search.index.delete([story_id for number in range(9) for story_id in list_new_story_ids(sort, number)])
    event_search.index.refresh()


def list_new_story_ids(sort: str, number: int) -> list[str]:
    return [f"new-{sort}-{number}-{event:02}" for event in range(len(EVENT_SIZES))]


def test_a_large_event_needs_few_queries(event_search: EventSearch, monkeypatch: pytest.MonkeyPatch) -> None:
    searches: list[Search] = []
    search = event_search.index.search

    def record_search(request: Search) -> IndexResponse:
        searches.append(request)
        return search(request)

    monkeypatch.setattr(event_search.index, "search", record_search)
    for page in event_search.pages("race", Search(sort="newest", limit=4)):
        assert page.hits
        assert len(searches) <= 4
        assert len(searches) < MAX_QUERIES
        assert all(request.limit <= 30 for request in searches)
        searches.clear()


def test_the_result_has_the_size_of_each_event(event_search: EventSearch) -> None:
    searcher = Searcher(event_search.index, lambda: GAZETTEER, Lookup(), day(60))
    result = searcher.find(SearchRequest("title:boat", Search(limit=3), is_literal=True, is_by_event=True))
    assert set(result.events) == set(list_event_ids(result.response.hits))
    assert result.events["00-00"] == ClusterBucket("00-00", 90, 7)
    assert not searcher.find(SearchRequest("title:boat", Search(limit=3), is_literal=True)).events


@pytest.mark.parametrize(("text", "count"), [("cluster:01-00", 30), ("cluster:01-00 OR cluster:02-00", 42)])
def test_a_cluster_query_returns_all_stories_of_the_cluster(event_search: EventSearch, text: str, count: int) -> None:
    assert len(event_search.find(text, Search(limit=100)).hits) == count


def test_duplicates_are_returned_on_request(event_search: EventSearch) -> None:
    assert len(event_search.find("boat", Search(limit=200, deduplicated=False)).hits) == 126
    assert event_search.find("is:copy", Search()).hits == ()


def test_hits_are_highlighted_and_facets_count_all_stories(event_search: EventSearch) -> None:
    response = event_search.find("title:boat", Search(limit=5, highlighted=True, facets=("site",)))
    assert {hit.title for hit in response.hits} == {"The \x02boat\x03"}
    assert sum(count for _, count in response.facets[0].counts) == response.total
    assert response.total > 30


def test_cursors_of_searches_by_story_and_by_event_are_not_interchangeable(event_search: EventSearch) -> None:
    by_event = event_search.find("boat", Search(limit=2)).next
    by_story = event_search.find("boat", Search(limit=2), is_by_event=False).next
    with pytest.raises(BadInput, match="cursor"):
        event_search.find("boat", Search(limit=2, after=by_story))
    with pytest.raises(BadInput, match="cursor"):
        event_search.find("boat", Search(limit=2, after=by_event), is_by_event=False)


@pytest.mark.slow
def test_a_cursor_stays_small_however_many_events_were_shown(tmp_path_factory: pytest.TempPathFactory) -> None:
    index = open_index(f"embedded:{tmp_path_factory.mktemp('many')}")
    index.put([make_story(f"s{n:04}", "The boat", at=n / 10) for n in range(2 * MAX_REMEMBERED_EVENTS)])
    index.refresh()
    pages = list(EventSearch(index).pages("boat", Search(limit=100)))
    assert sorted(hit.story.id for page in pages for hit in page.hits) == [
        f"s{n:04}" for n in range(2 * MAX_REMEMBERED_EVENTS)
    ]
    assert 2_000 < max(len(page.next or "") for page in pages) < 4_000
    index.close()


@pytest.fixture(params=BACKENDS)
def empty_index(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Index]:
    """An empty index, for one test."""
    with temporary_index(request, tmp_path) as address:
        index = open_index(address)
        yield index
        index.close()


def test_a_full_cursor_remembers_the_events_that_were_shown_last(
    empty_index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each event has a second story, which comes up on the page after its first."""
    monkeypatch.setattr("aggregator.search.hits.collapsing.MAX_REMEMBERED_EVENTS", 4)
    events = [f"event{n}" for n in range(10)]
    first_stories = [make_story(event, "The boat", at=20 - n) for n, event in enumerate(events)]
    second_stories = [make_story(f"{event}-b", "The boat", at=17.5 - n) for n, event in enumerate(events)]
    empty_index.put([*first_stories, *second_stories])
    empty_index.regroup({story.id: story.id.removesuffix("-b") for story in (*first_stories, *second_stories)})
    empty_index.refresh()
    pages = EventSearch(empty_index).pages("boat", Search(sort="newest", limit=2))
    assert [event for page in pages for event in list_event_ids(page.hits)] == events


def test_no_event_is_lost_while_stories_make_a_word_rarer(empty_index: Index) -> None:
    """Each new story makes the word rarer, which raises the scores of the matches."""
    boats = [make_story(f"s{n:02}", "Boat " * (n % 4 + 1), "boat " * (n % 7) + "sails away", at=n) for n in range(20)]
    empty_index.put(boats)
    empty_index.refresh()
    event_search, story_ids = EventSearch(empty_index), list[str]()
    for response in follow_pages(lambda after: event_search.find("boat", Search(limit=7, after=after))):
        story_ids += [hit.story.id for hit in response.hits]
        empty_index.put([make_story(f"other-{len(story_ids)}-{n}", "A lamp", "shines", at=30) for n in range(200)])
        empty_index.refresh()
    assert sorted(story_ids) == [story.id for story in boats]
