"""The model of headlines."""

import math
import random
from dataclasses import replace

from aggregator.model import Person
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.interest import extract_features, weigh_by_interest
from aggregator.search.ranking.reader import ReaderProfile
from tests.support.headlines import NAMES, make_tagged_story

GAZETTEER = Gazetteer({id: Entry(Person(id, name, (), ("singer",)), ()) for id, name in NAMES.items()})
READER = ReaderProfile(gazetteer=GAZETTEER)
TRAILER = "Watch Zora Quill in the new trailer for season 2"


def weigh(title, outlets=1, reader=READER, body="", **fields):
    """Return the new weight of an event to which the rules gave 1 for each outlet."""
    stories = tuple(replace(make_tagged_story(str(number), title, 0, **fields), body=body) for number in range(outlets))
    return weigh_by_interest(WeightedEvent(stories, outlets), reader)


def test_news_gains_weight_and_a_trailer_loses_it():
    assert weigh("Zora Quill files for divorce from her husband", happenings=("split",)) > 1 > weigh(TRAILER)


def test_what_three_outlets_report_about_a_household_name_keeps_its_weight():
    reader = replace(READER, famous={"zora-quill"})
    assert weigh(TRAILER, 3, reader) == 3 > weigh(TRAILER, 3)
    assert weigh(TRAILER, 2, reader) < 2


def test_a_household_name_keeps_no_more_than_1_for_each_outlet():
    stories = tuple(make_tagged_story(str(number), TRAILER, 0) for number in range(3))
    assert weigh_by_interest(WeightedEvent(stories, 4), replace(READER, famous={"zora-quill"})) == 3


def test_the_opening_tells_news_from_a_plug():
    title = "Zora Quill and the mill"
    news = weigh(title, body="She filed for divorce from her husband, according to court documents.")
    assert news > weigh(title) > weigh(title, body="Watch the best episode of the series this week.")


def test_other_languages_keep_their_weight():
    assert weigh("Zora Quill compra un molino viejo", language="es") == 1


def test_a_name_is_no_feature():
    hers, his = (replace(make_tagged_story("a", f"{name} buys a mill", 0), body=name) for name in NAMES.values())
    assert extract_features(hers, GAZETTEER) == extract_features(his, GAZETTEER)


def test_any_headline_gets_a_positive_weight(rng: random.Random):
    for length in (0, 1, 5, 50, 5_000):
        title = " ".join(rng.choices([*TRAILER.split(), "Zora Quill", "²", "\t", "?", "新", "\0"], k=length))
        assert 0 < weigh(title) < math.inf
