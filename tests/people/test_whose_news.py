"""A band that only introduces a member keeps its tag, but the news is the member's."""

import pytest

from aggregator.people.whose_news import whose_news
from aggregator.search.turns.aftermaths import judge_aftermath
from aggregator.watch.alerts.grave_news import UrgencyJudge
from tests.support.bands import make_band_story

BAND, SINGER = "velmora-quartz", "caspar-wendle"
ARREST = "Velmora Quartz singer Caspar Wendle arrested for assault"


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        (ARREST, {SINGER}),
        ("Velmora Quartz's Caspar Wendle files for divorce", {SINGER}),
        ("Velmora Quartz lead singer Caspar Wendle files for divorce", {SINGER}),
        ("Caspar Wendle of Velmora Quartz files for divorce", {SINGER}),
        ("Caspar Wendle of K-pop group Velmora Quartz files for divorce", {SINGER}),
        ("Boy band Velmora Quartz's Caspar Wendle files for divorce", {SINGER}),
        ("Velmora Quartz band member Caspar Wendle files for divorce", {SINGER}),
        ("Velmora Quartz guitarist Tobias Fennimore dies at 60", {"name:tobias fennimore"}),
        ("Velmora Quartz singer arrested", {BAND}),
        ("Velmora Quartz announce their split", {BAND}),
        ("Velmora Quartz singer Caspar Wendle confirms the band's split", {BAND, SINGER}),
        ("Caspar Wendle sues Velmora Quartz", {BAND, SINGER}),
        ("Zora Quill and Velmora Quartz star in a film", {BAND, "zora-quill"}),
    ],
)
def test_whose_news_a_headline_is(title, expected):
    story = make_band_story(title)
    assert set(whose_news(story)) == expected
    assert BAND in story.subject_ids


@pytest.mark.parametrize("event", ["", "one-event"])
@pytest.mark.parametrize(
    ("shown", "later", "is_outcome"),
    [
        (ARREST, "Velmora Quartz drummer Ruben Saltmarsh acquitted of assault", False),
        (ARREST, "Velmora Quartz drummer Ruben Saltmarsh released without charge", False),
        (ARREST, "Velmora Quartz singer Caspar Wendle acquitted of assault", True),
        (ARREST, "Caspar Wendle acquitted of assault", True),
        ("Velmora Quartz singer Caspar Wendle dies", "Velmora Quartz drummer Ruben Saltmarsh is alive", False),
        ("Velmora Quartz announce summer tour", "Velmora Quartz cancel summer tour", True),
    ],
)
def test_an_outcome_belongs_to_one_member(shown, later, is_outcome, event):
    aftermath = judge_aftermath(make_band_story(shown, 0, event), [make_band_story(later, 1, event)])
    assert bool(aftermath.overtaking) == is_outcome


@pytest.mark.parametrize("band", ["", "Velmora Quartz singer "])
def test_a_couple_stays_the_same_with_or_without_the_band(band):
    engagement = make_band_story("Velmora Quartz singer Caspar Wendle is dating Zora Quill")
    wedding = make_band_story(f"{band}Caspar Wendle marries Zora Quill", 1)
    assert judge_aftermath(engagement, [wedding]).overtaking == wedding


def test_the_death_of_a_second_unlisted_member_is_urgent_too():
    first = make_band_story("Velmora Quartz guitarist Tobias Fennimore dies at 60")
    second = make_band_story("Velmora Quartz guitarist Edmund Harrowgate dies at 60", 1)
    assert UrgencyJudge((), [first]).urgency(second) == "death"
