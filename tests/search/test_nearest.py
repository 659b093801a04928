from pathlib import Path

import pytest

from aggregator.index import open_index
from tests.support.searching import Find, make_finder, result_ids
from tests.support.stories import day, make_story


@pytest.mark.parametrize(
    ("query", "offered", "told"),
    [
        ('"Ober house"', ["both"], "not side by side"),
        ("Ober site:nowhere", ["split", "film", "seen", "both"], "from other outlets"),
        ("marathon since yesterday", ["milo"], "from another time"),
        ('"marathon lamps"', ["milo"], "some of what"),
    ],
)
def test_what_no_story_has_finds_nothing_and_offers_the_nearest(
    find: Find, query: str, offered: list[str], told: str
) -> None:
    finding = find(query, offers_near=True)
    assert result_ids(finding) == []
    assert finding.near is not None
    assert {hit.story.id for hit in finding.near.answer.hits} == set(offered)
    assert told in finding.near.note


def test_nothing_is_offered_beside_what_was_found_or_if_nothing_is_near(find: Find) -> None:
    assert find("marathon", offers_near=True).near is None
    assert find('"xylophone quartz"', offers_near=True).near is None


def test_a_headline_that_ends_with_a_time_is_found_as_it_is(folder: Path) -> None:
    index = open_index(f"embedded:{folder}")
    index.put([make_story("wed", "Milo Vance wed a baker in Ober yesterday", "They danced.", at=9)])
    index.refresh()
    find = make_finder(index, day(21))
    assert result_ids(find("Milo Vance wed a baker in Ober yesterday")) == ["wed"]
    assert result_ids(find("wed a baker yesterday")) == []
    index.close()
