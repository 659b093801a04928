"""Events that repeat the news of their thread are left out of a digest."""

import pytest

from aggregator.model import Evidence
from aggregator.search.ranking.repeats import drop_repeats
from aggregator.search.ranking.variety import Slot
from tests.support.headlines import make_tagged_story

FIRST = "Zora Quill buys lighthouse island"


@pytest.mark.parametrize(
    ("title", "fields", "is_shown"),
    [
        ("Zora Quill gets lighthouse island", {}, False),
        ("Zora Quill paints lighthouse door", {}, True),
        ("Milo Vance buys lighthouse island", {}, True),
        ("Zora Quill denies buying lighthouse island", {}, True),
        ("Zora Quill did not buy lighthouse island", {}, True),
        ("Zora Quill is alive and well on lighthouse island", {}, True),
        (FIRST, {"evidence": Evidence("denial", "She denied it.")}, True),
        (FIRST, {"evidence": Evidence("reportedly", "She reportedly did.")}, False),
        ("Why Zora Quill needs a new boat", {}, True),
    ],
)
def test_an_event_is_dropped_if_it_repeats_the_same_news_about_the_same_person(title, fields, is_shown):
    clusters = {
        "first": [make_tagged_story("first", FIRST, 1, thread="island")],
        "second": [make_tagged_story("second", title, 2, thread="island", **fields)],
    }
    slots = list(drop_repeats([Slot("first"), Slot("second")], clusters, "en", max_links=3))
    assert (Slot("second") in slots) is is_shown


def test_events_without_a_thread_are_never_repeats():
    clusters = {id: [make_tagged_story(id, FIRST, 1)] for id in "ab"}
    assert list(drop_repeats([Slot("a"), Slot("b")], clusters, "en", max_links=3)) == [Slot("a"), Slot("b")]
