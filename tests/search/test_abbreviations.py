"""An abbreviation in a name and its word find each other, on every backend."""

from collections.abc import Iterator

import pytest

from aggregator.index import Index
from aggregator.index.query.parser import parse
from aggregator.search.names.lookup import build_lookup
from aggregator.search.words.titles import find_phrase
from aggregator.watch.query.parsing import parse_watch_query
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER
from tests.support.stories import day, make_story

STORIES = (
    make_story("short", "A ferry moors in St. Orlane", "It is late.", at=1),
    make_story("long", "Fog in Saint-Orlane", "It is thick.", at=1),
    make_story("apart", "A baker of Orlane", "He is no saint.", at=1),
    make_story("street", "A shop in Ober Street", "It sells eels.", at=1),
    make_story("mountain", "Snow on Mt Ober", "It is deep.", at=1),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("st orlane", "short long"),
        ("Saint-Orlane", "short long apart"),
        ('"St. Orlane"', "short long"),
        ('title:"saint orlane"', "short long"),
        ("mount ober", "mountain"),
        ("ober st", "street"),
        ("st", "short"),
        ("orlane st", "short"),
    ],
)
def test_both_forms_match_beside_the_same_word(index: Index, query: str, expected: str) -> None:
    lookup = build_lookup(lambda: GAZETTEER, lambda _: None)
    interpreted = parse_watch_query(query, lambda: GAZETTEER, lookup, day(2)).node
    assert {story.id for story in index.scan(interpreted)} == set(expected.split())
    assert {story.id for story in index.scan(parse(query).node)} == set(expected.split())


def test_a_headline_with_the_other_form_does_not_narrow_a_search_to_a_title(index: Index) -> None:
    assert find_phrase(index, "mt ober")
    assert find_phrase(index, "mount ober") is None
