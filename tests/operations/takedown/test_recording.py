"""What a takedown records of its story, and what it reports."""

from dataclasses import replace

import pytest

from aggregator.index.corrections import add_correction, load_decisions
from aggregator.index.takedowns import Takedown, TakedownCache, lift_takedown
from aggregator.model import Correction
from aggregator.operations.takedown.forget import take_down
from aggregator.utils.urls import story_id
from tests.support.archived_pages import make_replay_config
from tests.support.backends import put_and_group
from tests.support.stories import day, make_story, unique_body

URL = "https://news.example/2026/odessa-quill-closes-her-bakery"
STORY = make_story(story_id(URL), "Odessa Quill closes her bakery", unique_body("oven"), url=URL)
MOVED = replace(STORY, canonical_url=URL.replace("2026", "food"), fetched=day(2))
TAKEDOWN = Takedown(URL, False, day(1), "ada")


@pytest.fixture
def forget(index, tmp_path):
    return lambda takedown=TAKEDOWN: take_down(make_replay_config(tmp_path), index, takedown)


@pytest.mark.parametrize("published", [STORY.published, None], ids=["dated", "undated"])
def test_a_story_is_recognised_at_a_new_url_even_after_a_repeat(index, forget, published):
    put_and_group(index, [STORY])
    for _ in range(2):
        forget()
        assert TakedownCache(index).has_moved(replace(MOVED, published=published))


def test_what_a_lifted_takedown_has_found_does_not_count_for_a_new_one(index, forget):
    put_and_group(index, [STORY])
    forget()
    lift_takedown(index, URL, day(2), "ada", "")
    assert forget().not_found == (URL,)


def test_a_site_without_stories_is_not_reported_as_a_missing_url(forget):
    assert forget(Takedown("tattle", True, day(1), "ada")).not_found == ()


def test_the_corrections_of_the_story_go_and_those_of_another_stay(index, forget):
    stories = put_and_group(index, [STORY, make_story("ferry", "A ferry is sold", unique_body("ferry"))])
    for story in stories:
        add_correction(index, story.id, Correction("1", "hide"))
    forget()
    assert [len(load_decisions(index, story.id).corrections) for story in stories] == [0, 1]
