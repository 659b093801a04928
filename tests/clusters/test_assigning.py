import random
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.clusters.assigning import EventGrouper, EventMatch, explain_match
from aggregator.clusters.window import ClusterInput, WindowStory
from aggregator.model import Profile
from tests.support.cluster_inputs import BAKERY, CAFE, NOON, TRIAL, make_cluster_input

HOUR = timedelta(hours=1)
STREAM = [
    make_cluster_input(event, seed, after=(3 * seed + position) * HOUR)
    for seed in range(8)
    for position, event in enumerate((BAKERY, TRIAL))
]
HOURS = NOON.timestamp() / 3600


def get_groups(clusters: Mapping[str, str]) -> set[frozenset[str]]:
    """Return the set of story ids in each event."""
    members: dict[str, set[str]] = {}
    for id, event in clusters.items():
        members.setdefault(event, set()).add(id)
    return set(map(frozenset, members.values()))


def assign_in_batches(batches: Iterable[Sequence[ClusterInput]]) -> dict[str, str]:
    grouper, assignments = EventGrouper(), dict[str, str]()
    for batch in batches:
        assignments |= {id: match.event for id, match in grouper.add_and_assign(batch).items()}
    return assignments


def test_a_story_joins_its_event_with_a_reason() -> None:
    grouper = EventGrouper(
        [replace(make_cluster_input(BAKERY, 1), event="bakery1"), replace(make_cluster_input(TRIAL, 2), event="trial2")]
    )
    (match,) = grouper.add_and_assign([make_cluster_input(BAKERY, 3, after=5 * HOUR)]).values()
    assert match.event == "bakery1"
    assert "merrowick" in match.reason
    assert "5 h apart" in match.reason


def test_an_unrelated_story_starts_an_event_with_its_own_id() -> None:
    assert EventGrouper().add_and_assign([make_cluster_input(BAKERY, 1)]) == {"bakery1": EventMatch("bakery1")}


def test_a_similar_story_weeks_later_starts_a_new_event() -> None:
    stories = [
        make_cluster_input(TRIAL, seed, after=timedelta(days=12 * (seed // 4), hours=seed)) for seed in range(12)
    ]
    assignments = assign_in_batches([stories])
    assert [assignments[story.id] for story in stories] == ["trial0"] * 4 + ["trial4"] * 4 + ["trial8"] * 4


@settings(max_examples=min(60, settings.default.max_examples))
@given(st.randoms(use_true_random=False), st.integers(1, 16))
def test_events_do_not_depend_on_order_or_batch_size(rng: random.Random, size: int) -> None:
    shuffled = rng.sample(STREAM, len(STREAM))
    batches = [shuffled[start : start + size] for start in range(0, len(shuffled), size)]
    assert get_groups(assign_in_batches(batches)) == get_groups(assign_in_batches([STREAM]))


def add_history(grouper: EventGrouper, stories: Sequence[ClusterInput]) -> dict[str, EventMatch]:
    return grouper.assign([grouper.put(story) for story in stories], {story.id for story in stories})


def test_history_leaves_the_events_of_later_weeks_alone() -> None:
    oldest, *later = (make_cluster_input(TRIAL, seed, after=timedelta(days=12 * seed)) for seed in range(6))
    grouper = EventGrouper()
    grouper.add_and_assign(later)
    assert list(add_history(grouper, [oldest])) == [oldest.id]


@settings(max_examples=min(30, settings.default.max_examples))
@given(st.integers(225, 245))
def test_history_does_not_tear_an_event_apart_ten_days_later(gap_hours: int) -> None:
    later = [make_cluster_input(TRIAL, seed, after=(gap_hours + 3 * seed) * HOUR) for seed in range(1, 5)]
    grouper = EventGrouper()
    grouper.add_and_assign(later)
    add_history(grouper, [make_cluster_input(TRIAL, 0)])
    assert {grouper.event_id(story.id) for story in later} == {"trial1"}


def test_words_that_are_common_in_older_stories_do_not_join_two_stories() -> None:
    def make_input(id: str, *words: str, days: int = 0) -> ClusterInput:
        terms = {"odaly": 0.36, "merrowick": 0.36} | dict.fromkeys(words, 0.5)
        return ClusterInput(id, Profile(terms, (), (), (*terms,)), NOON - timedelta(days=days), NOON)

    ferry, soup = make_input("ferry", "ferry", "piano", "geese"), make_input("soup", "soup", "tent", "stagehand")
    assert len(get_groups(assign_in_batches([[ferry, soup]]))) == 1
    old = make_input("old", "soup", "album", "lifebelt", days=5)
    assert len(get_groups(assign_in_batches([[old, ferry, soup]]))) == 3


def test_two_similar_events_are_split_once_there_are_enough_stories() -> None:
    names = " ".join(f"and Mr Visitor{number}" for number in range(12))  # a whole text has many names
    stories = [make_cluster_input(event, seed, suffix=names) for seed in range(8) for event in (BAKERY, CAFE)]
    assert {
        frozenset(id.rstrip("0123456789") for id in group) for group in get_groups(assign_in_batches([stories]))
    } == {
        frozenset({"bakery"}),
        frozenset({"cafe"}),
    }


def test_a_manually_moved_story_stays_in_its_event_and_attracts_similar_stories() -> None:
    moved = replace(make_cluster_input(TRIAL, 1), event="bakery1", is_decided=True)
    grouper = EventGrouper([replace(make_cluster_input(BAKERY, 1), event="bakery1"), moved])
    matches = grouper.add_and_assign([make_cluster_input(TRIAL, 2), make_cluster_input(BAKERY, 2)])
    assert {id: match.event for id, match in matches.items()} == {"trial2": "bakery1", "bakery2": "bakery1"}
    assert {id: match.event for id, match in grouper.add_and_assign([moved]).items()} == {"trial1": "bakery1"}


def test_a_manually_separated_story_stays_out_of_the_event() -> None:
    grouper = EventGrouper([replace(make_cluster_input(BAKERY, seed), event="bakery1") for seed in (1, 2, 3)])
    alone = replace(make_cluster_input(BAKERY, 2), event="bakery2", is_decided=True)
    assert grouper.add_and_assign([alone])["bakery2"].event == "bakery2"
    matches = grouper.add_and_assign([alone])
    assert all((match.event == "bakery2") == (id == "bakery2") for id, match in matches.items())


def test_an_event_gets_a_new_id_when_its_first_story_leaves() -> None:
    grouper = EventGrouper([replace(make_cluster_input(BAKERY, seed), event="bakery1") for seed in (1, 2, 3)])
    matches = grouper.add_and_assign([replace(make_cluster_input(TRIAL, 9), id="bakery1")])
    assert matches["bakery1"].event == "bakery1"
    assert {matches[id].event for id in ("bakery2", "bakery3")} == {"bakery2"}


def test_an_event_keeps_its_id_after_its_first_story_has_left_the_window() -> None:
    grouper = EventGrouper([replace(make_cluster_input(BAKERY, seed), event="long-ago") for seed in (1, 2)])
    assert grouper.add_and_assign([make_cluster_input(BAKERY, 3)])["bakery3"].event == "long-ago"


def test_a_new_story_does_not_join_a_deleted_one() -> None:
    grouper = EventGrouper([replace(make_cluster_input(BAKERY, 1), event="bakery1")])
    grouper.remove("bakery1")
    assert grouper.add_and_assign([make_cluster_input(BAKERY, 2)]) == {"bakery2": EventMatch("bakery2")}


def test_history_finds_the_same_events_in_any_order(rng):
    for _ in range(10):
        grouper = EventGrouper()
        for story in rng.sample(STREAM, len(STREAM)):
            grouper.assign([grouper.put(story)], history_ids={story.id})
        events = {story.id: grouper.event_id(story.id) for story in STREAM}
        assert get_groups(events) == get_groups(assign_in_batches([STREAM]))


def test_history_does_not_rebuild_a_later_event_that_only_resembles_it():
    later = [make_cluster_input(event, 1, after=hours * HOUR) for event, hours in ((CAFE, 230), (TRIAL, 231))]
    grouper = EventGrouper([replace(story, event="cafe1") for story in later])
    matches = grouper.assign([grouper.put(make_cluster_input(CAFE))], history_ids={"cafe0"})
    assert list(matches) == ["cafe0"]


def make_window_story(id: str, hours: float | None, **terms: int) -> WindowStory:
    return WindowStory(id, (True, 0.0, id), hours, NOON, terms)


def test_a_reason_lists_the_strongest_shared_words_and_the_time_gap() -> None:
    first, second = (
        make_window_story("a", HOURS + 2, loaf=40, harbour=30, pie=20),
        make_window_story("b", HOURS, harbour=60, loaf=40),
    )
    assert explain_match(first, [second]) == "shares harbour, loaf; 2 h apart"


def test_a_reason_omits_an_unknown_time_or_missing_shared_words() -> None:
    assert (
        explain_match(make_window_story("a", HOURS, loaf=255), [make_window_story("b", None, loaf=255)])
        == "shares loaf"
    )
    assert explain_match(make_window_story("a", HOURS, loaf=255), [make_window_story("b", HOURS + 24, pie=255)]) == (
        "24 h apart"
    )
