"""Stories that match a watch only after they were tagged again are not reported."""

from dataclasses import replace

import pytest
import time_machine

from aggregator.watch.alerts.muting import WatchBusy, mute_checked_stories, mute_events, mute_new_matches
from aggregator.watch.state import ClaimedWatch, load_state
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

STORY = make_outlet_story("quay")


def mute(subscriber, now=NOON):
    """Store and mute STORY, and return the events that the watch counts as checked."""
    subscriber.index.put([STORY])
    subscriber.index.refresh()
    mute_events(subscriber.index, subscriber.config, [STORY], now)
    return load_state(subscriber.index, "harbour").states


@pytest.mark.parametrize(("query", "muted"), [("title:tells", set()), ("title:nothing", {STORY.id})])
def test_only_events_that_do_not_match_yet_are_muted(subscriber, query, muted):
    subscriber.watch(query=query)
    assert mute(subscriber).keys() == muted


def test_an_event_that_was_checked_before_keeps_its_fingerprint(subscriber):
    subscriber.watch(query="title:nothing")
    claimed = ClaimedWatch.claim(subscriber.index, "harbour", NOON)
    claimed.update_state(lambda state: state.with_fingerprints({STORY.id: "earlier"}))
    claimed.release()
    assert mute(subscriber) == {STORY.id: "earlier"}


@pytest.mark.parametrize(("query", "titles"), [("marmalade", []), ("title:tells", [[STORY.title]])])
def test_further_pages_cause_no_alert_and_stop_none_that_was_due(subscriber, query, titles):
    subscriber.watch(query=query)
    store_as_event(subscriber.index, STORY)
    with time_machine.travel(NOON):
        mute_new_matches(subscriber.index, subscriber.config, STORY)
    store_as_event(subscriber.index, replace(STORY, body=f"{STORY.body} She sells marmalade.", text_hash="whole"))
    subscriber.check(NOON + DAY)
    assert subscriber.titles() == titles


def test_a_busy_watch_raises_an_error_unless_the_stories_are_too_old_to_be_reported(subscriber):
    subscriber.watch()
    ClaimedWatch.claim(subscriber.index, "harbour", NOON + 2 * DAY)
    with pytest.raises(WatchBusy):
        mute(subscriber, NOON + 2 * DAY)
    assert mute(subscriber, NOON + 2.001 * DAY) == {}


def test_a_checked_story_is_not_reported_when_it_leaves_its_event_but_an_unchecked_one_is(subscriber):
    index, repeat, unchecked = subscriber.index, make_outlet_story("port"), make_outlet_story("pier")
    subscriber.watch()
    index.put([STORY])
    subscriber.check(NOON)
    store_as_event(index, STORY, repeat)
    subscriber.check()
    store_as_event(index, unchecked)
    mute_checked_stories(index, NOON + DAY)
    index.regroup({repeat.id: repeat.id})
    subscriber.check(NOON + DAY)
    assert subscriber.titles() == [[STORY.title], [unchecked.title]]
