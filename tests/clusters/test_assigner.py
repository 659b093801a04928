from dataclasses import replace
from datetime import timedelta

from aggregator.clusters import assign_events
from tests.support.cluster_inputs import BAKERY, TRIAL, make_cluster_input

STREAM = [
    make_cluster_input(event, seed, after=timedelta(hours=9 * seed)) for seed in range(9) for event in (BAKERY, TRIAL)
]


def test_stories_of_several_days_have_one_id_for_each_event() -> None:
    assert assign_events(STREAM) == {story.id: f"{story.id[:-1]}0" for story in STREAM}
    assert assign_events(reversed(STREAM)) == assign_events(STREAM)


def test_undated_stories_join_the_events_of_dated_ones() -> None:
    undated = [replace(story, at=None) for story in STREAM[:4]]
    assert len(set(assign_events([*STREAM[4:], *undated]).values())) == 2
