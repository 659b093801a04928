"""The topics of headlines that are not English serve watches, but make no alert urgent."""

import asyncio
from dataclasses import replace
from unittest.mock import Mock, patch

import pytest
import time_machine

from aggregator.index.retag_queue import RetagTask, add_task
from aggregator.model import Page
from aggregator.pipeline.edit_check import EditChecker
from aggregator.pipeline.item import Item
from aggregator.pipeline.reprocess.retag_job import QueueRetagger
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")

GERMAN = tag_and_label(make_outlet_story("kai", title="Odalys am Hafen festgenommen", language="de"))
ENGLISH = tag_and_label(make_outlet_story("quay", NOON + HOUR, title="Odalys arrested at the harbour"))


def store_without_topics(subscriber: Subscriber) -> None:
    with patch("aggregator.happenings.labels.detect_in_language", return_value=()):  # as before its patterns existed
        subscriber.index.put([GERMAN])
    subscriber.index.refresh()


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
    ("topic", "german", "english"),
    [
        ("death", "Odalys ist tot", "Odalys dies at 81"),
        ("death", "Odalys ist tot", "Is Odalys dead? You won't believe this"),
        ("health", "Odalys im Krankenhaus", "Odalys in hospital"),
    ],
)
def test_a_watch_of_a_topic_gets_one_english_headline_after_a_german_one(
    subscriber: Subscriber, topic: str, german: str, english: str
) -> None:
    subscriber.watch(query=f"happening:{topic}")
    stories = []
    for hour, (language, title) in enumerate([("de", german), ("en", english), ("en", english)]):
        at = NOON + hour * HOUR
        stories.append(tag_and_label(make_outlet_story(f"site{hour}", at, title=title, language=language)))
        store_as_event(subscriber.index, *stories)
        subscriber.check(at + MINUTE)
    assert subscriber.titles() == [[german], [english]]


@pytest.mark.parametrize(("query", "count"), [("happening:arrest", 0), ("happening:arrest OR Hafen", 1)])
def test_a_topic_that_an_old_story_gains_in_a_recheck_is_no_news(
    subscriber: Subscriber, query: str, count: int
) -> None:
    subscriber.watch(query=query)
    store_without_topics(subscriber)
    page = Page(GERMAN.url, b"", GERMAN.site, NOON + DAY)
    item = replace(Item.of(page), story=replace(GERMAN, fetched=page.fetched))
    checker = EditChecker(subscriber.index, Mock(), subscriber.folder, subscriber.config)
    with time_machine.travel(page.fetched):
        subscriber.index.put([asyncio.run(checker.check(item))])
    assert subscriber.check(NOON + DAY + MINUTE).told == count


def test_a_topic_that_an_old_story_gains_with_a_change_of_people_is_no_news(subscriber: Subscriber) -> None:
    subscriber.watch(query="happening:arrest")
    store_without_topics(subscriber)
    add_task(subscriber.index, "odalys", RetagTask(names=("Odalys",)))
    with time_machine.travel(NOON + DAY):
        QueueRetagger(subscriber.index, subscriber.config).run_batch(NOON + DAY)
    assert "arrest" in subscriber.index.get([GERMAN.id])[0].happenings
    assert subscriber.check(NOON + DAY + MINUTE).told == 0


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("de", "Familie dementiert: Odalys lebt"),
        ("en", "Odalys is alive, family denies death hoax"),
        ("en", "Odalys dies at 81"),
    ],
)
def test_a_german_death_gives_way_to_a_stored_denial_or_english_report(
    subscriber: Subscriber, language: str, title: str
) -> None:
    subscriber.watch(query="happening:death")
    death = make_outlet_story("kai", title="Odalys ist tot", language="de")
    later = [make_outlet_story(site, NOON + MINUTE, title=title, language=language) for site in ("mole", "quay")]
    store_as_event(subscriber.index, *map(tag_and_label, (death, *later)))
    subscriber.check(NOON + HOUR)
    assert subscriber.titles() == [[title]]
