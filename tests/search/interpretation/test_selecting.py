"""Addresses in searches and watches, and the strict queries of commands that act on all their matches."""

from contextlib import closing
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, open_index
from aggregator.search.interpretation.selecting import parse_selection
from aggregator.search.names.lookup import build_lookup
from aggregator.utils.days import Clock
from aggregator.watch.query.parsing import WatchQueryParser
from tests.support.searching import GAZETTEER, make_finder, result_ids
from tests.support.stories import day, make_story

CLOCK = Clock(ZoneInfo("UTC"), day(1))
STORIES = [
    make_story("paid", "A hotel for the divorce", url="https://news.example/partners/2026/11/hotel"),
    make_story("split", "They split at a hotel", url="https://news.example/stars/split"),
]


@pytest.fixture(scope="module")
def index(tmp_path_factory):
    with closing(open_index(f"embedded:{tmp_path_factory.mktemp('selecting')}")) as index:
        index.put(STORIES)
        index.refresh()
        yield index


def select(index: Index, text: str) -> list[str]:
    lookup = build_lookup(lambda: GAZETTEER, CLOCK.period, index)
    return sorted(story.id for story in index.scan(parse_selection(text, lookup, index)))


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("url:/partners/2026/11/*", ["paid"]),
        ("url:https://news.example/partners/*", ["paid"]),
        ("hotel -url:https://news.example/partners/*", ["split"]),
        ("url:/partners/2026/11/* since yesterday", ["paid"]),
        ("hotel url:/elsewhere/*", []),
        ("URL: https://news.example/nothing", []),
    ],
)
def test_a_search_keeps_to_an_address(index, query, ids) -> None:
    assert result_ids(make_finder(index, day(1))(query)) == ids


@pytest.mark.parametrize(
    ("query", "ids"),
    [("hotel url:/elsewhere/*", []), ("hotel url:(/a/* OR /b/*)", []), ('"hotel divorce zoo" url:/stars/*', ["split"])],
)
def test_near_matches_keep_to_an_address_too(index, query, ids) -> None:
    near = make_finder(index, day(1))(query, offers_near=True).near
    assert [hit.story.id for hit in (near.response.hits if near else ())] == ids


def test_a_watch_may_have_a_whole_address(index) -> None:
    parser = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, CLOCK, index)
    query = parser.parse("url:https://news.example/partners/2026/11/*")
    assert [story.id for story in index.scan(query.node)] == ["paid"]


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("divorce", ["paid"]),
        ("the divorce", ["paid"]),
        ("site:tattle and url:/stars/*", ["split"]),
        ("hotel but not divorce", ["split"]),
        ("(divorce OR split) published:[2000-01-01 TO now]", ["paid", "split"]),
        ('title:"for the" -url:/stars/*', ["paid"]),
    ],
)
def test_a_selection_has_what_was_written_and_no_synonyms(index, query, ids) -> None:
    assert select(index, query) == ids


@pytest.mark.parametrize(
    ("query", "message"),
    [
        (" ", "is empty"),
        ("*", "Nothing in the query"),
        ("site:tattle is:sponsord", "was left out"),
        ("site:news.example/partners", "The path in the address"),
        ("site:tattle published:soon", "not a date"),
        ('site:tattle "hotel', "do not match"),
        ("hotel last week", "may be a time"),
        ("https://news.example/stars/split", "url:ADDRESS"),
        ('celebrity:"Nobody Listed"', "Nobody Listed"),
        ('site:tattle author:""', "would be ignored"),
        ("site:tattle AND title:the", "would be ignored"),
        ("(site:tattle 💍)", "would be ignored"),
        ("site:tattle *", "would be ignored"),
        ("site:tattle -the", "would be ignored"),
    ],
)
def test_a_selection_is_refused_if_a_search_would_guess_or_ignore_a_part(index, query, message) -> None:
    with pytest.raises(BadInput, match=message):
        select(index, query)
