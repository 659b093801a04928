"""A digest is the same whichever backend stores the stories."""

from datetime import timedelta
from secrets import token_hex

import pytest

from aggregator.digest import FORMATS, render
from aggregator.index import Index, open_index
from aggregator.model import Notice
from tests.support.digests import compose_digest, make_daily_stories, make_story_about
from tests.support.durations import DAY
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import make_outlet_story, store_as_event


def fill(index: Index) -> None:
    """An event of two days, a celebrity who trends, one who is back, a newcomer, a correction."""
    hour, who = timedelta(hours=1), (ODALYS,)
    begun = make_outlet_story("quay", NOON - DAY, people=who), make_outlet_story("dock", NOON - DAY + hour, people=who)
    fixed = make_outlet_story("pier", people=who, notices=(Notice("correction", "Correction: It was Friday."),))
    store_as_event(index, *begun, make_outlet_story("port", people=who), fixed)
    index.put([*make_daily_stories("Odalys Merrowick"), *make_daily_stories("Wrenna Foxglove")])
    index.put([make_story_about("Tavian Brightwater", 0, NOON - 40 * DAY), make_story_about("Tavian Brightwater", 1)])
    index.put([make_story_about("Odalys Merrowick", n, site=f"site{n}", newcomer="Ida Umber") for n in range(9)])


@pytest.mark.elasticsearch
def test_both_backends_give_the_same_digest(index: Index, elasticsearch: str) -> None:
    other = open_index(f"{elasticsearch}/digest-{token_hex(4)}")
    fill(index)
    fill(other)
    ours, theirs = compose_digest(index), compose_digest(other)
    other.close()
    assert all((any(event.first for event in ours.events), ours.trends, ours.returns, ours.newcomers, ours.changes))
    assert [render(ours, form) for form in FORMATS] == [render(theirs, form) for form in FORMATS]
