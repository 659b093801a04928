"""Which events are read in full before they are ranked."""

import pytest

from aggregator.index.base import ValueBucket
from aggregator.index.query.nodes import Everything
from aggregator.search.ranking import candidates
from aggregator.search.ranking.candidates import ReadingBudget, choose_candidates, estimate_weights, read_stories
from aggregator.search.ranking.weight import MAJOR_FACTOR
from tests.support.headlines import make_tagged_story
from tests.support.stories import day


def test_an_estimate_counts_the_outlets_and_favours_major_news(store):
    index = store(
        make_tagged_story("split", "Zora Quill files for divorce", 1),
        *(make_tagged_story(id, "Milo Vance wears a green coat", 1, "coat") for id in ("coat", "coat-2", "coat-3")),
    )
    events = index.top_values(Everything(), "cluster", 10)
    assert estimate_weights(index, Everything(), events) == {"split": MAJOR_FACTOR, "coat": 3}


@pytest.mark.parametrize(
    ("budget", "expected"),
    [
        (ReadingBudget(max_stories=10, min_events=1), ["a", "b"]),
        (ReadingBudget(max_stories=9, min_events=1), ["a"]),
        (ReadingBudget(max_stories=1, min_events=2), ["a", "b"]),
        (ReadingBudget(max_stories=9, min_events=1, max_event_stories=3), ["a", "b", "c"]),
    ],
)
def test_the_heaviest_events_are_chosen_within_the_budget(budget, expected):
    events = [ValueBucket(id, 5) for id in "cba"]
    assert choose_candidates(events, {"a": 3, "b": 2, "c": 1}, budget) == expected


def test_of_equal_events_the_latest_is_chosen_first():
    events = [ValueBucket("a", 1, last=day(1)), ValueBucket("b", 1, last=day(2))]
    assert choose_candidates(events, {"a": 1, "b": 1}) == ["b", "a"]


def test_only_the_newest_stories_of_a_large_event_are_read(store):
    index = store(*(make_tagged_story(f"s{at}", "Milo Vance wears a green coat", at, "s0") for at in range(3)))
    stories = read_stories(index, Everything(), [ValueBucket("s0", 3)], ReadingBudget(max_event_stories=2))
    assert [story.id for story in stories] == ["s2", "s1"]


def test_one_request_misses_no_story_of_a_small_event(store, monkeypatch):
    monkeypatch.setattr(candidates, "MAX_CANDIDATE_STORIES", 2)
    index = store(*(make_tagged_story(id, "Zora Quill sings", 0, "song") for id in "abc"))
    stories = candidates.read_few_stories(index, Everything(), [ValueBucket("song", 3)], ReadingBudget())
    assert [story.id for story in stories] == ["a", "b", "c"]
