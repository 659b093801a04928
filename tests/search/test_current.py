"""A search by name starts with the person's important current events, on every backend."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from aggregator.clusters.threads.records import MERGES
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Between, Exact
from aggregator.model import Story
from aggregator.search.ranking import current
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.variety import vary
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.paging import follow_pages
from tests.support.searching import MILO, ZORA, Find, make_finder, result_ids
from tests.support.stories import day, make_person, make_story

NOW = day(61)


def make_zora_story(story_id: str, title: str, at: float, event: str = "", **fields: Any) -> Story:
    fields = {"people": (ZORA,), "site": f"site-{story_id}", **fields}
    return make_story(story_id, title, f"The text of {story_id}.", at=at, cluster=event or story_id, **fields)


STORIES = (
    make_zora_story("teaser", "Zora Quill!", 32),
    make_zora_story("ancient", "Zora Quill opens a bakery in the harbour of Ober", 1),
    make_zora_story("hat", "Zora Quill wears a green hat to the market", 60),
    make_zora_story("suit-1", "Why Zora Quill is being sued by her gardener:", 58, "suit-1"),
    make_zora_story("suit-2", "Zora Quill is sued by her gardener over wages", 58.1, "suit-1"),
    make_zora_story("suit-3", "Fans react as Zora Quill is sued by gardener", 58.2, "suit-1"),
    make_zora_story("house", "Zora Quill and Milo Vance buy an old mill", 50, people=(ZORA, MILO)),
    make_zora_story("gone", "Zora Quill sells her boat to a stranger", 60.5, removed=day(60.6)),
    make_zora_story(
        "guest", "Milo Vance runs a marathon in the rain", 60.7, people=(MILO, make_person("zora-quill", "mention"))
    ),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


@pytest.fixture
def find(index: Index) -> Find:
    return make_finder(index, NOW)


def test_a_name_gives_the_best_headline_of_each_current_event_first(find: Find) -> None:
    result = find("zora quill")
    assert result_ids(result)[:4] == ["suit-2", "hat", "house", "teaser"]
    assert sorted(result_ids(result)) == sorted(story.id for story in STORIES)
    scores = [hit.score for hit in result.response.hits]
    assert scores == sorted(scores, reverse=True)


def test_a_couple_gives_events_with_both(find: Find) -> None:
    assert result_ids(find("ziloquill"))[:2] == ["guest", "house"]


def test_filters_apply_and_the_latest_matching_month_counts_as_current(find: Find) -> None:
    assert result_ids(find("zora quill", Search(Between(None, day(55))))) == ["house", "teaser", "ancient"]
    assert result_ids(find("zora quill", Search(Exact("site", "site-suit-3")))) == ["suit-3"]


def test_sorting_by_date_and_literal_searches_ignore_current_events(find: Find) -> None:
    assert result_ids(find("zora quill", Search(sort="newest")))[:3] == ["guest", "gone", "hat"]
    assert result_ids(find("zora quill", is_literal=True))[0] == "teaser"


@pytest.mark.parametrize("query", ["zora quill", "zora quill gardener"])
@pytest.mark.parametrize("is_by_event", [False, True])
def test_pages_neither_repeat_nor_lose_a_result(find: Find, query: str, is_by_event: bool) -> None:
    pages = follow_pages(lambda after: find(query, Search(limit=3, after=after), is_by_event=is_by_event).response)
    ids = [hit.story.id for page in pages for hit in page.hits]
    assert ids == result_ids(find(query, Search(limit=20), is_by_event=is_by_event))
    assert len(set(ids)) == (7 if is_by_event else 9)


def test_a_story_that_arrives_between_pages_repeats_nothing(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load(STORIES)
        index.refresh()
        find = make_finder(index, NOW)
        first = find("zora quill", Search(limit=2))
        index.load([make_zora_story("late", "Zora Quill is arrested at the ferry terminal", 60.9)])
        index.refresh()
        rest = find("zora quill", Search(limit=20, after=first.response.next))
    assert sorted(result_ids(first) + result_ids(rest)) == sorted(["late", *(story.id for story in STORIES)])


def test_any_words_prefer_the_recent_event_among_similar_matches(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        old = make_zora_story("old", "Zora Quill takes the ferry to Ober", 5)
        index.load([old, make_zora_story("new", "Zora Quill takes the late night ferry back to the city", 60)])
        index.refresh()
        find = make_finder(index, NOW)
        assert result_ids(find("ferry")) == ["new", "old"]
        assert result_ids(find('"ferry"')) == ["new", "old"]
        assert result_ids(find("zora quill ferry")) == ["new", "old"]


def test_the_id_of_a_merged_thread_finds_its_stories(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load(
            [make_zora_story("suit", "Zora Quill is sued", 58, thread="trial"), make_zora_story("hat", "A hat", 60)]
        )
        index.refresh()
        MERGES.put(index, "rumour", "trial")
        assert result_ids(make_finder(index, NOW)("thread:rumour")) == ["suit"]
        assert result_ids(make_finder(index, NOW)("-thread:rumour")) == ["hat"]


def test_a_large_event_is_sampled_but_weighted_by_all_its_stories(tmp_path: Path) -> None:
    sizes = {"large": 3 * current.MAX_EVENT_STORIES, "small": current.MAX_EVENT_STORIES}
    title = "Zora Quill sings at the harbour festival"
    stories = [
        make_zora_story(f"{event}-{n}", title, 60, f"{event}-0") for event, size in sizes.items() for n in range(size)
    ]
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load(stories)
        index.refresh()
        large, small = current.find_current_events(index, ["zora-quill"], NOW)
    assert len(large.stories) == current.MAX_EVENT_STORIES
    assert large.weight == pytest.approx(3 * small.weight)


@pytest.mark.parametrize("shared", [{"thread": "trial"}, {"site": "tattle"}])
def test_another_thread_or_outlet_ranks_above_a_similar_repeat(shared: dict[str, Any]) -> None:
    events = [
        WeightedEvent((make_zora_story("first", "", 60, **shared),), 1.0),
        WeightedEvent((make_zora_story("repeat", "", 60, **shared),), 0.99),
        WeightedEvent((make_zora_story("other", "", 60),), 0.95),
    ]
    assert [event.lead.id for event in vary(events)] == ["first", "other", "repeat"]


def test_other_news_comes_before_the_same_news_in_other_words() -> None:
    titles = ("Zora Quill arrested at the ferry", "Police arrest Zora Quill on a ferry", "Zora Quill buys a mill")
    events = [WeightedEvent((make_zora_story(str(n), title, 60),), 1 - n / 5) for n, title in enumerate(titles)]
    assert [event.lead.id for event in vary(events, by_wording=True)] == ["0", "2", "1"]
