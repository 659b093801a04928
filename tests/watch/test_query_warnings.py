from datetime import timedelta

import pytest

from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.text.days import Clock
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.query_warnings import query_warnings
from tests.newsroom import NOON, story

PEOPLE = Gazetteer.of(
    [
        Entry.of("odalys-merrowick", "Odalys Merrowick", (), fame=2),
        Entry.of("tavian-brightwater", "Tavian Brightwater", (), fame=2),
        Entry.of("robin-thackery-actor", "Robin Thackery", (), occupations=("actor",), fame=2),
        Entry.of("robin-thackery-singer", "Robin Thackery", (Alias("Robin Thackery", frozenset({"music"})),), fame=2),
    ]
)


def doubted(index: Index, query: str) -> list[str]:
    meanings = WatchQueryParser.from_gazetteer(lambda: PEOPLE, Clock.of("UTC"), index)
    return [*query_warnings(index, meanings.parse(query), lambda: PEOPLE, NOON + timedelta(days=1))]


@pytest.mark.parametrize(
    ("query", "told"),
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
def test_what_may_be_wrong_in_a_watch_is_said_when_it_is_added(index: Index, query: str, told: list[str]) -> None:
    index.put([story()])
    index.refresh()
    assert doubted(index, query) == told


def test_nothing_is_doubted_before_there_are_stories(index: Index) -> None:
    assert doubted(index, "bakkery") == []
