"""The ranking of current events in a search."""

import pytest

from aggregator.index.base import Hit
from aggregator.index.query.nodes import Everything
from aggregator.search.ranking.current import MAX_BONUS, rerank_hits, weigh_events
from tests.support.headlines import make_tagged_story

MILL = "Zora Quill buys an old mill by the river"
COAT = "Milo Vance wears a green coat to the gala"


def rerank(*stories, asks_who=False):
    """Return the bonus of each story by id, the highest first."""
    return {hit.story.id: hit.score for hit in rerank_hits([Hit(story, 0.0) for story in stories], asks_who=asks_who)}


def test_only_the_story_with_the_headline_of_an_important_event_gets_the_bonus():
    bonuses = rerank(
        make_tagged_story("coat", COAT, 1),
        make_tagged_story("mill", MILL, 1),
        make_tagged_story("more", MILL, 1, "mill"),
    )
    assert bonuses["mill"] == MAX_BONUS
    assert bonuses["more"] == 0
    assert bonuses["coat"] < MAX_BONUS


def test_an_undated_story_gets_no_bonus():
    undated = make_tagged_story("coat", COAT, 1, published=None)
    assert rerank(make_tagged_story("mill", MILL, 1), undated)["coat"] == 0
    assert rerank(undated) == {}


@pytest.mark.parametrize(("asks_who", "expected"), [(False, ["new", "old", "coat"]), (True, ["new", "coat", "old"])])
def test_a_question_about_who_prefers_different_people(asks_who, expected):
    stories = make_tagged_story("new", MILL, 3), make_tagged_story("old", MILL, 2), make_tagged_story("coat", COAT, 1)
    assert list(rerank(*stories, asks_who=asks_who)) == expected


def test_the_events_of_a_person_keep_only_original_stories_that_name_the_person(store):
    mill = make_tagged_story("mill", MILL, 1)
    copy = make_tagged_story("copy", MILL, 1, "mill", duplicate_of="mill")
    index = store(mill, copy, make_tagged_story("nameless", "Singer buys a mill", 1, "mill", people=mill.people))
    (event,) = weigh_events(index, Everything(), ["zora-quill"])
    assert [story.id for story in event.stories] == ["mill"]


def test_events_that_were_not_read_are_left_out(store):
    index = store(make_tagged_story("mill", MILL, 2), make_tagged_story("coat", COAT, 1))
    assert [event.id for event in weigh_events(index, Everything(), [], max_stories=1)] == ["mill"]
