"""Major news leads its event, however short its headline."""

from dataclasses import replace

import pytest

from aggregator.happenings.labels import label_happenings
from aggregator.model import Evidence
from aggregator.search.ranking.describe import choose_headline
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

MEDAL = "Zora Quill receives a medal for her work with young sailors"
DEATH = "Zora Quill dies in Whitby"
ARREST = "Zora Quill arrested in Whitby"


def report(title, hour, language=None, **fields):
    return label_happenings(make_tagged_story(f"s{hour}", title, hour, language=language, **fields))


@pytest.mark.parametrize("reader", [None, "en", "de"])
@pytest.mark.parametrize(("title", "language"), [(DEATH, None), (DEATH, "en"), (ARREST, None)])
@pytest.mark.parametrize("count", [1, 4])
def test_it_leads_however_many_outlets_have_lighter_news(count, title, language, reader):
    stories = [report(MEDAL, hour, "en") for hour in range(count)]
    assert choose_headline([*stories, report(title, 9, language)], reader).title == title


@pytest.mark.parametrize(
    "titles",
    [
        ["Zora Quill buys a boat"],
        ["Is Zora Quill dead?"],
        ["Zora Quill reportedly dead"],
        [DEATH, "Reports of the death of Zora Quill are false"],
        [DEATH, "Zora Quill's publicist says Whitby reports are false"],
        [ARREST, "Police deny that Zora Quill was arrested"],
        [DEATH, "Zora Quill is not dead"],
        ["Zora Quill is alive", DEATH],
        [ARREST, "Zora Quill released without charge"],
    ],
)
def test_minor_news_a_rumour_and_news_that_is_taken_back_do_not_lead(titles):
    stories = [report(title, hour) for hour, title in enumerate(titles, 1)]
    assert choose_headline([report(MEDAL, 0, "en"), *stories], "en").title == MEDAL


def test_a_withdrawn_story_does_not_lead():
    assert choose_headline([report(MEDAL, 0, "en"), report(DEATH, 1, removed=day(2))], "en").title == MEDAL


def test_a_story_in_the_language_of_the_reader_still_leads():
    german = report("Zora Quill bekommt eine Medaille für ihre Arbeit", 0, "de")
    assert choose_headline([german, report(DEATH, 1)], "de") == german


@pytest.mark.parametrize("title", [DEATH, ARREST])
def test_a_longer_report_of_a_death_keeps_its_place(title):
    longer = report("Zora Quill dies at 71 at her home by the sea", 0, "en")
    assert choose_headline([longer, report(title, 1)], "en") == longer


def test_a_death_replaces_other_major_news():
    arrest = report("Zora Quill is arrested at the ferry terminal", 0, "en")
    assert choose_headline([arrest, report(DEATH, 1)], "en").title == DEATH


def test_a_later_lead_that_speaks_of_the_news_keeps_its_place():
    answer = report("Zora Quill laughs off reports that she has died", 1, "en")
    assert choose_headline([report(DEATH, 0), answer], "en") == answer


def test_a_denial_of_something_else_hides_no_death():
    title = "Zora Quill denies that she is selling her house in Whitby"
    denial = report(title, 0, "en", evidence=Evidence("denial", title))
    assert choose_headline([denial, report(DEATH, 1)], "en").title == DEATH


FACTS = "Zora Quill was arrested at Fenwick Pier on Saturday over an unpaid taxi, police said."


def report_text(title, hour, body, language="en"):
    return replace(report(title, hour, language), body=body)


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Zora Quill cleared by police after a night in a cell", ""),
        ("Zora Quill will face no further action, her lawyer says", ""),
        ("Zora Quill sent home after the row at Fenwick Pier", FACTS),
        ("Zora Quill back at home as police admit their mistake", FACTS),
    ],
)
@pytest.mark.parametrize("hours", [[1], [1, 3]], ids=["once", "with a late repeat"])
def test_an_arrest_does_not_hide_what_came_of_it(title, body, hours):
    arrests = [report_text("Zora Quill arrested", hour, FACTS, None) for hour in hours]
    assert choose_headline([*arrests, report_text(title, 2, body)], "en").title == title


def test_a_clearing_leads_before_lighter_news():
    medals = [report(MEDAL, hour, "en") for hour in range(4)]
    cleared = report("Zora Quill cleared by police", 6)
    assert choose_headline([*medals, report(ARREST, 5), cleared], "en") == cleared


def test_later_light_news_that_recalls_the_arrest_does_not_hide_it():
    arrest = report_text("Zora Quill arrested", 1, FACTS, None)
    assert choose_headline([arrest, report_text(MEDAL, 2, f"She got the medal. {FACTS}")], "en") == arrest


@pytest.mark.parametrize(
    ("later", "lead"),
    [
        (["Zora Quill cleared by police"], "Zora Quill cleared by police"),
        (["Zora Quill could be cleared by police"], "Zora Quill arrested"),
        (["Zora Quill yet to be cleared by police"], "Zora Quill arrested"),
        (["Zora Quill cleared by police?"], "Zora Quill arrested"),
        (["Zora Quill's son Tom Quill cleared by police"], "Zora Quill arrested"),
        (["Bodyguard for Zora Quill cleared by police"], "Zora Quill arrested"),
        (["Zora Quill cleared by doctors"], "Zora Quill arrested"),
        (["Zora Quill cleared of cancer"], "Zora Quill arrested"),
        (["Zora Quill cleared after concussion"], "Zora Quill arrested"),
        (["Zora Quill cleared of concussion"], "Zora Quill arrested"),
        (["Singer's son Tom Quill cleared by police"], "Zora Quill arrested"),
        (["Tom Quill cleared by police"], "Zora Quill arrested"),
        (["Zora Quill cleared by league to play"], "Zora Quill arrested"),
        (["Zora Quill cleared in concussion protocol"], "Zora Quill arrested"),
        (["Zora Quill cleared of assaulting doctor"], "Zora Quill cleared of assaulting doctor"),
        (["TV's Zora Quill cleared by police"], "TV's Zora Quill cleared by police"),
        (["Zora Quill cleared by detectives"], "Zora Quill cleared by detectives"),
        (["Son of Zora Quill cleared by police"], "Zora Quill arrested"),
        (["Driver cleared by police in Zora Quill crash"], "Zora Quill arrested"),
    ],
)
def test_a_clearing_replaces_a_short_arrest_that_leads_by_the_usual_rules(later, lead):
    titles = ["Zora Quill arrested", *later]
    assert choose_headline([report(title, hour, "en") for hour, title in enumerate(titles)], "en").title == lead


@pytest.mark.parametrize(
    "titles",
    [
        ["Zora Quill found guilty", "Zora Quill cleared of one lesser count"],
        ["Zora Quill arrested", "Zora Quill cleared by police", "Zora Quill arrested again"],
        ["Zora Quill arrested", "Zora Quill cleared by police", "Zora Quill rearrested"],
        ["Milo Vance arrested over Zora Quill", "Zora Quill cleared by police"],
        ["Zora Quill arrested", "Zora Quill cleared of assault", "Zora Quill arrested for second time"],
        ["Zora Quill arrested", "Zora Quill cleared of assault", "Zora Quill found guilty"],
        ["Zora Quill arrested", "Zora Quill cleared of assault", "Zora Quill back in custody"],
    ],
)
def test_a_clearing_replaces_neither_a_verdict_nor_a_second_arrest(titles):
    stories = [report(MEDAL, 0, "en"), *(report(title, hour) for hour, title in enumerate(titles, 1))]
    assert "cleared" not in choose_headline(stories, "en").title


def test_later_light_news_from_the_same_place_does_not_hide_an_arrest():
    arrest = report_text("Zora Quill arrested", 1, FACTS, None)
    gown = report_text("Zora Quill stuns in a red gown at Fenwick Pier", 2, "She wore red.")
    assert choose_headline([arrest, gown], "en") == arrest


@pytest.mark.parametrize(
    ("title", "leads"),
    [
        ("Zora Quill cleared by police", True),
        ("Police cleared of lying", False),
        ("Zora Quill cleared by court to tour", False),
    ],
)
def test_the_arrested_person_need_not_begin_the_headline(title, leads):
    stories = [report(MEDAL, 0, "en"), report("Police arrest Zora Quill", 1), report(title, 2)]
    assert choose_headline(stories, "en").title == (title if leads else "Police arrest Zora Quill")


def test_the_clearing_of_a_companion_does_not_hide_the_arrest():
    clearing = report("Milo Vance cleared by police", 2, "en")
    arrest = report("Zora Quill arrested", 1, "en")
    arrest = replace(arrest, people=(*arrest.people, *clearing.people))
    assert len(arrest.people) == 2
    assert choose_headline([arrest, clearing], "en") == arrest


def test_an_age_after_the_name_does_not_hide_the_clearing():
    clearing = report("Zora Quill cleared by police", 2, "en")
    assert choose_headline([report("Zora Quill, 34, arrested", 1, "en"), clearing], "en") == clearing
