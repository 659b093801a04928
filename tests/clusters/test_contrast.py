from aggregator.clusters.contrast import MIN_STORIES, split_in_two
from aggregator.model import Profile
from tests.support.cluster_inputs import BAKERY, CAFE, make_cluster_input


def test_two_similar_events_are_split() -> None:
    stories = [make_cluster_input(event, seed) for seed in range(8) for event in (BAKERY, CAFE)]
    parts = split_in_two([story.profile for story in stories])
    assert parts is not None
    assert {frozenset(stories[position].id[:4] for position in part) for part in parts} == {
        frozenset({"bake"}),
        frozenset({"cafe"}),
    }


def test_the_stories_of_one_event_stay_together() -> None:
    assert split_in_two([make_cluster_input(BAKERY, seed).profile for seed in range(16)]) is None


def test_a_small_cluster_is_not_split() -> None:
    profiles = [make_cluster_input(event, seed).profile for seed in range(8) for event in (BAKERY, CAFE)][
        : MIN_STORIES - 1
    ]
    assert split_in_two(profiles) is None


def test_a_single_outlier_is_not_split_off() -> None:
    assert (
        split_in_two(
            [make_cluster_input(BAKERY, seed).profile for seed in range(12)] + [make_cluster_input(CAFE).profile]
        )
        is None
    )


def test_stories_without_names_stay_together() -> None:
    assert split_in_two([Profile({"loaf": 1.0}, (), (), ("loaf",))] * 12) is None


def test_copies_of_two_reports_are_not_split_into_two_events() -> None:
    copies = [make_cluster_input(BAKERY, seed % 2).profile for seed in range(20)]
    assert split_in_two(copies) is None


def test_copies_go_with_their_original() -> None:
    stories = [make_cluster_input(event, seed) for seed in (*range(8), 3) for event in (BAKERY, CAFE)]
    parts = split_in_two([story.profile for story in stories])
    assert parts is not None
    assert sorted(map(len, parts)) == [9, 9]
