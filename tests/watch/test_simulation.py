"""The simulation of the messages that a watch would have sent last week."""

from dataclasses import replace

import pytest

from aggregator.index.query.nodes import Words
from aggregator.watch import Watch, backtest
from aggregator.watch.backtest import simulate_last_week
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story

WATCH = Watch("harbour", "title:tells", ("feed",), NOON)
MORNING = NOON + 20 * HOUR
LAWSUIT = tag_and_label(make_outlet_story("court", NOON + HOUR, title="Odalys sued by landlord, tells friend"))


def simulate(index, stories, **fields):
    """Simulate the week with each story in an event of its own, unless it has a cluster."""
    index.load([replace(story, cluster=story.cluster or story.id) for story in stories])
    index.refresh()
    return simulate_last_week(index, replace(WATCH, **fields), Words("tells"), NOON + 2 * DAY)


def list_messages(week):
    return [(message.at, [story.site for story in message.stories]) for message in week.messages]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, [(NOON, ["quay"]), (NOON + 30 * MINUTE, ["port"])]),
        ({"pace": "hourly"}, [(NOON, ["quay"]), (NOON + HOUR, ["port"])]),
        ({"quiet": "11:00-14:00"}, [(NOON + 2 * HOUR, ["quay", "port"])]),
        ({"pace": "digest"}, [(MORNING, ["quay", "port"])]),
        ({"pace": "urgent"}, [(MORNING, ["quay", "port"])]),
    ],
)
def test_the_pace_and_the_quiet_hours_decide_when_messages_are_sent(index, fields, expected):
    week = simulate(index, [make_outlet_story("quay"), make_outlet_story("port", NOON + 20 * MINUTE)], **fields)
    assert list_messages(week) == expected


def test_later_stories_of_a_reported_event_and_withdrawn_stories_are_left_out(index):
    first = make_outlet_story("quay")
    later = make_outlet_story("port", NOON + HOUR, cluster=first.id)
    week = simulate(index, [first, later, make_outlet_story("gone", removed=NOON)])
    assert list_messages(week) == [(NOON, ["quay"])]


def test_an_urgent_watch_sends_grave_news_at_once(index):
    week = simulate(index, [make_outlet_story("quay"), LAWSUIT], pace="urgent")
    assert list_messages(week) == [(NOON + HOUR, ["court"]), (MORNING, ["quay"])]
    assert [message.is_urgent for message in week.messages] == [True, False]
    assert not any(message.is_spike for message in week.messages)


def test_a_digest_watch_holds_grave_news_until_the_morning(index):
    assert list_messages(simulate(index, [LAWSUIT], pace="digest")) == [(MORNING, ["court"])]


def test_an_urgent_watch_sends_a_spike_at_once(index):
    usual = [make_outlet_story(f"old{n}", NOON - 2 * DAY, title="Other news") for n in range(20)]
    week = simulate(index, [*usual, *(make_outlet_story(f"site{n}") for n in range(5))], pace="urgent")
    assert [message.at for message in week.messages if message.is_spike] == [NOON]


@pytest.mark.parametrize(("stories", "is_cut"), [(2, False), (3, True)])
def test_a_week_with_too_many_stories_is_cut(index, monkeypatch, stories, is_cut):
    monkeypatch.setattr(backtest, "MAX_SIMULATED_STORIES", 2)
    week = simulate(index, [make_outlet_story(f"site{n}") for n in range(stories)])
    assert week.events == 2
    assert week.is_cut is is_cut
