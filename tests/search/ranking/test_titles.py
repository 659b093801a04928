"""Which headline becomes the title of a thread."""

import pytest

from aggregator.search.ranking.titles import choose_title
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

TITLE = "Zora Quill buys an old mill by the river"


def test_of_equal_headlines_the_earliest_is_chosen():
    assert choose_title([make_tagged_story("late", TITLE, 2), make_tagged_story("early", TITLE, 1)]).id == "early"


@pytest.mark.parametrize(
    ("title", "fields"),
    [
        (TITLE, {"removed": day(5)}),
        (TITLE, {"duplicate_of": "second"}),
        (TITLE, {"language": "de"}),
        ("Zora Quill's old mill buys by the river", {}),
        ("An old mill by the river buys Zora Quill", {}),
        ("Zora Quill buys an old mill after the river", {}),
        (TITLE, {"mentions": ()}),
    ],
    ids=["removed", "duplicate", "other language", "possessive", "late name", "background", "no name"],
)
def test_an_unsuitable_first_story_loses_to_the_second(title, fields):
    first = make_tagged_story("first", title, 1, **fields)
    assert (
        choose_title([first, make_tagged_story("second", TITLE, 2), make_tagged_story("third", TITLE, 3)]).id
        == "second"
    )


def test_a_thread_with_only_withdrawn_stories_still_has_a_title():
    assert choose_title([make_tagged_story("gone", TITLE, 1, removed=day(5))]).id == "gone"


def test_a_headline_with_the_main_happening_is_preferred():
    title = "Zora Quill is sued by her gardener"
    stories = [make_tagged_story("plain", title, 1), make_tagged_story("news", title, 2, happenings=("law", "lawsuit"))]
    assert choose_title(stories).id == "news"
