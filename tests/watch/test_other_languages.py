"""The topics of headlines that are not English serve watches, but make no alert urgent."""

import asyncio
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path
from unittest.mock import Mock, patch

import pytest
import time_machine

from aggregator.index import open_index
from aggregator.index.embedded.maintenance import EmbeddedMaintenance
from aggregator.index.retag_queue import UPGRADE, RetagTask, add_task
from aggregator.model import Page, Story
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.rechecks.edit_check import EditChecker
from aggregator.watch.alerts.muting import mute_new_matches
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


@pytest.mark.parametrize("title", [GERMAN.title, f"{GERMAN.title}!"])
@pytest.mark.parametrize(("query", "count"), [("happening:arrest", 0), ("happening:arrest OR Hafen", 1)])
def test_a_topic_that_an_old_story_gains_in_a_recheck_is_no_news(
    subscriber: Subscriber, query: str, count: int, title: str
) -> None:
    subscriber.watch(query=query)
    store_without_topics(subscriber)
    page = Page(GERMAN.url, b"", GERMAN.site, NOON + DAY)
    item = replace(Item.of(page), story=replace(GERMAN, fetched=page.fetched, title=title))
    mute = partial(mute_new_matches, subscriber.index, subscriber.config)
    checker = EditChecker(subscriber.index, Mock(), subscriber.folder, mute)
    with time_machine.travel(page.fetched):
        subscriber.index.put([asyncio.run(checker.check(item))])
    assert subscriber.check(NOON + DAY + MINUTE).told == count


@pytest.mark.parametrize("key", ["odalys", UPGRADE])
def test_a_topic_that_an_old_story_gains_in_retagging_is_no_news_even_after_an_edit(
    subscriber: Subscriber, key: str
) -> None:
    subscriber.watch(query="happening:arrest")
    store_without_topics(subscriber)
    add_task(subscriber.index, key, RetagTask(names=("Odalys",)))
    with time_machine.travel(NOON + DAY):
        QueueRetagger(subscriber.index, subscriber.config).run_batch(NOON + DAY)
    assert "arrest" in subscriber.index.get([GERMAN.id])[0].happenings
    assert subscriber.check(NOON + DAY + MINUTE).told == 0
    edited = replace(GERMAN, fetched=NOON + DAY + HOUR, body=f"{GERMAN.body} Es regnete.", text_hash="edited")
    subscriber.index.put([edited])
    assert subscriber.check(NOON + DAY + 2 * HOUR).told == 0


def test_a_rebuild_leaves_the_new_topics_to_the_job_that_mutes_them(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        store_without_topics(Mock(index=index))
        EmbeddedMaintenance(tmp_path).rebuild_fulltext(lambda message: None)
        assert index.get([GERMAN.id])[0].happenings == ()


def send_after_german_report(subscriber: Subscriber, query: str, title: str, *others: Story) -> str:
    """Return the headline of the only alert, after a German report and other stories of its event."""
    subscriber.watch(query=query)
    report = make_outlet_story("kai", title=title, language="de")
    store_as_event(subscriber.index, *map(tag_and_label, (report, *others)))
    subscriber.check(NOON + HOUR)
    ((sent,),) = subscriber.titles()
    return sent


def send_after_german_deaths(subscriber: Subscriber, query: str, language: str, title: str) -> str:
    """Return the headline of the only alert, after two reports of a death and a later story."""
    second = make_outlet_story("mole", title="Odalys ist tot", language="de")
    later = make_outlet_story("quay", NOON + MINUTE, title=title, language=language)
    return send_after_german_report(subscriber, query, second.title, second, later)


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("en", "Odalys is alive, family denies death hoax"),
        ("en", "Odalys is not dead, manager says"),
        ("en", "Odalys dies at 81"),
    ],
)
def test_german_deaths_give_way_to_a_stored_denial_or_english_report(
    subscriber: Subscriber, language: str, title: str
) -> None:
    assert send_after_german_deaths(subscriber, "happening:death", language, title) == title


@pytest.mark.parametrize(
    ("query", "language", "title"),
    [
        ("happening:death", "de", "Odalys soll ein Boot hinterlassen haben"),
        ("happening:death", "de", "Odalys: Ihre Musik lebt in uns weiter"),
        ("happening:death", "en", "Fans will never forget Odalys"),
        ("happening:death", "en", "Police deny foul play in Odalys case"),
        ("happening:death", "en", "Tavian is alive after Odalys boat crash"),
        ("happening:death OR Odalys", "en", "The ten best songs of Odalys"),
    ],
)
def test_german_deaths_give_way_to_no_other_story(
    subscriber: Subscriber, query: str, language: str, title: str
) -> None:
    assert send_after_german_deaths(subscriber, query, language, title) == "Odalys ist tot"


def test_a_german_death_gives_way_to_several_german_denials(subscriber: Subscriber) -> None:
    title = "Familie dementiert: Odalys lebt"
    later = [make_outlet_story(site, NOON + MINUTE, title=title, language="de") for site in ("mole", "quay")]
    assert send_after_german_report(subscriber, "happening:death", "Odalys ist tot", *later) == title


@pytest.mark.parametrize(
    ("language", "title"), [("de", "Odalys soll ein Boot hinterlassen haben"), ("en", "Fans will never forget Odalys")]
)
def test_a_german_death_is_not_outvoted_by_stories_that_deny_nothing(
    subscriber: Subscriber, language: str, title: str
) -> None:
    later = [make_outlet_story(site, NOON + MINUTE, title=title, language=language) for site in ("mole", "quay")]
    assert send_after_german_report(subscriber, "happening:death", "Odalys ist tot", *later) == "Odalys ist tot"


def test_a_german_death_gives_way_to_a_survival_of_the_same_time(subscriber: Subscriber) -> None:
    survival = make_outlet_story("quay", title="Odalys is not dead, manager says")
    assert send_after_german_report(subscriber, "happening:death", "Odalys ist tot", survival) == survival.title


def test_a_survival_does_not_replace_a_german_arrest(subscriber: Subscriber) -> None:
    title = "Odalys am Hafen festgenommen"
    survival = make_outlet_story("quay", NOON + MINUTE, title="Odalys is alive and well, manager says")
    assert send_after_german_report(subscriber, "happening:arrest", title, survival) == title


def test_a_german_topic_does_not_displace_the_story_that_has_the_watched_words(subscriber: Subscriber) -> None:
    title = "Odalys leaves a boat to her plumber"
    assert send_after_german_deaths(subscriber, "happening:death OR plumber", "en", title) == title
