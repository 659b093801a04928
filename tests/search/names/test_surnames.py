"""A listed surname is not the plural of another name."""

from collections.abc import Iterator
from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index, Search
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry, Group
from aggregator.search import Searcher, SearchRequest
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import result_ids
from tests.support.stories import day, make_story

NAMES = ("Ilse Williams", "Odo Williams", "William Orrery", "Una Stones", "Ivo Stone", "Pia Orrerys")
FAMILY = Group.of("the-orrerys", "The Orrerys", (), "family", ("william-orrery",))
GAZETTEER = Gazetteer.of([Entry.of(name.lower().replace(" ", "-"), name, ()) for name in NAMES], [], [], [FAMILY])
STORIES = (
    make_story("surname", "Ilse Williams buys a ferry", ""),
    make_story("possessive", "Odo Williams's ferry sinks", ""),
    make_story("first", "William Orrery's ferry hits a stone", ""),
    make_story("both", "William meets Odo Williams", ""),
    replace(make_story("german", "Williams Boot ist neu", ""), language="de"),
)
WITH_SURNAME = {"surname", "possessive", "both", "german"}


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("Williams", WITH_SURNAME),
        ("title:williams", WITH_SURNAME),
        ("Williams AND ferry", {"surname", "possessive"}),
        ("ferry -Williams", {"first"}),
        ("William", {"first", "both", "german"}),
        ("Williams's", {*WITH_SURNAME, "first"}),
        ("Ilse AND William", {"surname"}),
        ("Orrerys", {"first"}),
        ("stones", {"first"}),
    ],
)
def test_searches_and_watches_keep_names_apart_but_find_real_plurals(
    index: Index, query: str, expected: set[str]
) -> None:
    parser = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, Clock(ZoneInfo("UTC"), day(15)), index)
    searcher = Searcher(index, lambda: GAZETTEER, parser.lookup, day(15))
    assert set(result_ids(searcher.find(SearchRequest(query, Search())))) == expected
    assert {story.id for story in index.scan(parser.parse(query).node)} == expected
