"""Offering near matches when a search finds nothing."""

from pathlib import Path

import pytest

from aggregator.index import open_index
from tests.support.searching import Find, make_finder, result_ids
from tests.support.stories import day, make_story


@pytest.mark.parametrize(
    ("query", "ids", "note"),
    [
        ('"Ober house"', ["both"], "not side by side"),
        ("Ober site:nowhere", ["split", "film", "seen", "both"], "from other outlets"),
        ("marathon since yesterday", ["milo"], "from another time, or have no date"),
        ('"marathon lamps"', ["milo"], "some of what"),
    ],
)
def test_a_search_without_results_offers_near_matches(find: Find, query: str, ids: list[str], note: str) -> None:
    result = find(query, offers_near=True)
    assert result_ids(result) == []
    assert result.near is not None
    assert {hit.story.id for hit in result.near.response.hits} == set(ids)
    assert note in result.near.note


def test_no_near_matches_are_offered_if_there_are_results_or_nothing_is_similar(find: Find) -> None:
    assert find("marathon", offers_near=True).near is None
    assert find('"xylophone quartz"', offers_near=True).near is None


@pytest.mark.parametrize(
    "query", ["Selena Brook", "Selena Brook -marathon", "xylophone -marathon", "xylophone is:original site:nowhere"]
)
def test_not_being_excluded_makes_no_story_a_near_match(find: Find, query: str) -> None:
    assert find(query, offers_near=True).near is None


def test_a_near_match_keeps_to_the_exclusions(find: Find) -> None:
    near = find('"marathon letter" -ran', offers_near=True).near
    assert near is not None
    assert [hit.story.id for hit in near.response.hits] == ["printed"]


def test_a_headline_that_ends_with_a_time_is_matched_literally(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    index.put([make_story("wed", "Milo Vance wed a baker in Ober yesterday", "They danced.", at=9)])
    index.refresh()
    find = make_finder(index, day(21))
    assert result_ids(find("Milo Vance wed a baker in Ober yesterday")) == ["wed"]
    assert result_ids(find("wed a baker yesterday")) == []
    index.close()
