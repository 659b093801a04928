"""Who had it first, and the sentence that says so."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, tzinfo
from zoneinfo import ZoneInfo

import pytest

from aggregator.attribution import Attributor, Outlets
from aggregator.clusters import profile
from aggregator.clusters.coverage import Origin, analyse_coverage
from aggregator.clusters.coverage.origin import UNCLEAR
from aggregator.model import Attribution, Mention, Story, TaggedPerson
from tests.clusters.coverage.clusters import story
from tests.clusters.coverage.test_cover import credit

DAY = 24 * 60
Asked = Callable[..., Origin]


def told(name: str, minutes: float, *credits: Attribution, seen: float | None = None, body: str = "") -> Story:
    """A story of an outlet that came out so many minutes after noon, and was seen then unless it is said."""
    at = minutes if seen is None else seen
    return replace(story(f"https://{name}.example/", "", body, seen=at, dated=minutes), attributions=credits)


@pytest.fixture
def first(outlets: Outlets) -> Asked:
    """Who had it first of some stories."""

    def asked(*stories: Story, zone: tzinfo = UTC) -> Origin:
        return analyse_coverage("c", stories, outlets, zone).origin

    return asked


def test_whom_others_credit_had_it_first_though_somebody_was_earlier(first: Asked) -> None:
    others = [told(name, place, credit("people")) for place, name in enumerate(("gab", "quay", "echo"), 5)]
    found = first(told("blog", 0), *others)
    assert found.reason == "People had it first; gab and 2 others credit it"
    assert found.outlet == "people"
    assert found.story is None


def test_the_time_is_told_where_the_outlets_own_story_was_the_first_and_in_the_zone_of_the_reader(first: Asked) -> None:
    own = replace(story("https://people.com/a/", seen=5, dated=2))
    other = told("gab", 50, credit("people"))
    assert first(own, other).reason == "People had it first, at 12:02; gab credits it"
    assert first(own, other, zone=ZoneInfo("Asia/Tokyo")).reason == "People had it first, at 21:02; gab credits it"


def test_one_credit_among_many_stories_leaves_it_open(first: Asked) -> None:
    many = [told(f"z{place}", place * 5) for place in range(5)]
    assert first(*many).reason == "Earliest we saw: z0, at 12:00"
    found = first(*many, told("gab", 60, credit("vogue")))
    assert found.reason == f"{UNCLEAR}z0 is the earliest we saw, but gab credits Vogue"
    assert found.name is None
    assert found.outlet is None
    assert found.rivals == (many[0].id,)


def test_whom_the_first_story_credits_had_it_first(first: Asked) -> None:
    many = [told(f"z{place}", place * 5) for place in range(1, 5)]
    assert first(told("gab", 0, credit("vogue")), *many).reason == "Vogue had it first; gab credits it"


@pytest.mark.parametrize(
    "said",
    [
        "Quill sang in a tin boat. Courtesy of Vogue",
        "Quill sang in a tin boat. In a 2009 interview with Vogue, she had said that she hates water.",
        "Quill sang in a tin boat. A source recently told Vogue that she is happy.",
    ],
)
def test_a_picture_an_old_interview_and_background_are_no_source(
    attributor: Attributor, first: Asked, said: str
) -> None:
    assert attributor.attributions("", said, "https://gab.example/")
    one = story("https://gab.example/", "", said, attributor, dated=0)
    assert first(one, told("quay", 9)).reason.startswith("Earliest we saw: gab")


def test_a_channel_is_no_source_of_the_news_about_itself_but_of_what_it_reports(first: Asked) -> None:
    for cue, name in (("announced", None), ("according to", "Netflix")):
        assert first(told("gab", 0, credit("netflix", cue=cue)), told("quay", 9)).name == name


def _posting(name: str, minutes: float) -> Story:
    body = "Zora Quill, 35, took to Instagram to show her boat."
    post = Attribution("Instagram", "social_post", 24, 33, "Instagram", outlet_id="instagram", cue="took to")
    who = TaggedPerson("zora-quill", "Zora Quill", "about", 1.0)
    mention = Mention("zora-quill", "body", 0, 10, "Zora Quill", "full name", 1.0)
    return replace(told(name, minutes, post, body=body), people=(who,), mentions=(mention,))


def test_what_a_person_posted_nobody_else_had_first(first: Asked) -> None:
    found = first(_posting("gab", 3), _posting("quay", 9), told("echo", 30))
    assert found.reason == "2 stories cite a post on Instagram. Earliest we saw: gab, at 12:03"
    assert found.name == "Instagram"
    assert found.outlet == "instagram"
    assert found.story is None


def test_one_post_that_one_of_many_cites_is_a_detail(first: Asked) -> None:
    assert first(told("gab", 0), _posting("quay", 9), told("echo", 30)).reason.startswith("Earliest we saw: gab")


def test_a_story_that_shares_only_a_name_with_the_others_was_not_the_first_of_them(first: Asked) -> None:
    rowing = "Quill rowed a tin boat across the lake of Ober while the brass band of the harbour played a march."
    baking = "Quill and her sister bake forty rye loaves for the pupils of a school in Lindholm every Friday."
    stories = [told("early", 0, body=baking), *(told(f"z{place}", place * 9, body=rowing) for place in (1, 2, 3))]
    found = first(*(replace(one, profile=profile("", one.body)) for one in stories))
    assert found.earliest == stories[1].id


def test_a_story_that_nobody_followed_within_a_day_was_other_news(first: Asked) -> None:
    stories = told("early", 0), told("gab", 2 * DAY), told("quay", 2 * DAY + 5)
    assert first(*stories).reason == "Earliest we saw: gab, at 12:00"
    assert first(told("early", 0), told("gab", 2 * DAY), told("quay", 2 * DAY + 5), told("echo", 4 * DAY)).reason == (
        "Earliest we saw: gab on 22 November at 12:00"
    )
    assert first(*stories[:2]).reason == f"{UNCLEAR}the stories are more than a day apart"


def test_in_the_same_minute_nobody_was_first_and_of_many_a_few_are_named(first: Asked) -> None:
    found = first(*(told(f"z{number}", 0) for number in range(9)))
    assert found.reason.startswith(UNCLEAR)
    assert found.reason.endswith(" and 5 more published in the same minute")
    assert len(found.rivals) == 9


def test_when_it_was_seen_counts_only_if_the_crawler_was_awake(first: Asked) -> None:
    undated = [story(f"https://{name}.example/", seen=seen) for name, seen in (("gab", 0), ("quay", 40))]
    assert first(*undated).reason.startswith("Earliest we saw: gab")
    assert first(*undated, told("echo", 50, seen=55)).reason.startswith("Earliest we saw: gab")
    assert first(*(replace(one, first_seen=undated[0].first_seen) for one in undated)).reason.startswith(UNCLEAR)
    asleep = [told(f"z{number}", 60 + number, seen=400) for number in range(3)]
    assert first(*undated, *asleep).reason.startswith(UNCLEAR)


def test_a_time_of_day_counts_more_than_when_a_story_without_one_was_seen(first: Asked) -> None:
    assert first(told("gab", 10, seen=90), story("https://quay.example/", seen=30)).reason.startswith(
        "Earliest we saw: gab"
    )


def test_publication_times_alone_make_nobody_first(first: Asked) -> None:
    early = told("gab", 0)
    found = first(early, told("quay", 30))
    assert found.story is None
    assert found.outlet is None
    assert found.name is None
    assert found.earliest == early.id


def test_a_canonical_link_names_the_original_though_the_reprint_was_seen_earlier(first: Asked) -> None:
    original = told("lantern", 0, seen=60)
    reprint = replace(told("portal", 0, seen=5), original_url=original.canonical_url)
    found = first(reprint, replace(original, duplicate_of=reprint.id))
    assert found.reason == "lantern had it first; portal links to it as the original"
    assert found.story == original.id
    assert found.name == "lantern"
    assert first(reprint).story is None
    assert first(reprint).name == "lantern.example"


def test_a_reprint_of_a_later_story_does_not_make_that_story_first(first: Asked) -> None:
    later = told("lantern", 30)
    reprint = replace(told("portal", 40), original_url=later.canonical_url, duplicate_of=later.id)
    assert first(told("gab", 0), later, reprint).reason == "Earliest we saw: gab, at 12:00"
