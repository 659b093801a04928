"""Which of two duplicates is the original if one of them is history, on every backend."""

from dataclasses import replace
from itertools import permutations

import pytest

from aggregator.clusters.dedupe.originals import is_false_duplicate
from aggregator.index import Index
from aggregator.model import Story
from tests.support.backends import put_and_group
from tests.support.stories import day, make_wire_story

MINUTE = 1 / 24 / 60  # in days


def arrive(index: Index, stories: list[Story], *, gap: float, is_one_batch: bool = False) -> dict[str, str | None]:
    """Store the stories as first seen in this order, *gap* days apart. Return the original of each."""
    times = [day(20 + position * gap) for position in range(len(stories))]
    seen = [replace(story, first_seen=at, fetched=at) for story, at in zip(stories, times, strict=True)]
    for batch in [seen] if is_one_batch else [[story] for story in seen]:
        put_and_group(index, batch)
    stored = index.get([story.id for story in stories])
    assert len({story.cluster for story in stored}) == 1
    return {story.id: story.duplicate_of for story in stored}


@pytest.mark.parametrize(("gap", "is_one_batch"), [(MINUTE, True), (MINUTE, False), (0.5, False)])
@pytest.mark.parametrize("step", [1, -1])
def test_history_is_never_the_original_of_an_ordinary_story(index, step, gap, is_one_batch):
    old = make_wire_story("old", "text", at=12, is_history=True)
    fresh = make_wire_story("fresh", "text", at=19, original_url="https://wire.example/source")
    assert arrive(index, [old, fresh][::step], gap=gap, is_one_batch=is_one_batch) == {"old": "fresh", "fresh": None}


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_of_history_the_story_with_the_earliest_date_is_the_original(index, order):
    stories = [make_wire_story(id, "text", at=at, is_history=True) for id, at in (("z", 1), ("b", 2), ("a", 3))]
    assert arrive(index, [stories[position] for position in order], gap=0.5) == {"z": None, "b": "z", "a": "z"}


def test_an_ordinary_story_takes_over_the_duplicates_of_history(index):
    history = [make_wire_story(id, "text", at=at, is_history=True) for id, at in (("a", 11), ("b", 12))]
    fresh = make_wire_story("fresh", "text", at=19)
    assert arrive(index, [*history, fresh], gap=0.5) == {"a": "fresh", "b": "fresh", "fresh": None}


def test_a_duplicate_that_becomes_ordinary_becomes_the_original(index):
    history = [make_wire_story(id, "text", at=at, is_history=True) for id, at in (("a", 11), ("b", 12))]
    assert arrive(index, history, gap=0.5) == {"a": None, "b": "a"}
    put_and_group(index, [replace(history[1], is_history=False, first_seen=day(21), fetched=day(21))])
    assert [story.duplicate_of for story in index.get(["a", "b"])] == ["b", None]


def test_an_upgrade_frees_an_ordinary_story_that_was_stored_as_a_duplicate_of_history():
    old, fresh = make_wire_story("old", "text", is_history=True), make_wire_story("fresh", "text")
    assert is_false_duplicate(fresh, old)
    assert not is_false_duplicate(old, fresh)
