from aggregator.clusters.contrast import MIN_STORIES, split_in_two
from aggregator.model import Profile
from tests.clusters.events import BAKERY, CAFE, story


def test_look_alike_events_are_told_apart() -> None:
    stories = [story(event, seed) for seed in range(8) for event in (BAKERY, CAFE)]
    parts = split_in_two([one.profile for one in stories])
    assert parts is not None
    assert {frozenset(stories[place].id[:4] for place in part) for part in parts} == {
        frozenset({"bake"}),
        frozenset({"cafe"}),
    }


def test_the_stories_of_one_event_stay_together() -> None:
    assert split_in_two([story(BAKERY, seed).profile for seed in range(16)]) is None


def test_few_stories_stay_together() -> None:
    few = [story(event, seed).profile for seed in range(8) for event in (BAKERY, CAFE)][: MIN_STORIES - 1]
    assert split_in_two(few) is None


def test_an_outsider_is_no_event() -> None:
    assert split_in_two([story(BAKERY, seed).profile for seed in range(12)] + [story(CAFE).profile]) is None


def test_stories_without_names_stay_together() -> None:
    assert split_in_two([Profile({"loaf": 1.0}, (), (), ("loaf",))] * 12) is None


def test_copies_of_two_reports_are_no_two_events() -> None:
    copies = [story(BAKERY, seed % 2).profile for seed in range(20)]
    assert split_in_two(copies) is None


def test_copies_go_with_their_original() -> None:
    stories = [story(event, seed) for seed in (*range(8), 3) for event in (BAKERY, CAFE)]
    parts = split_in_two([one.profile for one in stories])
    assert parts is not None
    assert sorted(map(len, parts)) == [9, 9]
