"""The headline, people and happenings of an event."""

from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import choose_headline, describe, main_happenings
from tests.support.headlines import make_tagged_story
from tests.support.stories import day, make_person

FILM = "Zora Quill documentary about her final tour is coming to cinemas"
ARREST = "Zora Quill is arrested at the ferry terminal"


def choose_title(*titles):
    """Return the best of an event's titles. Those with the word "arrest" are labelled with that happening."""
    stories = [
        make_tagged_story(f"s{at}", title, at, happenings=("law", "arrest") if "arrest" in title else ())
        for at, title in enumerate(titles)
    ]
    return choose_headline(stories).title


def test_a_story_without_a_title_is_the_last_choice():
    assert choose_title("", "Why?") == "Why?"


def test_without_a_requested_language_the_most_common_one_is_chosen():
    stories = [make_tagged_story(f"s{at}", FILM, at, language=code) for at, code in enumerate([None, "en", "en"])]
    assert choose_headline(stories).language == "en"


def test_a_major_happening_decides_between_equal_headlines():
    major = "Zora Quill visits court over arrest of her gardener"
    assert choose_title("Zora Quill visits court over trouble of her gardener", major) == major


def test_a_reversal_stays_the_headline_of_an_event_with_major_news():
    reversal = "Zora Quill documentary about her final tour is cancelled"
    assert choose_title(reversal, reversal, ARREST) == reversal


def test_a_teaser_about_major_news_does_not_replace_a_plain_headline():
    assert choose_title(FILM, FILM, f"{ARREST}, and here's why") == FILM


def test_a_person_is_a_subject_if_half_of_the_stories_say_so():
    def merged_role(*roles):
        stories = [
            make_tagged_story(f"s{at}", FILM, at, people=(make_person("zora-quill", role),))
            for at, role in enumerate(roles)
        ]
        return describe("s0", map(Member.from_story, stories), day(5)).people[0].role

    assert merged_role("mention", "about") == "about"
    assert merged_role("about", "mention", "mention") == "mention"


def test_an_event_without_stories_has_no_happenings():
    assert main_happenings([]) == ()
