"""Whom one word means in the filter of a search. tests/cli/test_one_word.py has the interfaces."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.index import open_index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.names.namesakes import rank_namesakes
from aggregator.search.names.one_word import find_searched_name
from tests.support.backends import put_and_group
from tests.support.stories import make_person, make_story, unique_body

GAZETTEER = Gazetteer.of(
    [Entry.of("zelda-tarnwick", "Zelda Tarnwick", ()), Entry.of("milo-tarnwick", "Milo Tarnwick", ())]
)


@pytest.fixture
def index(tmp_path):
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        yield index


def make_tagged(id, tag, role="about"):
    return make_story(id, f"News of {id}", unique_body(id), people=(make_person(tag, role),))


def test_the_stories_under_a_merged_id_are_added_to_those_of_the_person(index):
    gazetteer = replace(GAZETTEER, merged={"zelda-old": "zelda-tarnwick"})
    tags = {"new": "zelda-tarnwick", "old": "zelda-old", "other": "milo-tarnwick"}
    put_and_group(index, [make_tagged(id, tag) for id, tag in tags.items()])
    assert rank_namesakes("Tarnwick", gazetteer, index).counts == (2, 1)


@pytest.mark.parametrize(("is_about", "expected"), [(True, {"own"}), (False, {"own", "guest"})])
def test_only_about_leaves_out_the_passing_mentions_of_a_surname(index, is_about, expected):
    put_and_group(index, [make_tagged("own", "zelda-tarnwick"), make_tagged("guest", "zelda-tarnwick", "mention")])
    found = find_searched_name("Tarnwick", GAZETTEER, index, is_about=is_about)
    assert {story.id for story in index.scan(found.query)} == expected
