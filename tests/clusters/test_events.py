import random
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.clusters.events import EventGrouper, EventMatch
from aggregator.clusters.window import ClusterInput
from aggregator.model import Profile
from tests.clusters.events import BAKERY, CAFE, NOON, TRIAL, story

HOUR = timedelta(hours=1)
STREAM = [
    story(event, seed, after=(3 * seed + place) * HOUR)
    for seed in range(8)
    for place, event in enumerate((BAKERY, TRIAL))
]


def grouped(clusters: Mapping[str, str]) -> set[frozenset[str]]:
    """The stories of each event, whatever its id."""
    found: dict[str, set[str]] = {}
    for id, event in clusters.items():
        found.setdefault(event, set()).add(id)
    return set(map(frozenset, found.values()))


def taken(batches: Iterable[Sequence[ClusterInput]]) -> dict[str, str]:
    events, found = EventGrouper(), dict[str, str]()
    for batch in batches:
        found |= {id: joined.event for id, joined in events.add_and_assign(batch).items()}
    return found


def test_a_story_joins_its_event_and_says_why() -> None:
    events = EventGrouper([replace(story(BAKERY, 1), event="bakery1"), replace(story(TRIAL, 2), event="trial2")])
    (joined,) = events.add_and_assign([story(BAKERY, 3, after=5 * HOUR)]).values()
    assert joined.event == "bakery1"
    assert "merrowick" in joined.reason
    assert "5 h apart" in joined.reason


def test_a_story_of_nothing_known_begins_an_event_of_its_own_id() -> None:
    assert EventGrouper().add_and_assign([story(BAKERY, 1)]) == {"bakery1": EventMatch("bakery1")}


def test_the_next_episode_begins_an_event() -> None:
    weeks = [story(TRIAL, seed, after=timedelta(days=12 * (seed // 4), hours=seed)) for seed in range(12)]
    found = taken([weeks])
    assert [found[one.id] for one in weeks] == ["trial0"] * 4 + ["trial4"] * 4 + ["trial8"] * 4


@settings(max_examples=min(60, settings.default.max_examples), deadline=None)
@given(st.randoms(use_true_random=False), st.integers(1, 16))
def test_the_same_stories_give_the_same_events_in_any_order_and_any_batches(rng: random.Random, size: int) -> None:
    mixed = rng.sample(STREAM, len(STREAM))
    batches = [mixed[start : start + size] for start in range(0, len(mixed), size)]
    assert grouped(taken(batches)) == grouped(taken([STREAM]))


def test_two_stories_that_share_only_what_old_news_has_are_two_events() -> None:
    def told(id: str, *words: str, days: int = 0) -> ClusterInput:
        terms = {"odaly": 0.36, "merrowick": 0.36} | dict.fromkeys(words, 0.5)
        return ClusterInput(id, Profile(terms, (), (), (*terms,)), NOON - timedelta(days=days), NOON)

    ferry, soup = told("ferry", "ferry", "piano", "geese"), told("soup", "soup", "tent", "stagehand")
    assert len(grouped(taken([[ferry, soup]]))) == 1
    old = told("old", "soup", "album", "lifebelt", days=5)
    assert len(grouped(taken([[old, ferry, soup]]))) == 3


def test_two_events_that_look_alike_are_told_apart_once_there_are_enough_stories() -> None:
    names = " ".join(f"and Mr Visitor{number}" for number in range(12))  # a whole text has many names
    both = [story(event, seed, more=names) for seed in range(8) for event in (BAKERY, CAFE)]
    assert {frozenset(one.rstrip("0123456789") for one in group) for group in grouped(taken([both]))} == {
        frozenset({"bakery"}),
        frozenset({"cafe"}),
    }


def test_what_a_person_has_put_into_an_event_stays_there_and_draws_others_after_it() -> None:
    moved = replace(story(TRIAL, 1), event="bakery1", is_decided=True)
    events = EventGrouper([replace(story(BAKERY, 1), event="bakery1"), moved])
    found = events.add_and_assign([story(TRIAL, 2), story(BAKERY, 2)])
    assert {id: joined.event for id, joined in found.items()} == {"trial2": "bakery1", "bakery2": "bakery1"}
    assert {id: joined.event for id, joined in events.add_and_assign([moved]).items()} == {"trial1": "bakery1"}


def test_what_a_person_has_taken_out_of_an_event_stays_out() -> None:
    events = EventGrouper([replace(story(BAKERY, seed), event="bakery1") for seed in (1, 2, 3)])
    alone = replace(story(BAKERY, 2), event="bakery2", is_decided=True)
    assert events.add_and_assign([alone])["bakery2"].event == "bakery2"
    found = events.add_and_assign([alone])
    assert all((joined.event == "bakery2") == (id == "bakery2") for id, joined in found.items())


def test_an_event_keeps_its_id_until_the_story_that_has_it_leaves() -> None:
    events = EventGrouper([replace(story(BAKERY, seed), event="bakery1") for seed in (1, 2, 3)])
    told = events.add_and_assign([replace(story(TRIAL, 9), id="bakery1")])
    assert told["bakery1"].event == "bakery1"
    assert {told[one].event for one in ("bakery2", "bakery3")} == {"bakery2"}


def test_an_event_whose_first_story_is_long_ago_keeps_its_id() -> None:
    events = EventGrouper([replace(story(BAKERY, seed), event="long-ago") for seed in (1, 2)])
    assert events.add_and_assign([story(BAKERY, 3)])["bakery3"].event == "long-ago"


def test_a_deleted_story_is_joined_no_more() -> None:
    events = EventGrouper([replace(story(BAKERY, 1), event="bakery1")])
    events.remove("bakery1")
    assert events.add_and_assign([story(BAKERY, 2)]) == {"bakery2": EventMatch("bakery2")}
