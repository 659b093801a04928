"""Readers see only the reliable forms of a label, and every denial."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.claims.cues import read_cues
from aggregator.claims.stage import label_claim
from aggregator.model import Story
from aggregator.search.sourcing.citations import cite, group_shown_citations, latest_denial
from aggregator.search.sourcing.shown_labels import show_label
from tests.support.stories import make_story

FILLER = "The singer opened a small bakery in the harbour, and her neighbours queued around the whole block. "
RUMOUR = "Ida Umber Is Reportedly Engaged to Otto Vane"
DENIAL = "Her rep denied the report."
SOURCE = "A source says that the two are engaged."


def make_labelled(title: str, body: str = FILLER, id: str = "a") -> Story:
    story = label_claim(make_story(id, title=title, body=body))
    assert story.evidence
    return story


@pytest.mark.parametrize(
    ("title", "body", "heading"),
    [
        ("Ida Umber Is Engaged", FILLER * 6 + SOURCE, "Unnamed source"),
        ("Ida Umber Is Engaged", FILLER * 8 + SOURCE, None),
        (RUMOUR, FILLER, "Reportedly"),
        ("Ida Umber Is Engaged", "Ida Umber said that she is engaged and “happier than ever before”.", "On the record"),
        ("Ida Umber Is Engaged", "Ida Umber said that she is engaged and 'it's a dream come true'.", "On the record"),
        ("Ida Umber Is Engaged", 'Ida Umber said that she is engaged to the "Tin Boat" star Otto Vane.', None),
        ("Ida Umber Is Engaged", "Ida Umber said that she's engaged to her '90s co-star from the harbour.", None),
        ("Ida Umber Is Engaged", "Ida Umber said that she is engaged to her “Man in a Tin Boat” co-star.", None),
        ("Ida Umber Is Engaged", "Ida Umber said that she is engaged to Vane 's son 'cause he is so kind.", None),
        ("Ida Umber Says She Is “Happier Than Ever Before”", FILLER, None),
        ("Ida Umber Sues Otto Vane", FILLER, "Allegation"),
        ("Otto Vane does not face sexual assault charges", FILLER, None),
        ("Otto Vane will not face sexual assault charges", FILLER, None),
        ("Otto Vane Accused of Murder, Won't Face Death Penalty", FILLER, "Allegation"),
        ("Otto Vane Accused of Murder, Could Not Be Charged in France", FILLER, "Allegation"),
        ("Otto Vane Accused of Murder, May Not Be Charged Until June", FILLER, "Allegation"),
        ("Otto Vane Murdered His Gardener", FILLER, "Allegation"),
        ("Otto Vane Bribed His Son With Sweets", FILLER, None),
        ("Otto Vane Bribed A Judge", FILLER, "Allegation"),
    ],
)
def test_a_label_is_shown_only_in_its_reliable_form(title: str, body: str, heading: str | None) -> None:
    story = make_labelled(title, body)
    label = show_label(story)
    assert (label.heading if label else None) == heading
    assert show_label(cite(story)) == label


@pytest.mark.parametrize("charge", read_cues("accusations")["charges"])
def test_every_word_that_makes_an_accusation_is_shown(charge: str) -> None:
    assert show_label(make_labelled(f"Otto Vane {charge} harbour firm"))


@pytest.mark.parametrize(
    ("title", "body", "heading", "is_red"),
    [
        ("Ida Umber Denies Engagement", FILLER, "Denial reported", True),
        (RUMOUR, FILLER * 2 + DENIAL, "Denial reported", True),
        (RUMOUR, FILLER * 6 + DENIAL, "Also reported", False),
    ],
)
def test_a_denial_is_always_shown_but_is_red_only_in_the_opening(
    title: str, body: str, heading: str, is_red: bool
) -> None:
    label = show_label(make_labelled(title, body))
    assert label
    assert (label.heading, label.is_red) == (heading, is_red)
    assert label.sentence == (title if label.is_headline else DENIAL)


def test_a_plain_denial_does_not_hide_a_red_one_with_the_same_words() -> None:
    plain = make_labelled(RUMOUR, FILLER * 6 + DENIAL, "a")
    red = replace(make_labelled(RUMOUR, DENIAL, "b"), site="other")
    hidden = make_labelled("Ida Umber Is Engaged", FILLER * 8 + SOURCE, "c")
    groups = group_shown_citations([plain, red, hidden])
    assert {group.citation.story for group in groups} == {plain.id, red.id}


def test_a_red_denial_is_chosen_before_a_later_plain_one() -> None:
    red = make_labelled(RUMOUR, DENIAL, "a")
    plain = replace(make_labelled(RUMOUR, FILLER * 6 + DENIAL, "b"), published=red.time + timedelta(hours=1))
    assert latest_denial([cite(red), cite(plain)]) == cite(red)
