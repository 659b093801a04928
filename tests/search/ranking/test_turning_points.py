"""Which events of a thread are its turning points."""

from dataclasses import replace

import pytest

from aggregator.search.ranking.turning_points import OFF_TOPIC_FACTOR, RatedEvent, choose_turning_points
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

TITLE = "Zora Quill buys an old mill by the river"
THREAD_TITLE = make_tagged_story("title", TITLE, 0)


def rate(*stories, people=("zora-quill",)):
    return RatedEvent.from_stories(stories[0].id, stories, people, THREAD_TITLE)


def make_event(id, at, weight, word=""):
    return replace(rate(make_tagged_story(id, TITLE, at)), weight=weight, words=frozenset({word or id}))


def choose_ids(*events):
    """Return the ids of the turning points among these events and three heavy ones, of which the first is the title."""
    heavy = [make_event(f"heavy{at}", at, 9) for at in (0, 10, 20)]
    return {point.id for point in choose_turning_points([*heavy, *events], heavy[0])} - {"heavy0", "heavy10", "heavy20"}


def test_the_event_of_the_thread_title_has_that_headline():
    assert rate(make_tagged_story("earlier", TITLE, -1), THREAD_TITLE).event.headline_id == "title"


def test_withdrawn_stories_add_no_weight():
    story, removed = make_tagged_story("a", TITLE, 1), make_tagged_story("gone", TITLE, 1, removed=day(2))
    assert rate(story, removed).weight == rate(story).weight
    assert rate(removed).weight == 0


def test_an_event_with_only_duplicates_has_a_headline():
    assert rate(make_tagged_story("copy", TITLE, 1, duplicate_of="a")).event.headline_id == "copy"


def test_a_headline_without_the_main_people_weighs_less():
    story = make_tagged_story("a", TITLE, 1)
    assert rate(story, people=["milo-vance"]).weight == pytest.approx(OFF_TOPIC_FACTOR * rate(story).weight)


def test_the_main_event_of_the_last_two_days_is_always_chosen():
    events = make_event("a", 5, 5), make_event("b", 15, 4), make_event("main", 28, 0.2), make_event("last", 30, 0.1)
    assert choose_ids(*events) == {"a", "main"}


@pytest.mark.parametrize(
    ("at", "word", "expected"),
    [(5, "", "a"), (10.5, "", "b"), (10.75, "", "a"), (5, "heavy10", "b")],
    ids=["new day and words", "same day", "next day", "same words"],
)
def test_an_event_must_add_a_new_day_and_new_words(at, word, expected):
    assert choose_ids(make_event("a", at, 5, word), make_event("b", 15, 4), make_event("last", 30, 1)) == {
        expected,
        "last",
    }


def test_a_duplicate_is_not_the_headline_of_an_event():
    copy = make_tagged_story("copy", TITLE, 1, duplicate_of="original")
    assert rate(copy, make_tagged_story("original", TITLE, 2)).event.headline_id == "original"
