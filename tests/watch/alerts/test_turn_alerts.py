"""The order of the alerts in a message."""

from dataclasses import replace

import pytest

from aggregator.model import Notice, Story
from tests.support.digests import with_evidence
from tests.support.durations import HOUR
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

LATER = NOON + 2 * HOUR
RUMOUR = make_outlet_story("quay", title="Odalys Merrowick is selling her bakery")
DENIAL = with_evidence(
    make_outlet_story("port", LATER, title="Odalys Merrowick speaks about her bakery"),
    "denial",
    "Merrowick denied that the bakery is for sale.",
)
REVERSAL = make_outlet_story("port", LATER, title="Odalys Merrowick calls off auction after neighbours protest")
HAT = [make_outlet_story(site, LATER, title="Odalys Merrowick wears a green hat") for site in ("pier", "dock", "mole")]
ARREST = tag_and_label(make_outlet_story("court", LATER, title="Odalys arrested in the harbour"))
RETRACTED = replace(RUMOUR, fetched=LATER, notices=(Notice("retraction", "This story has been retracted."),))
STATEMENT = with_evidence(DENIAL, "on_record", "Merrowick confirmed the sale.", "Merrowick")

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def list_second_message(subscriber: Subscriber, *later: Story) -> list[str]:
    """Report the rumour, and add stories to its event and a lesser event. Return the titles of the next message."""
    subscriber.watch(query="title:Odalys")
    store_as_event(subscriber.index, RUMOUR)
    subscriber.check(NOON + HOUR)
    store_as_event(subscriber.index, RUMOUR, *(story for story in later if story is not ARREST))
    store_as_event(subscriber.index, *HAT)
    if ARREST in later:
        store_as_event(subscriber.index, ARREST)
    subscriber.check(LATER + HOUR)
    return subscriber.titles()[1]


@pytest.mark.parametrize("story", [DENIAL, REVERSAL])
def test_an_update_that_takes_news_back_goes_above_lesser_news(subscriber: Subscriber, story: Story) -> None:
    assert list_second_message(subscriber, story) == [story.title, HAT[0].title]
    assert subscriber.messages()[-1]["subject"] == f"harbour: 2 events: update: {story.title}"


def test_major_news_stays_above_a_denial(subscriber: Subscriber) -> None:
    assert list_second_message(subscriber, DENIAL, ARREST) == [ARREST.title, DENIAL.title, HAT[0].title]


def test_another_update_stays_below_new_events(subscriber: Subscriber) -> None:
    assert list_second_message(subscriber, STATEMENT) == [HAT[0].title, STATEMENT.title]


@pytest.mark.parametrize("others", [(), (STATEMENT,)])
def test_a_retraction_goes_above_lesser_news_and_gives_the_subject(subscriber: Subscriber, others) -> None:
    assert list_second_message(subscriber, RETRACTED, *others) == [RUMOUR.title, HAT[0].title]
    assert "retracted its story" in subscriber.messages()[-1]["subject"]


def test_major_news_stays_above_a_retraction(subscriber: Subscriber) -> None:
    assert list_second_message(subscriber, RETRACTED, ARREST) == [ARREST.title, RUMOUR.title, HAT[0].title]


def test_a_new_event_with_a_denial_goes_above_one_with_more_outlets(subscriber: Subscriber) -> None:
    subscriber.watch(query="title:Odalys")
    store_as_event(subscriber.index, *HAT)
    store_as_event(subscriber.index, DENIAL)
    subscriber.check(LATER + HOUR)
    assert subscriber.titles() == [[DENIAL.title, HAT[0].title]]
