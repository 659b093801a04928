"""A digest is the same whichever backend stores the stories."""

from contextlib import closing
from datetime import timedelta
from secrets import token_hex

import pytest

from aggregator.digest import render
from aggregator.digest.building.updates import update_edition
from aggregator.digest.formats import FILE_FORMATS
from aggregator.index import Index, open_index
from aggregator.model import Notice
from tests.support.digests import compose_digest, make_daily_stories, make_story_about
from tests.support.durations import DAY
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import ARREST, CLAIM, DENIAL, NIGHT, make_report
from tests.support.watches import NEXT_MORNING, make_outlet_story, store_as_event


def add_sample_stories(index: Index) -> None:
    """Store a two-day event with a correction, a trending person, a comeback and a newcomer."""
    hour, people = timedelta(hours=1), (ODALYS,)
    earlier = (
        make_outlet_story("quay", NOON - DAY, people=people),
        make_outlet_story("dock", NOON - DAY + hour, people=people),
    )
    corrected = make_outlet_story("pier", people=people, notices=(Notice("correction", "Correction: It was Friday."),))
    store_as_event(index, *earlier, make_outlet_story("port", people=people), corrected)
    index.put([*make_daily_stories("Odalys Merrowick"), *make_daily_stories("Wrenna Foxglove")])
    index.put([make_story_about("Tavian Brightwater", 0, NOON - 40 * DAY), make_story_about("Tavian Brightwater", 1)])
    index.put([make_story_about("Odalys Merrowick", n, site=f"site{n}", newcomer="Ida Umber") for n in range(9)])


@pytest.mark.elasticsearch
def test_both_backends_give_the_same_digest(index: Index, elasticsearch: str) -> None:
    server_index = open_index(f"{elasticsearch}/digest-{token_hex(4)}")
    add_sample_stories(index)
    add_sample_stories(server_index)
    embedded, remote = compose_digest(index), compose_digest(server_index)
    server_index.close()
    assert any(event.first for event in embedded.events)
    assert embedded.trends
    assert embedded.returns
    assert embedded.newcomers
    assert embedded.changes
    assert [render(embedded, form) for form in FILE_FORMATS] == [render(remote, form) for form in FILE_FORMATS]


@pytest.mark.elasticsearch
def test_the_news_of_the_night_is_found_on_elasticsearch(elasticsearch: str) -> None:
    with closing(open_index(f"{elasticsearch}/digest-{token_hex(4)}")) as index:
        store_as_event(index, make_report("quay", CLAIM), make_report("port", DENIAL, NIGHT))
        edition = update_edition(index, compose_digest(index, make_report("pier", ARREST, NIGHT)), NEXT_MORNING)
    assert [update.title for update in edition.events[0].updates] == [DENIAL]
    assert [brief.title for brief in edition.since_midnight] == [ARREST]
