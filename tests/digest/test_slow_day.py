"""What is heavy enough for a digest."""

import random

import pytest

from aggregator.index import Index
from aggregator.search.ranking.events import RankingCriteria, fade_from, rank_stories
from aggregator.search.ranking.reader import DEFAULT_READER
from tests.support.digests import compose_digest, make_story_about
from tests.support.headlines import make_tagged_story
from tests.support.newsroom import ODALYS
from tests.support.stories import day
from tests.support.watches import make_outlet_story

NEWS = make_outlet_story("quay", title="Odalys Merrowick opens a bakery in the harbour")
PADDING = [
    make_outlet_story("port", title="TV tonight: Odalys Merrowick visits the islands of the north"),
    make_outlet_story("pier", title="Odalys Merrowick on the price of bread – cartoon"),
    make_outlet_story("dock", title="‘I was always late’: Odalys Merrowick on bread and boats"),
    make_outlet_story("mole", title="The harbour gets a new crane for its ferries", people=()),
]


def test_a_slow_day_gives_a_short_digest(index: Index) -> None:
    edition = compose_digest(index, NEWS, *PADDING)
    assert [event.lead.id for event in edition.events] == [NEWS.id]
    assert edition.left_out == len(PADDING)


def test_the_digest_of_a_person_has_the_light_stories_too(index: Index) -> None:
    assert len(compose_digest(index, NEWS, *PADDING, people=[ODALYS.id]).events) == 4


def test_a_day_without_celebrities_has_its_heaviest_events(index: Index) -> None:
    assert [event.lead.outlet for event in compose_digest(index, *PADDING[:2], PADDING[3]).events] == ["mole"]


def test_one_report_of_a_death_outweighs_gossip_from_two_outlets() -> None:
    death = make_tagged_story("a", "Harbour singer Zora Quill dies at 70", 0, happenings=("death",))
    gossip = [make_tagged_story(id, "Milo Vance takes his dog for a walk", 0) for id in "bc"]
    assert DEFAULT_READER.weigh([death], is_new=True) > DEFAULT_READER.weigh(gossip, is_new=True)


def test_another_story_never_makes_an_event_lighter(index: Index, rng: random.Random) -> None:
    kinds = [
        ("Harbour singer Zora Quill dies at 70", {"happenings": ("death",)}),
        ("Zora Quill bought an old mill by the river", {}),
        ("Why the songs of Zora Quill will last", {}),
        ("A review of the last album of the harbour choir", {}),
        ("Zora Quill's pillow is half price", {"promotion": "shopping"}),
    ]
    criteria = RankingCriteria(fade=fade_from(day(3)))
    for _ in range(10):
        stories = [
            make_tagged_story(f"s{number}", title, rng.uniform(0, 3), "s0", site=rng.choice("abc"), **fields)
            for number, (title, fields) in enumerate(rng.choices(kinds, k=8))
        ]
        weights = [rank_stories(index, stories[:count], criteria)[0].weight for count in range(1, 9)]
        assert weights == sorted(weights)


@pytest.mark.parametrize(("count", "max_events", "shown"), [(9, 13, 9), (13, 13, 13), (14, 13, 8), (11, 10, 8)])
def test_minor_news_is_shown_if_all_of_it_fits(index: Index, count: int, max_events: int, shown: int) -> None:
    stories = [make_story_about(f"Singer {number}", number) for number in range(count)]
    edition = compose_digest(index, *stories, max_events=max_events)
    assert (len(edition.events) + len(edition.also), edition.not_shown) == (shown, count - shown)
