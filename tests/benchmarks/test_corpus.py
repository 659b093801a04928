import pytest

from aggregator.model import Story
from aggregator.search.headlines.news import headline_names
from benchmarks.corpus import Corpus


@pytest.fixture(scope="module")
def stories() -> list[Story]:
    return list(Corpus().stories(50))


def test_every_headline_names_the_first_person(stories: list[Story]) -> None:
    assert all(headline_names(story, [story.people[0].id]) for story in stories)


def test_mentions_point_at_the_names_in_headline_and_body(stories: list[Story]) -> None:
    for story in stories:
        assert {mention.field for mention in story.mentions} == {"title", "body"}
        for mention in story.mentions:
            assert getattr(story, mention.field)[mention.start : mention.end] == mention.text
