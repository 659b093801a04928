"""A change of a watch's query loses nothing that was waiting, and brings no old news of whatever was added."""

import pytest

from aggregator.watch.store import update_watch
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, make_digest_service, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
QUIET = "11:00-18:00"
EVENING = NOON + 7 * HOUR


def change_query(subscriber, query, now):
    update_watch(subscriber.index, "harbour", lambda watch: watch.with_query(query, now))


def publish(subscriber, at, *sites):
    subscriber.index.put([make_outlet_story(site, at, slug=f"news{at:%d%H}") for site in sites])


def list_alerted(subscriber):
    return sorted(title.split()[0] for titles in subscriber.titles() for title in titles)


@pytest.mark.parametrize("fields", [{"pace": "urgent"}, {"quiet": QUIET}])
def test_the_waiting_alerts_that_both_queries_match_are_sent_once(subscriber, fields):
    subscriber.watch(query="title:quay OR title:pier", **fields)
    publish(subscriber, NOON, "quay", "pier", "port")
    subscriber.check(NOON + HOUR)
    assert not subscriber.messages()
    change_query(subscriber, "title:quay OR title:port OR title:dock", NOON + 2 * HOUR)
    publish(subscriber, NOON + 3 * HOUR, "dock")
    for now in (NOON + 4 * HOUR, NOON + 21 * HOUR, NOON + 45 * HOUR):
        subscriber.check(now)
    assert list_alerted(subscriber) == ["dock", "quay"]


def test_a_story_must_match_the_query_of_its_time(subscriber):
    subscriber.watch(query="title:quay", quiet=QUIET)
    publish(subscriber, NOON, "quay", "port")
    change_query(subscriber, "title:quay OR title:port OR title:pier", NOON + HOUR)
    publish(subscriber, NOON + 2 * HOUR, "pier", "dock")
    change_query(subscriber, "title:tells", NOON + 3 * HOUR)
    subscriber.check(EVENING)
    assert list_alerted(subscriber) == ["pier", "quay"]


def test_a_change_under_a_wrong_clock_holds_no_news_back(subscriber):
    subscriber.watch(query="title:quay")
    change_query(subscriber, "title:port", NOON + 400 * DAY)
    subscriber.check(NOON - HOUR / 2)
    publish(subscriber, NOON, "port")
    subscriber.check()
    assert list_alerted(subscriber) == ["port"]


def test_a_due_report_is_sent_with_the_new_query(subscriber):
    monday = NOON + 3 * DAY
    subscriber.watch(query="title:quay", pace="weekly")
    publish(subscriber, NOON, "quay", "port")
    change_query(subscriber, "title:tells", monday)
    subscriber.check(monday + HOUR)
    (message,) = subscriber.messages()
    assert message["report"]["people"][0]["totals"]["stories"] == 2


@pytest.mark.parametrize(("quiet_days", "expected"), [(0, ["pier", "port", "quay"]), (2, ["pier"])])
def test_missed_days_are_sent_with_the_new_query_but_not_those_that_were_empty(subscriber, quiet_days, expected):
    def send(day):
        list(send_all_due(make_digest_service(subscriber, NEXT_MORNING + day * DAY, digest_to=())))

    subscriber.watch(query="title:dock", pace="digest")
    publish(subscriber, NOON, "dock")
    for day, site in enumerate(("quay", "port", "pier"), start=1):
        publish(subscriber, NOON + day * DAY, site)
    for day in range(1 + quiet_days):
        send(day)
    change_query(subscriber, "title:tells", NEXT_MORNING + 3 * DAY - HOUR)
    send(3)
    _, last = subscriber.messages()
    assert sorted(event["lead"]["outlet"] for event in last["digest"]["events"]) == expected
