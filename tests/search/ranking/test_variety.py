"""The order of a list of events about one person."""

import pytest

from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.variety import SHARED_WORD_FACTOR, SHORT_LIST_WORD_FACTOR, vary
from tests.support.headlines import make_tagged_story

TITLE = "Zora Quill buys an old mill by the river"


@pytest.mark.parametrize(("by_wording", "factor"), [(False, SHARED_WORD_FACTOR), (True, SHORT_LIST_WORD_FACTOR)])
def test_a_word_shared_with_an_earlier_headline_reduces_the_weight(by_wording, factor):
    stories = make_tagged_story("a", TITLE, 1), make_tagged_story("b", "Zora Quill paints her mill", 1)
    events = vary([WeightedEvent((story,), 1) for story in stories], by_wording=by_wording)
    assert [event.weight for event in events] == [1, factor]


def test_the_lead_story_is_moved_to_the_front():
    stories = make_tagged_story("teaser", "Why Zora Quill needs a mill", 1), make_tagged_story("lead", TITLE, 2)
    (event,) = vary([WeightedEvent(stories, 1)])
    assert [story.id for story in event.stories] == ["lead", "teaser"]
