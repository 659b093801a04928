from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import compose, gather
from aggregator.digest.live import find_top_events as found
from aggregator.index import Index
from aggregator.search.ranking import candidates
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.utils.days import Clock
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import make_outlet_story, store_as_event

CLOCK = Clock(ZoneInfo("UTC"), NOON + timedelta(hours=6))


def test_the_top_events_are_the_first_events_of_the_full_digest(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(candidates, "MAX_CANDIDATES", 2)
    monkeypatch.setattr("aggregator.digest.building.events.MIN_WEIGHT", 0)
    store_as_event(
        index,
        make_outlet_story("dock", people=()),
        make_outlet_story("pier", people=()),
        make_outlet_story("mole", people=()),
    )
    index.put([make_outlet_story(site, people=()) for site in ("quay", "port", "reef")])
    index.put([make_outlet_story("cove", NOON - timedelta(hours=1), people=(ODALYS,))])
    index.refresh()
    reader = ReaderProfile(followed={ODALYS.id})
    top_events = found(index, NOON.date(), CLOCK, reader)
    assert len(top_events.clusters) == 3
    assert top_events.omitted == 2
    full = compose(index, gather(index, NOON.date(), CLOCK), per_person=0, reader=reader)
    short = compose(index, gather(index, NOON.date(), CLOCK, leading=top_events), per_person=0, reader=reader)
    assert short.events == full.events[:3]
    assert short.left_out == 2
