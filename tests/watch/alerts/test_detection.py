"""Which stories give an alert, and what the alert contains."""

from dataclasses import replace

import pytest

from aggregator.index.query.nodes import Words
from aggregator.model import Absence, Revision
from aggregator.watch import Watch
from aggregator.watch.alerts.building import MAX_URL_CHARS
from aggregator.watch.alerts.detection import MAX_AGE, UPDATE_PERIOD, find_alerts, news_since
from aggregator.watch.alerts.event_loader import EventLoader
from aggregator.watch.bulletin import AlertHistory
from tests.support.digests import with_evidence
from tests.support.durations import HOUR, MINUTE
from tests.support.newsroom import BODY, NOON, ODALYS
from tests.support.watches import make_outlet_story, store_as_event

WATCH = Watch("harbour", "tells", ("feed",), NOON)


def detect(index, *stories, fingerprints=None):
    store_as_event(index, *stories)
    index.refresh()
    return find_alerts(EventLoader(index), WATCH, Words("tells"), AlertHistory(()), fingerprints or {}, NOON + HOUR)


@pytest.mark.parametrize(
    ("fields", "alerts"),
    [
        ({}, 1),
        ({"first_seen": NOON - MINUTE}, 0),
        ({"published": NOON - MAX_AGE}, 1),
        ({"published": NOON - MAX_AGE - MINUTE}, 0),
    ],
)
def test_a_story_must_be_recent_and_first_seen_since_the_watch_started(index, fields, alerts):
    assert len(detect(index, make_outlet_story("quay", **fields)).alerts) == alerts


def test_an_unchanged_event_is_skipped(index):
    story = make_outlet_story("quay")
    assert detect(index, story, fingerprints=detect(index, story).states).alerts == ()


def test_an_alert_has_the_subjects_and_an_excerpt_of_its_story(index):
    (alert,) = detect(index, make_outlet_story("quay", title="She tells of her small bakery", body=BODY)).alerts
    assert alert.people == (ODALYS.name,)
    assert alert.excerpt == "Odalys Merrowick opened a small bakery in the harbour on Friday."
    assert alert.broke == ""


def test_a_promotion_does_not_count_as_an_outlet_of_the_event(index):
    (alert,) = detect(index, make_outlet_story("quay"), make_outlet_story("shop", promotion="sponsored")).alerts
    assert alert.outlets == 1


def test_the_alert_links_to_a_story_that_matches_the_query(index):
    better = make_outlet_story("port", title="Odalys Merrowick opens a bakery by the harbour")
    (alert,) = detect(index, better, make_outlet_story("quay")).alerts
    assert alert.title == "quay tells"


@pytest.mark.parametrize(("length", "has_url"), [(MAX_URL_CHARS, True), (MAX_URL_CHARS + 1, False)])
def test_an_overlong_url_is_left_out(index, length, has_url):
    url = "https://www.quay.example/".ljust(length, "a")
    (alert,) = detect(index, make_outlet_story("quay", url=url)).alerts
    assert alert.url == (url if has_url else "")


@pytest.mark.parametrize(("since", "is_new"), [(NOON + HOUR, True), (NOON + HOUR + MINUTE, False), (NOON, False)])
def test_a_removal_is_news_if_it_happened_since_the_reader_knew_the_event(index, since, is_new):
    story = make_outlet_story("quay", absences=(Absence(NOON + HOUR, "http 410"),))
    store_as_event(index, story, make_outlet_story("shop", promotion="sponsored", absences=story.absences))
    facts = news_since(EventLoader(index), story.id, since)
    assert [fact.text for fact in facts] == (["quay took its story down"] if is_new else [])


@pytest.mark.parametrize(("edited", "alerts"), [(NOON, 1), (NOON - MINUTE, 0)])
def test_a_denial_added_to_an_older_story_is_an_update_if_the_watch_had_started(index, edited, alerts):
    old = make_outlet_story("quay", NOON - 2 * HOUR)
    revision = Revision(1, old.fetched, old.title, old.body, old.text_hash)
    denial = replace(with_evidence(old, "denial", "She denied it."), revisions=(revision,), revised=edited)
    index.load([replace(story, cluster=old.id) for story in (denial, make_outlet_story("port"))])
    index.refresh()
    result = find_alerts(EventLoader(index), WATCH, Words("tells"), AlertHistory(()), {}, NOON + HOUR)
    assert len(result.alerts) == alerts


@pytest.mark.parametrize(("later", "alerts"), [(UPDATE_PERIOD, 1), (UPDATE_PERIOD + MINUTE, 0)])
def test_a_reported_event_is_checked_for_updates_for_a_week(subscriber, later, alerts):
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(NOON)
    subscriber.index.put([make_outlet_story("quay", absences=(Absence(NOON + later, "http 410"),))])
    assert subscriber.check(NOON + later).told == alerts
