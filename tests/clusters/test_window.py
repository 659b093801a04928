from datetime import timedelta

from aggregator.clusters.events import SAME_EVENT
from aggregator.clusters.profile import profile
from aggregator.clusters.window import ClusterInput, StoryWindow, WindowStory, cosine_similarity, event_similarity
from aggregator.model import Profile, TaggedPerson
from tests.clusters.events import BAKERY, NOON, TRIAL, story


def known(told: ClusterInput) -> WindowStory:
    return StoryWindow().put(told)


def test_stories_of_one_event_are_more_alike_than_others() -> None:
    one, same, other = known(story(BAKERY, 1)), known(story(BAKERY, 2)), known(story(TRIAL, 3))
    assert event_similarity(one, same) > 4 * event_similarity(one, other)
    assert event_similarity(one, same) == event_similarity(same, one)


def test_likeness_halves_in_four_days_after_the_first_hours_and_ends_after_two_weeks() -> None:
    def after(**time: float) -> float:
        return event_similarity(known(story(BAKERY, 1)), known(story(BAKERY, 1, after=timedelta(**time))))

    assert after(hours=5) == after(hours=0)
    assert after(days=4, hours=6) == after(hours=0) / 2
    assert after(days=15) == 0


def test_a_word_that_everybody_used_the_days_before_says_less() -> None:
    def told(id: str, *words: str, days: int = 0) -> ClusterInput:
        seen = NOON - timedelta(days=days)
        return ClusterInput(id, Profile(dict.fromkeys(words, 0.5), (), (), words), seen, seen)

    before = [told(f"b{number}", "panto", f"w{number}", days=2) for number in range(500)]
    one, other = told("one", "panto", "loaf"), told("other", "panto", "pie")
    fresh, busy = StoryWindow([], NOON.date()), StoryWindow(before, NOON.date())
    assert event_similarity(busy.put(one), busy.put(other)) < 0.5 * event_similarity(fresh.put(one), fresh.put(other))


def test_a_removed_story_is_found_no_more() -> None:
    window = StoryWindow([story(BAKERY, 1)])
    (found,) = window.sharing_terms(window.stories["bakery1"].lookup)
    assert window.remove("bakery1") is found
    assert not window.sharing_terms(found.lookup)
    assert window.remove("bakery1") is None


def test_people_among_the_terms_of_an_earlier_version_are_left_out() -> None:
    profile = Profile({"@Odalys Merrowick": 0.8, "merrowick": 0.6}, ("@Odalys Merrowick", "merrowick"), (), ())
    assert [*known(ClusterInput("a", profile)).terms] == ["merrowick"]


def test_a_known_person_alone_makes_no_event_on_the_first_day() -> None:
    """Nobody knows yet how often the name is in the news."""
    told = {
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
    one, other = (ClusterInput(id, profile(*texts, [star])) for id, texts in told.items())
    window = StoryWindow()
    assert event_similarity(window.put(one), window.put(other)) < SAME_EVENT


def test_stories_whose_titles_name_different_people_are_half_as_alike() -> None:
    text = "The former manager filed the complaint on Friday and wants two million for the tour."
    stars = [TaggedPerson(name.replace(" ", "-").lower(), name, "about", 0.9) for name in ("Mara Quill", "Otto Vane")]

    def told(id: str, title: str, *people: TaggedPerson, more: str = "") -> WindowStory:
        return known(ClusterInput(id, profile(title, f"{text} {more}", people)))

    hers, his = told("a", "Manager sues Mara Quill", stars[0]), told("b", "Manager sues Otto Vane", stars[1])
    assert event_similarity(hers, his) == 0.5 * cosine_similarity(hers, his)
    both = told("c", "Manager sues Otto Vane", *stars, more="Mara Quill may sing for him.")
    unnamed = told("d", "Manager sues singer", stars[1], more="Otto Vane sings.")
    assert event_similarity(hers, both) == cosine_similarity(hers, both)
    assert event_similarity(hers, unnamed) == cosine_similarity(hers, unnamed)
