"""One text on several sites is one report."""

from dataclasses import replace

import pytest

from aggregator.digest.building.old_news import drop_old_news
from aggregator.index.query.nodes import Everything
from aggregator.people import Gazetteer
from aggregator.search.ranking.candidates import estimate_weights
from aggregator.search.ranking.current import find_current_events
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.interest import weigh_by_interest
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.search.ranking.weight import news_weight
from tests.support.durations import HOUR
from tests.support.headlines import make_tagged_story

ORIGINAL = make_tagged_story("mill", "Zora Quill buys an old mill by the river", 0)
COPIES = tuple(make_tagged_story(id, ORIGINAL.title, 0, "mill", duplicate_of="mill") for id in "ab")
REPORTS = tuple(make_tagged_story(id, "Zora Quill opens a bakery in the harbour", 0, "bakery") for id in "cd")


@pytest.mark.parametrize("stories", [(ORIGINAL, *COPIES), COPIES])
def test_copies_weigh_as_much_as_their_original(stories):
    assert news_weight(stories) == news_weight([ORIGINAL])


def test_copies_add_no_interest():
    reader = ReaderProfile(famous={"zora-quill"}, gazetteer=Gazetteer.of([]))
    alone, copied = WeightedEvent((ORIGINAL,), 3), WeightedEvent((ORIGINAL, *COPIES), 3)
    assert weigh_by_interest(copied, reader) == weigh_by_interest(alone, reader)


def test_two_reports_come_before_three_copies_in_a_search(index):
    index.load([ORIGINAL, *COPIES, *REPORTS])
    index.refresh()
    assert estimate_weights(index, Everything(), index.top_values(Everything(), "cluster", 9)) == {
        "bakery": 2,
        "mill": 1,
    }
    events = find_current_events(index, ["zora-quill"], ORIGINAL.time + HOUR)
    assert [event.id for event in events] == ["bakery", "mill"]


def test_copies_are_not_outlets_that_agree_on_a_development():
    shown = replace(REPORTS[0], cluster="mill")
    assert not list(drop_old_news([WeightedEvent((ORIGINAL, *COPIES), 1, id="mill")], [shown]))
