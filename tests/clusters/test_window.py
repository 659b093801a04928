from datetime import timedelta

from aggregator.clusters.assigning import SAME_EVENT
from aggregator.clusters.profiles import profile
from aggregator.clusters.window import ClusterInput, StoryWindow, WindowStory, cosine_similarity, event_similarity
from aggregator.model import Profile, TaggedPerson
from tests.support.cluster_inputs import BAKERY, NOON, TRIAL, make_cluster_input


def put_in_new_window(story: ClusterInput) -> WindowStory:
    return StoryWindow().put(story)


def test_stories_of_one_event_are_more_similar_than_others() -> None:
    story, same_event, other_event = (
        put_in_new_window(make_cluster_input(BAKERY, 1)),
        put_in_new_window(make_cluster_input(BAKERY, 2)),
        put_in_new_window(make_cluster_input(TRIAL, 3)),
    )
    assert event_similarity(story, same_event) > 4 * event_similarity(story, other_event)
    assert event_similarity(story, same_event) == event_similarity(same_event, story)


def test_similarity_halves_in_four_days_and_is_zero_after_two_weeks() -> None:
    def similarity_after(**time: float) -> float:
        return event_similarity(
            put_in_new_window(make_cluster_input(BAKERY, 1)),
            put_in_new_window(make_cluster_input(BAKERY, 1, after=timedelta(**time))),
        )

    assert similarity_after(hours=5) == similarity_after(hours=0)
    assert similarity_after(days=4, hours=6) == similarity_after(hours=0) / 2
    assert similarity_after(days=15) == 0


def test_a_word_that_was_common_in_the_previous_days_weighs_less() -> None:
    def make_input(id: str, *words: str, days: int = 0) -> ClusterInput:
        seen = NOON - timedelta(days=days)
        return ClusterInput(id, Profile(dict.fromkeys(words, 0.5), (), (), words), seen, seen)

    before = [make_input(f"b{number}", "panto", f"w{number}", days=2) for number in range(500)]
    first, second = make_input("one", "panto", "loaf"), make_input("other", "panto", "pie")
    empty_window, busy_window = StoryWindow([], NOON.date()), StoryWindow(before, NOON.date())
    assert event_similarity(busy_window.put(first), busy_window.put(second)) < 0.5 * event_similarity(
        empty_window.put(first), empty_window.put(second)
    )


def test_a_removed_story_is_no_longer_found() -> None:
    window = StoryWindow([make_cluster_input(BAKERY, 1)])
    (stored,) = window.sharing_terms(window.stories["bakery1"].lookup)
    assert window.remove("bakery1") is stored
    assert not window.sharing_terms(stored.lookup)
    assert window.remove("bakery1") is None


def test_person_terms_stored_by_an_earlier_version_are_ignored() -> None:
    profile = Profile({"@Odalys Merrowick": 0.8, "merrowick": 0.6}, ("@Odalys Merrowick", "merrowick"), (), ())
    assert [*put_in_new_window(ClusterInput("a", profile)).terms] == ["merrowick"]


def test_a_shared_person_alone_does_not_join_stories_on_the_first_day() -> None:
    """On the first day there are no counts of how often the name is in the news."""
    texts_by_id = {
        "boat": (
            "Odalys Merrowick buys a ferry and moves in",
            "The singer has bought a retired river ferry and lives on it with a piano and two geese. "
            "A carpenter built a kitchen where the ticket office was, and the lifebelts now hold the flower pots.",
        ),
        "soup": (
            "Odalys Merrowick opens a soup kitchen for stagehands",
            "On Mondays, when theatres are dark, she cooks in a tent behind the old opera. "
            "It seats forty and leaks at one corner. The soups are named after plays that failed.",
        ),
    }
    star = TaggedPerson("odalys-merrowick", "Odalys Merrowick", "about", 0.9)
    first, second = (ClusterInput(id, profile(*texts, [star])) for id, texts in texts_by_id.items())
    window = StoryWindow()
    assert event_similarity(window.put(first), window.put(second)) < SAME_EVENT


def test_stories_are_not_similar_if_the_titles_name_different_people() -> None:
    text = "The former manager filed the complaint on Friday and wants two million for the tour."
    stars = [TaggedPerson(name.replace(" ", "-").lower(), name, "about", 0.9) for name in ("Mara Quill", "Otto Vane")]

    def make_lawsuit_story(id: str, title: str, *people: TaggedPerson, suffix: str = "") -> WindowStory:
        return put_in_new_window(ClusterInput(id, profile(title, f"{text} {suffix}", people)))

    hers, his = (
        make_lawsuit_story("a", "Manager sues Mara Quill", stars[0]),
        make_lawsuit_story("b", "Manager sues Otto Vane", stars[1]),
    )
    assert event_similarity(hers, his) == 0 < cosine_similarity(hers, his)
    both = make_lawsuit_story("c", "Manager sues Otto Vane", *stars, suffix="Mara Quill may sing for him.")
    unnamed = make_lawsuit_story("d", "Manager sues singer", stars[1], suffix="Otto Vane sings.")
    assert event_similarity(hers, both) == cosine_similarity(hers, both)
    assert event_similarity(hers, unnamed) == cosine_similarity(hers, unnamed)


def test_a_lookup_within_some_hours_keeps_undated_stories() -> None:
    window = StoryWindow()
    times = {"now": NOON, "near": NOON - timedelta(hours=36), "far": NOON + timedelta(hours=37), "undated": None}
    for id, at in times.items():
        window.put(ClusterInput(id, Profile({"bakery": 0.5}, (), (), ()), at, NOON))

    def find_near(id: str) -> set[str]:
        return {story.id for story in window.with_term("bakery", window.stories[id], max_gap_hours=36)}

    assert find_near("now") == {"now", "near", "undated"}
    assert find_near("undated") == set(times)
