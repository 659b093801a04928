"""Another spelling of a Korean name finds the listed person, and keeps the stories that print it."""

import pytest

from aggregator.index.query.parser import parse
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.names.lookup import find_name
from aggregator.search.names.untagged import count_untagged
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from aggregator.watch.query.scope import WatchScope
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import make_person, make_story

GAZETTEER = Gazetteer.of([Entry.of("pyo-raon", "Pyo Raon", (), fame=2)], [])
SINGER = (make_person("pyo-raon"),)
STORIES = (
    make_story("listed", "Pyo Raon sings", people=SINGER),
    make_story("respelled", "A singer buys a ferry", "Pyo Ra On has bought it.", people=SINGER),
    make_story("namesake", "Golfer Pyo Ra-on wins"),
    make_story("split", "Pyo Dal Bom paints"),
    make_story("joined", "Pyo Dalbom sells a painting"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request, tmp_path_factory):
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.fixture
def parser(index):
    return WatchQueryParser.from_gazetteer(lambda: GAZETTEER, Clock.of("UTC"), index)


def find_ids(index, query):
    return {story.id for story in index.scan(query)}


@pytest.mark.parametrize("field", ["celebrity", "about"])
@pytest.mark.parametrize("name", ["Pyo Ra On", "pyo ra-on"])
def test_a_search_finds_the_person_and_the_phrase(index, parser, field, name):
    query = find_name(name, GAZETTEER, index, is_about=field == "about").query
    assert find_ids(index, query) == {"listed", "respelled", "namesake"}
    assert parse(f'{field}:"{name}"', parser.lookup).node == query


def test_the_listed_spelling_only_counts_a_namesake(index):
    assert find_ids(index, find_name("Pyo Raon", GAZETTEER, index).query) == {"listed", "respelled"}
    assert count_untagged(index, GAZETTEER, "pyo-raon").count == 1


@pytest.mark.parametrize("is_about", [False, True])
@pytest.mark.parametrize("name", ["Pyo Dal Bom", "Pyo Dal-bom", "Pyo Dalbom"])
def test_a_filter_finds_an_unlisted_name_in_each_spelling(index, name, is_about):
    assert find_ids(index, find_name(name, GAZETTEER, index, is_about=is_about).query) == {"split", "joined"}


@pytest.mark.parametrize("field", ["celebrity:", "about:", "name:"])
def test_a_watch_keeps_to_its_spelling(index, parser, field):
    assert find_ids(index, parser.parse(f'{field}"Pyo Ra On"').node) == {"respelled", "namesake"}


def test_a_watch_follows_the_name_and_not_the_listed_person(parser):
    nobody_listed = WatchQueryParser.from_gazetteer(lambda: Gazetteer.of([], []), Clock.of("UTC"))
    with_person, without = (each.parse('about:"Pyo Ra On"').node for each in (parser, nobody_listed))
    assert WatchScope.from_query(with_person).watched == WatchScope.from_query(without).watched


def test_untagged_takes_another_spelling(index, parser):
    assert find_ids(index, parse('untagged:"Pyo Ra On"', parser.lookup).node) == {"namesake"}
