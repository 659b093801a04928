"""The bonuses and penalties that decide whether two groups of stories join."""

from dataclasses import replace

import pytest

from aggregator.clusters.threads import similarity
from aggregator.clusters.threads.similarity import GroupSummary, ThreadStory, link_margin
from aggregator.model import Profile
from tests.support.stories import START

GROUP = GroupSummary(1, {"mill": 1}, 1.0, people={}, matters={}, first_day=0, last_day=0)
ZORA, COUPLE, SPLIT = {"zora": 1.0}, {"zora": 1.0, "milo": 1.0}, {"split": 1.0}


def compute_bonus(first, second, stories_of_person=10**12):
    """Return how much the people and matters of two groups add to their margin."""

    def count_stories(_):
        return stories_of_person

    first, second = replace(GROUP, **first), replace(GROUP, **second)
    return link_margin(first, second, count_stories) - link_margin(replace(first, people={}), second, count_stories)


@pytest.mark.parametrize(
    ("first", "second", "bonus"),
    [
        ({"people": ZORA}, {"people": {"milo": 1.0}}, 0),
        ({"people": ZORA}, {"people": ZORA}, similarity.PERSON_BONUS),
        ({"people": ZORA}, {"people": {"zora": similarity.MAIN_PERSON_SHARE}}, similarity.PERSON_BONUS),
        ({"people": ZORA}, {"people": {"zora": 0.5}}, 0),
        ({"people": COUPLE}, {"people": COUPLE}, similarity.PERSON_BONUS + similarity.COUPLE_BONUS),
        (
            {"people": ZORA, "matters": SPLIT},
            {"people": ZORA, "matters": SPLIT},
            similarity.PERSON_BONUS + similarity.MATTER_BONUS,
        ),
        ({"people": ZORA, "vector": {}}, {"people": ZORA}, 0),
        ({"people": ZORA, "vector": {}}, {"people": ZORA, "matters": SPLIT, "size": 2}, similarity.PERSON_BONUS),
        ({"people": ZORA, "matters": SPLIT, "size": 2}, {"people": ZORA, "vector": {}}, similarity.PERSON_BONUS),
    ],
    ids=[
        "other people",
        "same person",
        "just a main person",
        "a minor person",
        "same couple",
        "same matter",
        "everyday news without shared words",
        "the larger group has a matter",
        "in either order",
    ],
)
def test_shared_people_and_matters_add_a_bonus(first, second, bonus):
    assert compute_bonus(first, second) == pytest.approx(bonus, abs=1e-6)


@pytest.mark.parametrize(
    ("matters", "maximum"), [(SPLIT, similarity.DOMINANCE_BONUS), ({}, similarity.EVERYDAY_DOMINANCE_BONUS)]
)
def test_a_group_with_most_of_a_persons_stories_attracts_more(matters, maximum):
    size = similarity.DOMINANCE_PRIOR
    bonus = compute_bonus({"people": ZORA}, {"people": ZORA, "matters": matters, "size": size}, stories_of_person=size)
    assert bonus == pytest.approx(similarity.PERSON_BONUS + maximum / 2)


def test_names_and_unknown_happenings_are_left_out_of_a_thread_story():
    profile = replace(Profile({"zora": 0.9, "mill": 0.5}, (), (), ()), people=("zora",))
    story = ThreadStory.build("a", START, profile, ["zora"], ["split", "no-such-happening"])
    assert story.terms == ("mill",)
    assert story.matters == ("split",)


@pytest.mark.parametrize("terms", [{}, {"mill": 0.0}])
def test_a_story_without_weighted_terms_joins_nothing(terms):
    summary = GroupSummary.from_stories([ThreadStory.build("a", START, Profile(terms, (), (), ()), [], [])])
    assert link_margin(summary, summary, lambda _: 1) == -similarity.THRESHOLD
