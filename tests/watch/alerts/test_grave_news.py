"""Finding grave news in a story, and telling new reports from repeats."""

from dataclasses import replace

import pytest

from aggregator.model import Evidence
from aggregator.watch.alerts.grave_news import REWRITE_PERIOD, Firmness, GraveNews, find_grave_news
from tests.support.durations import DAY, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import make_outlet_story

LAWSUIT = GraveNews("lawsuit", frozenset({"odalys"}), Firmness.STATED, frozenset({"rent", "bakery", "unpaid"}), NOON)
NOBODY, OTHER_WORDS = frozenset(), frozenset({"rent", "bakery", "ferry"})


def find_news(title, watched=(ODALYS.id,), **fields):
    return find_grave_news(tag_and_label(make_outlet_story("quay", title=title, **fields)), watched)


@pytest.mark.parametrize(
    ("earlier", "later", "is_repeat"),
    [
        ({}, {}, True),
        ({}, {"kind": "arrest"}, False),
        ({}, {"kind": "allegation"}, True),
        ({"kind": "denial"}, {"kind": "allegation"}, False),
        ({}, {"people": frozenset({"tavian"})}, False),
        ({}, {"people": frozenset({"odalys", "tavian"})}, True),
        ({"people": NOBODY}, {"people": NOBODY}, True),
        ({}, {"words": OTHER_WORDS}, False),
        ({}, {"at": NOON + REWRITE_PERIOD}, True),
        ({}, {"at": NOON + REWRITE_PERIOD + MINUTE}, False),
        ({"kind": "denial"}, {"kind": "denial", "at": NOON + 3 * DAY}, True),
        ({"kind": "split"}, {"kind": "split", "words": OTHER_WORDS}, True),
        ({"kind": "split"}, {"kind": "split", "firmness": Firmness.ON_RECORD}, False),
        ({"kind": "death", "people": NOBODY}, {"kind": "death", "people": NOBODY, "words": OTHER_WORDS}, False),
    ],
)
def test_a_repeat_has_the_same_kind_people_and_matter(earlier, later, is_repeat):
    assert replace(LAWSUIT, **later).repeats(replace(LAWSUIT, **earlier)) is is_repeat


def test_a_lawsuit_in_both_the_headline_and_the_first_sentence_is_found_once():
    news = find_news("Odalys sued by landlord", body="Odalys was sued on Monday.")
    assert [item.kind for item in news] == ["lawsuit"]


@pytest.mark.parametrize(
    ("body", "language", "kinds"),
    [
        ("Odalys was sued on Monday.", "en", ["lawsuit"]),
        ("Odalys was sued on Monday.", "de", []),
        ("Odalys went shopping amid her lawsuit.", "en", []),
        ("Odalys went shopping amid her new lawsuit.", "en", ["lawsuit"]),
    ],
)
def test_a_lawsuit_in_an_english_first_sentence_counts_if_it_is_new(body, language, kinds):
    assert [news.kind for news in find_news("Odalys owes rent", body=body, language=language)] == kinds


@pytest.mark.parametrize(
    ("title", "label", "firmness"),
    [
        ("Odalys files for divorce", "on_record", Firmness.ON_RECORD),
        ("Odalys files for divorce", "reportedly", Firmness.STATED),
        ("Odalys dies at 70", "on_record", Firmness.STATED),
    ],
)
def test_only_a_split_becomes_firmer_when_it_is_confirmed(title, label, firmness):
    (news,) = find_news(title, evidence=Evidence(label, title, "title"))
    assert news.firmness == firmness


def test_a_denial_under_a_headline_without_a_name_concerns_the_subject_of_the_story():
    (news,) = find_news("Singer stays put", evidence=Evidence("denial", "She denied it."))
    assert news.people == {ODALYS.id}


def test_an_allegation_in_a_court_case_is_not_separate_news():
    title = "Odalys arrested, accused of theft"
    assert [news.kind for news in find_news(title, evidence=Evidence("allegation", title, "title"))] == ["arrest"]


def test_a_promotion_has_no_grave_news():
    assert find_news("Singer stays put", evidence=Evidence("denial", "She denied it."), promotion="sponsored") == []


def test_happy_news_is_not_grave():
    assert find_news("Odalys is pregnant") == []


@pytest.mark.parametrize(
    ("title", "label", "kinds"),
    [
        ("Odalys denies theft, arrested", "denial", ["denial"]),
        ("Odalys's lawyer accused of theft", "allegation", []),
        ("Odalys buys a castle", "denial", []),
        ("Odalys's rep denies castle deal", "denial", ["denial"]),
        ("Tavian denies that Odalys bought a castle", "denial", ["denial"]),
        ("Tavian denies mocking Odalys's cookbook", "denial", []),
    ],
)
def test_a_labelled_claim_is_grave_only_if_the_headline_ties_it_to_the_person(title, label, kinds):
    news = find_news(title, evidence=Evidence(label, title, "title"))
    assert [item.kind for item in news if item.kind == label] == kinds
