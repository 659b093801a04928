"""What watches send when stories are followed up, rewritten, copied and retracted."""

from dataclasses import replace

import pytest

from aggregator.model import HEADLINE
from tests.support.durations import HOUR
from tests.support.follow_ups import DEATH, HOSPITAL, make_report, retract
from tests.support.newsroom import NOON
from tests.support.stories import unique_body

pytestmark = pytest.mark.usefixtures("small_gazetteer")

QUERY = "title:merrowick"
MORNING = 20  # hours after noon


def check(subscriber, hours, *stories):
    """Store the stories, check the watches, and return the new alerts."""
    known = len(subscriber.messages())
    subscriber.index.put(stories)
    assert not subscriber.check(NOON + hours * HOUR).faults
    return [(alert["title"], alert["urgency"]) for sent in subscriber.messages()[known:] for alert in sent["alerts"]]


@pytest.mark.parametrize(("pace", "urgency"), [("15m", ""), ("urgent", "death")])
@pytest.mark.parametrize("slug", ["latest", "death"], ids=["rewritten", "followed up"])
@pytest.mark.parametrize("hours", [22, 70])
def test_a_death_after_a_reported_illness_is_sent_once(subscriber, pace, urgency, slug, hours):
    subscriber.watch(query=QUERY, pace=pace)
    assert check(subscriber, MORNING, make_report(HOSPITAL)) == [(HOSPITAL[0], "")]
    assert check(subscriber, hours, make_report(DEATH, hours, slug=slug)) == [(DEATH[0], urgency)]
    reworded = make_report(("Odalys Merrowick dead at 78", DEATH[1]), hours + 1, slug=slug)
    assert check(subscriber, hours + 24, reworded) == []


def test_a_story_from_before_the_watch_is_sent_when_it_is_rewritten(subscriber):
    subscriber.watch(query=QUERY, pace="urgent")
    assert check(subscriber, 0, make_report(HOSPITAL, -5)) == []
    assert check(subscriber, 1, make_report(DEATH, 1)) == [(DEATH[0], "death")]


def test_a_headline_story_is_sent_again_when_its_headline_reports_a_death(subscriber):
    subscriber.watch(query=QUERY)
    for hours, news in enumerate((HOSPITAL, DEATH)):
        assert check(subscriber, hours, replace(make_report(news, hours), kind=HEADLINE, body="")) == [(news[0], "")]


def test_a_reworded_headline_sends_nothing(subscriber):
    subscriber.watch(query=QUERY)
    check(subscriber, 0, make_report(HOSPITAL))
    assert check(subscriber, 1, make_report(("Shock tumble won't stop brave Odalys Merrowick", HOSPITAL[1]), 1)) == []


@pytest.mark.parametrize("slug", ["latest", "other"])
def test_an_outlet_that_takes_its_story_back_is_an_update(subscriber, slug):
    subscriber.watch(query=QUERY)
    check(subscriber, 0, make_report(HOSPITAL))
    news = ("Odalys Merrowick is not in hospital", "It was her understudy who fell, the theatre said.")
    assert check(subscriber, 3, make_report(news, 3, slug=slug)) == [(news[0], "")]


def test_a_copy_of_a_retracted_story_is_not_sent(subscriber):
    subscriber.watch(query=QUERY, pace="urgent")
    check(subscriber, 1, make_report(HOSPITAL), make_report(HOSPITAL, 1, "port"))
    assert check(subscriber, MORNING, retract(make_report(HOSPITAL), 2)) == []


@pytest.mark.parametrize(("query", "site"), [(QUERY, "quay"), ("site:port", "quay"), ("site:port", "port")])
def test_the_retraction_of_an_urgent_alert_is_sent_at_once(subscriber, query, site):
    subscriber.watch(query=query, pace="urgent")
    stories = {"quay": make_report(DEATH), "port": make_report(DEATH, 1, "port")}
    assert check(subscriber, 1, *stories.values()) == [(DEATH[0], "death")]
    assert check(subscriber, 2, retract(stories[site], 2)) == [(DEATH[0], "retraction")]
    assert "retracted its story" in subscriber.messages()[-1]["subject"]
    assert check(subscriber, MORNING) == []


def test_one_death_in_many_events_is_one_urgent_alert(subscriber):
    subscriber.watch(query=QUERY, pace="urgent")
    sites = [f"site{letter}" for letter in "abcdef"]
    stories = [replace(make_report(DEATH, 0, site), body=unique_body(site), keys=(), profile=None) for site in sites]
    assert check(subscriber, 1, *stories[:4]) == [(DEATH[0], "death")]
    assert check(subscriber, 2, *stories[4:]) == []
