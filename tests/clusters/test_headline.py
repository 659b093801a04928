"""The headline, the summary and the weight of an event."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from aggregator.model import Person, Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.ranking.describe import Member, choose_headline, describe
from aggregator.ranking.summary import choose_summary
from aggregator.ranking.weight import news_weight
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_named_person

PLAIN = "Odalys Merrowick is expecting her first child"
ANNOUNCED = "Odalys Merrowick to release her harbour song on Friday"
POSTPONED = "Odalys Merrowick postpones the release of her harbour song"
SENTENCE = "The singer, 35, told listeners of a radio show that she is expecting a child in May."


def event(*titles: str, **fields: Any) -> list[Story]:
    """A story for each title, an hour apart and each from its own outlet."""
    stories = []
    for number, title in enumerate(titles):
        at = NOON + timedelta(hours=number)
        one = make_full_story(
            f"s{number}", site=f"outlet{number}", title=title, published=at, fetched=at, people=[ODALYS]
        )
        stories.append(replace(one, **fields))
    return stories


@pytest.mark.parametrize(
    "other",
    [
        "How Odalys Merrowick feels about expecting her first child",
        "Odalys Merrowick is expecting her first child! And:",
        "Is Odalys Merrowick expecting her first child?",
        "Fans react as Odalys Merrowick is expecting her first child",
        "Odalys Merrowick is FINALLY expecting her first child!!",
    ],
)
def test_a_plain_headline_beats_an_earlier_one_that_teases_reacts_or_shouts(other: str) -> None:
    assert choose_headline(event(other, PLAIN)).title == PLAIN


def test_a_side_matter_is_not_the_headline() -> None:
    stories = event(
        "Odalys Merrowick wears a green coat at the harbour",
        PLAIN,
        "Odalys Merrowick expecting a child in May, her label says",
    )
    assert choose_headline(stories).title == PLAIN


def test_a_headline_that_names_the_happening_beats_one_that_alludes_to_it() -> None:
    allusion, news = event("Odalys Merrowick shows off a ring on a roof", "Odalys Merrowick is engaged to a baker")
    assert choose_headline([allusion, replace(news, happenings=("engaged",))]).id == news.id


def test_a_reversal_overtakes_the_announcement_even_if_that_is_repeated_later() -> None:
    assert choose_headline(event(ANNOUNCED, ANNOUNCED, POSTPONED, ANNOUNCED)).title == POSTPONED


def test_a_confirmation_overtakes_a_denial() -> None:
    denial, confirmation = (f"Odalys Merrowick {verb} she is expecting a child" for verb in ("denies", "confirms"))
    assert choose_headline(event(PLAIN, denial)).title == denial
    assert choose_headline(event(PLAIN, denial, confirmation)).title == confirmation


@pytest.mark.parametrize("fields", [{"removed": NOON}, {"promotion": "plug"}, {"duplicate_of": "x"}])
def test_a_withdrawn_story_a_promotion_or_a_duplicate_is_the_last_choice(fields: dict[str, Any]) -> None:
    first, second = event(PLAIN, "Guess who is expecting?")
    assert choose_headline([replace(first, **fields), second]) == second
    assert choose_headline([replace(first, **fields)]).id == first.id


def test_the_headline_is_in_the_readers_language_if_there_is_one() -> None:
    *english, french = event(PLAIN, PLAIN, "Odalys Merrowick attend son premier enfant")
    stories = [*english, replace(french, language="fr")]
    assert [choose_headline(stories, language).language for language in ("fr", "de", None)] == ["fr", "en", "en"]


def test_an_event_has_the_happenings_of_a_third_of_its_stories_and_their_thread() -> None:
    stories = event(*[PLAIN] * 6, thread="t1")
    for number, happenings in enumerate([("pregnant", "split"), ("pregnant",)]):
        stories[number] = replace(stories[number], happenings=happenings, thread=None)
    cluster = describe("e", map(Member.from_story, stories), NOON)
    assert cluster.happenings == ("pregnant",)
    assert cluster.thread == "t1"


@pytest.mark.parametrize(
    "body",
    [
        "So heavy!",
        "The singer, 35, told listeners of a radio show that she is expecting a child in...",
        "The singer, 35, told listeners of a radio show that she is expecting a child in",
        "Could the singer, 35, really be expecting a child in the month of May?",
        "We told you that the singer, 35, is expecting a child in the month of May.",
        "But the singer, 35, is not the only one who is expecting a child in May.",
        "“So she is expecting a child in the month of May,” the friend told a radio show.",
        "Odalys Merrowick is expecting her very first child.",
        "Odalys Merrowick is feeling blessed about a child on the horizon.",
        "The singer was expecting something… At least a child is what a source told a radio show.",
    ],
)
def test_a_summary_is_a_complete_factual_sentence_from_any_outlet_or_nothing(body: str) -> None:
    lead, other = event(PLAIN, "Baby news for Odalys Merrowick", body=body)
    assert choose_summary([other], lead) is None
    summary = choose_summary([replace(other, body=f"Savage! {SENTENCE} More to come.")], lead)
    assert summary is not None
    assert summary.sentence == SENTENCE
    assert summary.story.id == other.id


@pytest.mark.parametrize(
    "sentence",
    [
        "The singer is expecting a child ... Radio Quay reported on Monday morning.",
        "The singer, 35, said on Monday: “We are expecting a child. You heard it here.”",
    ],
)
def test_a_summary_is_not_cut_at_an_ellipsis_or_inside_a_quotation(sentence: str) -> None:
    (lead,) = event(PLAIN, body=f"By Nell Catterick\n\n{sentence} Her neighbours queued.")
    summary = choose_summary([], lead)
    assert summary is not None
    assert summary.sentence == sentence


@pytest.mark.parametrize("fields", [{"removed": NOON}, {"promotion": "sponsored"}, {"language": "fr"}])
def test_a_summary_is_not_taken_from_a_withdrawn_promotional_or_foreign_story(fields: dict[str, Any]) -> None:
    lead, other = event(PLAIN, PLAIN, body="")
    assert choose_summary([replace(other, body=SENTENCE, **fields)], lead) is None


def test_an_informative_sentence_of_another_outlet_beats_a_short_one_of_the_headlines_own() -> None:
    lead, other = event(PLAIN, PLAIN, body="There was happy news about a child for the singer.")
    longer = f"{SENTENCE[:-1]}, a month after her tour ends."
    summary = choose_summary([replace(other, body=longer)], lead)
    assert summary is not None
    assert summary.sentence == longer


def test_a_summary_is_not_taken_from_overtaken_news() -> None:
    old, lead = event(ANNOUNCED, POSTPONED, body="")
    old = replace(old, body="The singer will release the harbour song at noon on Friday, her label said.")
    assert choose_summary([old], lead) is None


def test_weight_grows_with_outlets_and_gravity_and_falls_for_what_is_not_news() -> None:
    one = news_weight(event(PLAIN))
    assert news_weight(event(PLAIN, PLAIN, PLAIN)) > news_weight(event(PLAIN, happenings=("pregnant",))) > one
    lighter = [
        event(PLAIN, PLAIN, PLAIN, promotion="shopping"),
        event(PLAIN, people=()),
        event("Guess who is expecting her first child?"),
        event("Harbour Nights recap: Odalys Merrowick sings again"),
    ]
    assert all(0 < news_weight(stories) < one for stories in lighter)
    assert news_weight([]) == 0


def test_politics_weighs_less_unless_it_is_about_an_entertainer() -> None:
    senator = make_named_person("Corvin Ashgrove")
    people = [Person(senator.id, senator.name, (), ("politician",)), Person(ODALYS.id, ODALYS.name, (), ("singer",))]
    gazetteer = Gazetteer({person.id: Entry(person, ()) for person in people})
    politics = news_weight(event(PLAIN, PLAIN, PLAIN, people=(senator,)), gazetteer)
    with_singer = news_weight(event(PLAIN, people=(senator, ODALYS)), gazetteer)
    assert politics < with_singer == news_weight(event(PLAIN), gazetteer)
