"""The factors in the weight of an event."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer
from aggregator.search.headlines.news import is_major_news
from aggregator.search.ranking import weight
from aggregator.search.ranking.weight import is_politician, news_weight
from tests.support.gazetteer_entries import make_entry
from tests.support.headlines import make_tagged_story
from tests.support.stories import make_person

PLAIN = make_tagged_story("plain", "Zora Quill buys an old mill by the river", 0)
NAME_AT_LIMIT = "A very old mill is bought by".ljust(weight.MAX_NAME_OFFSET) + "Zora Quill"


@pytest.mark.parametrize(
    ("title", "fields", "factor"),
    [
        (PLAIN.title, {"promotion": "sponsored"}, weight.PROMOTION_FACTOR),
        ("A review of the mill of Zora Quill", {}, weight.FILLER_FACTOR),
        ("An old mill by the river is sold", {}, weight.NO_SUBJECT_FACTOR),
        ("An old mill by the river is sold", {"people": PLAIN.people}, 1),
        (NAME_AT_LIMIT, {}, 1),
        (f" {NAME_AT_LIMIT}", {}, weight.SIDE_MENTION_FACTOR),
        ("Zora Quill's friend Milo Vance buys an old mill", {}, 1),
        ("Beloved harbour choir lead singer Zora Quill dies at 70", {"happenings": ("death",)}, weight.MAJOR_FACTOR),
        (
            "Harbour choir singer dies at age 70",
            {"happenings": ("death",)},
            weight.MAJOR_FACTOR * weight.UNKNOWN_ENTERTAINER_FACTOR,
        ),
    ],
)
def test_the_weight_of_a_story_relative_to_plain_celebrity_news(title, fields, factor):
    assert news_weight([make_tagged_story("a", title, 0, **fields)]) == pytest.approx(factor * news_weight([PLAIN]))


def test_a_late_name_is_a_side_mention_for_that_person_only():
    story = make_tagged_story("a", "Zora Quill buys an old mill by the river from Milo Vance", 0)
    assert news_weight([story], people=["milo-vance"]) == weight.SIDE_MENTION_FACTOR * news_weight([story])


@pytest.mark.parametrize(
    ("title", "fields", "expected"),
    [
        ("Zora Quill files for divorce", {"happenings": ("split",)}, True),
        ("Zora Quill confirms her split from fiance of two years in a post", {"happenings": ("split",)}, True),
        ("Zora Quill suffers a miscarriage", {"happenings": ("health", "miscarriage")}, True),
        ("Zora Quill goes shopping amid divorce", {"happenings": ("split",)}, False),
        ("Did a singer split from her husband?", {"happenings": ("split",)}, False),
        ("Singer releases new album amid divorce", {"happenings": ("split", "release")}, False),
        ("Driver dies on the coast road", {"happenings": ("death",)}, False),
    ],
)
def test_major_news_is_stated_and_happens_to_a_celebrity(title, fields, expected):
    assert is_major_news(make_tagged_story("a", title, 0, **fields)) is expected


def test_only_the_first_occupation_makes_a_politician():
    occupations = {"Ada Brisk": ("politician", "actor"), "Milo Vance": ("actor", "politician"), "Zora Quill": ()}
    gazetteer = Gazetteer.of([make_entry(name, occupations=jobs) for name, jobs in occupations.items()])
    ids = ("ada-brisk", "milo-vance", "zora-quill", "nobody")
    assert [id for id in ids if is_politician(gazetteer, id)] == ["ada-brisk"]


def test_a_mention_of_a_singer_does_not_make_politics_celebrity_news():
    gazetteer = Gazetteer.of([make_entry("Zora Quill", occupations=("politician",)), make_entry("Milo Vance")])
    story = make_tagged_story("a", PLAIN.title, 0, people=(*PLAIN.people, make_person("milo-vance", "mention")))
    assert news_weight([story], gazetteer) == pytest.approx(weight.POLITICS_FACTOR * news_weight([PLAIN]))


@pytest.mark.parametrize(("job", "expected"), [("drummer", True), ("banker", False)])
def test_the_opening_of_an_obituary_may_introduce_an_unknown_entertainer(job, expected):
    story = make_tagged_story("a", "Bram Ober dies at 92", 0, happenings=("death",))
    assert is_major_news(replace(story, body=f"The {job} died on Monday.")) is expected
