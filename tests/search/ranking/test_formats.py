"""Recurring formats are learnt from each site's own headlines."""

from dataclasses import replace

import pytest

from aggregator.index.query.nodes import Between, Everything
from aggregator.model import Story
from aggregator.search.ranking.events import RankingCriteria, rank_events
from aggregator.search.ranking.formats import MIN_DAYS, find_formats
from aggregator.search.threads import find_threads
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

THINGS = ("hat", "boat", "garden", "kitchen", "bicycle")
QUIZ = "Name that {thing} before the clock runs down"


def make_series(template: str, count: int = MIN_DAYS, days_apart: float = 7, site: str = "tattle") -> list[Story]:
    """Return stories with headlines from a template, newest first. The newest is from day 30."""
    return [
        make_tagged_story(f"{site}-{n}", template.format(thing=THINGS[n], age=30 + n), 30 - n * days_apart, site=site)
        for n in range(count)
    ]


@pytest.mark.parametrize("template", [QUIZ, "Zora Quill poses with a {thing} for her {age}th birthday"])
def test_a_weekly_opening_or_ending_is_a_format(store, template: str) -> None:
    stories = make_series(template)
    assert find_formats(store(*stories), stories[:1]) == {stories[0].id}


@pytest.mark.parametrize(
    "stories",
    [
        make_series(QUIZ, count=MIN_DAYS - 1),
        make_series(QUIZ, days_apart=0.01),
        make_series("Zora Quill shows her {thing}"),
        make_series("Maker of the famous {thing} dies at {age}"),
        [replace(story, site=story.id) for story in make_series(QUIZ)],
    ],
    ids=["too few", "one day", "a name", "news", "several sites"],
)
def test_other_repetition_is_not_a_format(store, stories: list[Story]) -> None:
    index = store(*stories)
    assert find_formats(index, list(index.scan(Everything()))) == set()


def test_a_topic_that_also_occurs_inside_headlines_is_not_a_format(store) -> None:
    stories = make_series("Harbour festival gets a new {thing}")
    others = [
        make_tagged_story(f"o{n}", f"Crowd {n} at the harbour festival cheers loudly", 29, site="tattle")
        for n in range(7)
    ]
    assert find_formats(store(*stories, *others), stories[:1]) == set()


def test_a_format_ranks_below_older_everyday_news(store) -> None:
    gallery = make_series("Zora Quill poses with a {thing} for her {age}th birthday")
    index = store(*gallery, make_tagged_story("coat", "Milo Vance wears a green coat to the gala", 29.5))
    assert [event.id for event in rank_events(index, Between(day(29), None), RankingCriteria())] == ["coat", "tattle-0"]


def test_a_format_is_not_listed_as_a_thread(store) -> None:
    quiz = [replace(story, thread="quiz") for story in make_series(QUIZ)]
    trial = [
        make_tagged_story(f"suit{n}", "Zora Quill is sued by her gardener", 20 + n, thread="trial") for n in range(2)
    ]
    assert [thread.id for thread in find_threads(store(*quiz, *trial), Everything(), 1)] == ["trial"]


def test_a_story_with_a_happening_is_not_part_of_a_format(store) -> None:
    stories = make_series(QUIZ)
    assert find_formats(store(*stories), [replace(stories[0], happenings=("death",))]) == set()


def test_a_phrase_that_usually_comes_with_a_happening_is_not_a_format(store) -> None:
    newest, *older = make_series("Maker of the famous {thing} dies at {age}")
    assert find_formats(store(newest, *older), [replace(newest, happenings=())]) == set()


def test_a_format_that_a_second_outlet_reports_keeps_its_weight(store) -> None:
    quiz = make_series(QUIZ)
    index = store(
        *quiz,
        replace(quiz[0], id="zz", site="gazette"),
        make_tagged_story("pier", "Storm closes the old pier for a week", 30),
    )
    assert rank_events(index, Between(day(29), None), RankingCriteria())[0].id == "tattle-0"
