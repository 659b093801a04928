from datetime import timedelta

import pytest

from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.utils.days import Clock
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.query.warnings import query_warnings
from tests.support.newsroom import NOON, make_full_story

PEOPLE = Gazetteer.of(
    [
        Entry.of("odalys-merrowick", "Odalys Merrowick", (), fame=2),
        Entry.of("tavian-brightwater", "Tavian Brightwater", (), fame=2),
        Entry.of("robin-thackery-actor", "Robin Thackery", (), occupations=("actor",), fame=2),
        Entry.of("robin-thackery-singer", "Robin Thackery", (Alias("Robin Thackery", frozenset({"music"})),), fame=2),
    ]
)


def list_warnings(index: Index, query: str) -> list[str]:
    parser = WatchQueryParser.from_gazetteer(lambda: PEOPLE, Clock.of("UTC"), index)
    return [*query_warnings(index, parser.parse(query), lambda: PEOPLE, NOON + timedelta(days=1))]


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("odalys merowick bakery", ["'odalys merowick' is not a known name; did you mean Odalys Merrowick?"]),
        ("bakkery OR harbour", ["no story contains 'bakkery' yet; check the spelling."]),
        ("site:quaystret bakery", ["there is no story from the site 'quaystret' yet; did you mean quaystreet?"]),
        ("odalys merrowick bakery site:quaystreet", []),
        ("bakery -flurbish", []),
        (
            "Odalys Merrowick, Tavian Brightwater",
            ["a story must name all of these people; for news about any of them, write OR between the names."],
        ),
        (
            "robin thackery",
            [
                "'robin thackery' is the name of 2 people; celebrity:robin-thackery-actor or "
                "celebrity:robin-thackery-singer finds one of them."
            ],
        ),
    ],
)
def test_likely_mistakes_in_a_query_produce_warnings(index: Index, query: str, expected: list[str]) -> None:
    index.put([make_full_story()])
    index.refresh()
    assert list_warnings(index, query) == expected


def test_an_empty_index_produces_no_warnings(index: Index) -> None:
    assert list_warnings(index, "bakkery") == []


@pytest.mark.parametrize(
    "query",
    [
        "bakery their",
        "Odalys Merrowick Tavian Brightwater",
        "Odalys Merrowick, bakery",
        "Odalys Merrowick, OR Tavian Brightwater",
    ],
    ids=["stop word", "names without a comma", "a single name", "names with OR"],
)
def test_a_correct_query_produces_no_warning(index: Index, query: str) -> None:
    index.put([make_full_story()])
    index.refresh()
    assert list_warnings(index, query) == []


def test_an_unknown_site_without_a_similar_one_gets_no_suggestion(index: Index) -> None:
    index.put([make_full_story()])
    index.refresh()
    assert list_warnings(index, "site:zzz bakery") == ["there is no story from the site 'zzz' yet."]
