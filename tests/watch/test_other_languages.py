"""The topics of headlines that are not English serve watches, but make no alert urgent."""

import pytest

from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")

GERMAN = tag_and_label(make_outlet_story("kai", title="Odalys am Hafen festgenommen", language="de"))
ENGLISH = tag_and_label(make_outlet_story("quay", NOON + HOUR, title="Odalys arrested at the harbour"))


def test_an_arrest_in_a_german_headline_waits_for_the_morning(subscriber: Subscriber) -> None:
    subscriber.watch(query="happening:arrest", pace="urgent")
    subscriber.index.put([GERMAN])
    assert subscriber.check(NOON + MINUTE).told == 0
    subscriber.check(NOON + DAY)
    assert subscriber.titles() == [[GERMAN.title]]


@pytest.mark.parametrize(("pace", "urgency"), [("urgent", "arrest"), ("15m", "")])
def test_the_first_english_report_is_sent_after_a_german_one(subscriber: Subscriber, pace: str, urgency: str) -> None:
    subscriber.watch(query="Odalys OR Sängerin", pace=pace)
    subscriber.index.put([GERMAN])
    subscriber.check(NOON + MINUTE)
    store_as_event(subscriber.index, GERMAN, ENGLISH)
    subscriber.check(NOON + 2 * HOUR)
    (alert,) = subscriber.messages()[-1]["alerts"]
    assert (alert["title"], alert["urgency"]) == (ENGLISH.title, urgency)


@pytest.mark.parametrize(
    ("first", "count"), [("Odalys im Krankenhaus", 2), ("Ganz Hamburg trauert um die Sängerin", 1)]
)
def test_a_german_report_is_an_update_only_if_its_topic_is_new(subscriber: Subscriber, first: str, count: int) -> None:
    earlier = tag_and_label(make_outlet_story("kai", title=first, language="de"))
    later = tag_and_label(make_outlet_story("mole", NOON + HOUR, title="Odalys ist tot", language="de"))
    subscriber.watch(query="Odalys OR Sängerin")
    subscriber.index.put([earlier])
    subscriber.check(NOON + MINUTE)
    store_as_event(subscriber.index, earlier, later)
    subscriber.check(NOON + 2 * HOUR)
    assert len(subscriber.messages()) == count
