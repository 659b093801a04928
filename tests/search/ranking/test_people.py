"""Which headlines and threads may be shown under a person's name."""

import pytest

from aggregator.index.query.nodes import Everything, Words
from aggregator.model import Person
from aggregator.search.headlines.news import headline_names
from aggregator.search.ranking.people import find_person_threads, headline_query, prefer_naming
from tests.support.headlines import make_tagged_story
from tests.support.stories import day, make_person

TITLE = "Zora Quill is sued by her gardener"
ZORA = ["zora-quill"]


def make_thread(thread, size, title=TITLE, **fields):
    return [make_tagged_story(f"{thread}{at}", title, at, thread=thread, **fields) for at in range(size)]


@pytest.mark.parametrize(
    ("fields", "people", "expected"),
    [
        ({"people": ()}, ZORA, True),
        ({"mentions": ()}, ZORA, True),
        ({}, ["milo-vance"], False),
        ({"people": (make_person("milo-vance"),)}, ["milo-vance"], False),
    ],
    ids=["by a mention", "by the full name", "another person", "tagged only in the text"],
)
def test_a_headline_names_a_person_by_a_mention_or_the_full_name(fields, people, expected):
    assert headline_names(make_tagged_story("a", TITLE, 0, **fields), people) is expected


def test_stories_that_name_the_person_are_preferred_if_there_are_any():
    named, nameless = make_tagged_story("a", TITLE, 0), make_tagged_story("b", "Singer is sued", 0)
    assert prefer_naming([nameless, named], ZORA) == [named]
    assert prefer_naming([nameless], ZORA) == [nameless]


def test_the_headline_query_leaves_out_stop_words():
    assert headline_query(Person("the-quill", "The Quill")) == Words("Quill", "title")
    assert headline_query(Person("the-the", "The The")) == Everything()


def test_the_largest_threads_are_listed_up_to_the_limit(store):
    index = store(*make_thread("small", 2), *make_thread("large", 3))
    assert [thread.id for thread in find_person_threads(index, Everything(), ZORA, 1)] == ["large"]


@pytest.mark.parametrize("fields", [{"removed": day(5)}, {"promotion": "sponsored"}, {"title": "Singer is sued"}])
def test_a_thread_needs_two_news_headlines_that_name_the_person(store, fields):
    index = store(*make_thread("trial", 2), *make_thread("unsuitable", 3, **fields))
    assert [thread.id for thread in find_person_threads(index, Everything(), ZORA, 5)] == ["trial"]


def test_without_people_every_headline_counts(store):
    index = store(*make_thread("trial", 2, "Singer is sued"))
    assert [thread.id for thread in find_person_threads(index, Everything(), [], 5)] == ["trial"]
