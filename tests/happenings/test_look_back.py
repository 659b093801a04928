"""A headline that retells the past reports no news."""

from dataclasses import replace

import pytest

from aggregator.happenings.news import is_look_back, news_happenings
from aggregator.search.ranking.weight import news_weight
from aggregator.watch.alerts.grave_news import find_grave_news
from tests.support.happenings import make_labelled_story, tag_and_label


@pytest.mark.parametrize(
    "title",
    [
        "On this day in 2004: Odalys arrested as police raid a party",
        "Odalys was arrested on this day in 2004",
        "This week in pop history: Odalys sued by her label",
        "FLASHBACK FRIDAY - Odalys files for divorce",
        "From the archive: Odalys dies at 70",
        "Twenty years ago today, Odalys was arrested",
        "Remember when Odalys was arrested?",
    ],
)
def test_a_look_back_keeps_its_topic_and_is_no_news(title):
    story = make_labelled_story(title)
    assert story.happenings
    assert not news_happenings(story)
    assert not find_grave_news(story, ())
    assert news_weight([story]) < news_weight([make_labelled_story("Odalys opens a bakery in the harbour")]) / 2


@pytest.mark.parametrize(
    "title",
    [
        "Flashback star Odalys arrested",
        "On This Day singer Odalys dies at 70",
        "Odalys sued over a crash ten years ago",
        "Odalys dies at 70: a look back at her career",
        "A look back at the career of Odalys, who has died",
        "Ten years ago today they wed. Now Odalys files for divorce",
    ],
)
def test_news_may_mention_the_past(title):
    assert not is_look_back(title)


@pytest.mark.parametrize(("label", "is_urgent"), [("", True), ("Flashback: ", False)])
def test_a_lawsuit_in_the_opening_of_a_look_back_is_not_urgent(label, is_urgent):
    story = replace(make_labelled_story(f"{label}Odalys in trouble"), body="Odalys was sued by her former driver.")
    assert bool(find_grave_news(tag_and_label(story), ())) is is_urgent
