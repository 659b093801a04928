"""A headline in another language that may take back a death stands with it on pages, in digests and in alerts."""

from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.digest import render
from aggregator.digest.building.old_news import drop_old_news
from aggregator.digest.building.updates import update_edition
from aggregator.digest.rendering.render import headline
from aggregator.search.ranking.caveat_reading import read_caveats
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.turns.doubts import find_doubt
from tests.support.digests import compose_digest
from tests.support.durations import HOUR, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, Subscriber, make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def make_report(hours, title, language="es", **fields):
    story = make_outlet_story(f"site{hours}", NOON + hours * HOUR, title=title, language=language, **fields)
    return tag_and_label(replace(story, cluster="death"))


DEATH = make_report(0, "Muere la actriz Odalys a los 41 años")
RETOLD = make_report(1, "Muere Odalys, la actriz del faro, a los 41 años")
ASIDE = make_report(2, "La familia de Odalys no hablará")
ALIVE = make_report(3, "Odalys está viva")
REPEAT = make_report(4, "Fallece a los 41 años la actriz Odalys")
ALIVE_AGAIN = make_report(5, "Odalys no ha muerto")


@pytest.fixture
def subscriber(index, tmp_path):
    return Subscriber(index, Config.load(), tmp_path)


@pytest.mark.parametrize(
    ("language", "death", "later"),
    [
        ("de", "Odalys ist tot", "Odalys ist am Leben"),
        ("es", "Muere Odalys", "Odalys sigue viva"),
        ("es", "Muere Odalys, que nunca ganó un premio", "La familia de Odalys desmiente la noticia"),
        ("fr", "Odalys est morte", "Odalys est bien vivante"),
        ("fr", "Odalys est morte", "Odalys n’est pas morte"),
        ("it", "È morta Odalys", "Odalys è viva"),
        ("pt", "Morre Odalys", "Odalys está viva"),
    ],
)
def test_each_language_has_words_that_doubt_a_death(language, death, later):
    doubt = make_report(1, later, language)
    assert find_doubt(make_report(0, death, language), [doubt]) == doubt


def test_the_languages_of_the_two_headlines_may_differ():
    english = make_report(1, "Odalys is alive, says agent", "en")
    assert find_doubt(DEATH, [english]) == english
    assert find_doubt(make_report(0, "Odalys dies at 41", "en"), [ALIVE]) == ALIVE


@pytest.mark.parametrize(
    "other", [RETOLD, make_report(-1, "Odalys no irá al festival"), replace(ALIVE, cluster="other")]
)
def test_a_retelling_an_earlier_headline_and_another_event_doubt_nothing(other):
    assert find_doubt(DEATH, [other]) is None


@pytest.mark.parametrize("shown", [DEATH, REPEAT])
def test_a_page_quotes_the_plainest_headline_even_if_its_outlet_is_hidden(index, shown):
    store_as_event(index, DEATH, ALIVE, REPEAT, ASIDE)
    index.refresh()
    (stored,) = index.get([shown.id])
    for hidden in ((), (ALIVE.site, ASIDE.site)):
        caveats = read_caveats(index, [stored], hidden)[shown.id]
        assert [(quote.heading, quote.text) for quote in caveats.quotes] == [("Also reported", ALIVE.title)]


def test_a_digest_quotes_it_and_has_another_subject(index):
    store_as_event(index, DEATH, RETOLD, ALIVE, REPEAT)
    edition = update_edition(index, compose_digest(index), NEXT_MORNING)
    assert f"Also reported: “{ALIVE.title}”" in render(edition, "text")
    assert headline(edition).startswith("Celebrity digest")


def test_the_next_digest_brings_it_once():
    def list_news(stories, shown):
        event = WeightedEvent(stories, 1.0, id="death")
        return [each.stories for each in drop_old_news([event], shown)]

    assert list_news((ALIVE, REPEAT), [DEATH]) == [(ALIVE,)]
    assert list_news((ALIVE_AGAIN,), [DEATH, ALIVE]) == []


@pytest.mark.parametrize("query", ["happening:death", "title:actriz"])
@pytest.mark.parametrize("is_listed", [True, False])
def test_a_watch_sends_each_doubt_until_one_says_alive(subscriber, query, is_listed):
    subscriber.watch(query=query)
    stories = []
    for story in (DEATH, ASIDE, ALIVE, ALIVE_AGAIN):
        stories.append(story if is_listed else replace(story, people=(), mentions=()))
        store_as_event(subscriber.index, *stories)
        subscriber.check(story.time + MINUTE)
    assert subscriber.titles() == [[DEATH.title], [ASIDE.title], [ALIVE.title]]


def test_a_first_alert_has_the_death_below_the_doubt(subscriber):
    subscriber.watch(query="happening:death")
    store_as_event(subscriber.index, DEATH, RETOLD, ALIVE)
    subscriber.check(ALIVE.time + MINUTE)
    (message,) = subscriber.messages()
    assert message["subject"].endswith(ALIVE.title)
    assert message["alerts"][0]["headlines"][0]["title"].startswith("Muere")


def test_a_watch_does_not_send_what_its_query_excludes(subscriber):
    subscriber.watch(query=f"happening:death -site:{ALIVE.site}")
    for stories in ([DEATH], [DEATH, ALIVE]):
        store_as_event(subscriber.index, *stories)
        subscriber.check(stories[-1].time + MINUTE)
    assert subscriber.titles() == [[DEATH.title]]
