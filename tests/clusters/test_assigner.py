from dataclasses import replace
from datetime import timedelta

from aggregator.clusters import assign_events
from tests.clusters.events import BAKERY, TRIAL, story

STREAM = [story(event, seed, after=timedelta(hours=9 * seed)) for seed in range(9) for event in (BAKERY, TRIAL)]


def test_stories_of_several_days_have_one_id_for_each_event() -> None:
    assert assign_events(STREAM) == {one.id: f"{one.id[:-1]}0" for one in STREAM}
    assert assign_events(reversed(STREAM)) == assign_events(STREAM)


def test_stories_without_a_date_join_those_that_have_one() -> None:
    undated = [replace(one, at=None) for one in STREAM[:4]]
    assert len(set(assign_events([*STREAM[4:], *undated]).values())) == 2
