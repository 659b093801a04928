from pathlib import Path

import pytest

from aggregator.index import open_index
from tests.index.stories import day, story
from tests.search.conftest import Find, asking, found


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
    assert found(finding) == []
    assert finding.near is not None
    assert {hit.story.id for hit in finding.near.answer.hits} == set(offered)
    assert told in finding.near.note


def test_nothing_is_offered_beside_what_was_found_or_if_nothing_is_near(find: Find) -> None:
    assert find("marathon", offers_near=True).near is None
    assert find('"xylophone quartz"', offers_near=True).near is None


def test_a_headline_that_ends_with_a_time_is_found_as_it_is(folder: Path) -> None:
    index = open_index(f"embedded:{folder}")
    index.put([story("wed", "Milo Vance wed a baker in Ober yesterday", "They danced.", at=9)])
    index.refresh()
    find = asking(index, day(21))
    assert found(find("Milo Vance wed a baker in Ober yesterday")) == ["wed"]
    assert found(find("wed a baker yesterday")) == []
    index.close()
