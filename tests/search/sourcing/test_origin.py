"""Which outlet had a story first, and the reason shown to the reader."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, tzinfo
from zoneinfo import ZoneInfo

import pytest

from aggregator.attribution import Attributor, Outlets
from aggregator.clusters import profile
from aggregator.model import Attribution, Fetch, Mention, Notice, Story, TaggedPerson
from aggregator.search.sourcing import Origin, analyse_coverage
from aggregator.search.sourcing.origin import UNCLEAR
from tests.support.coverage import make_credit, make_story_at_url

DAY = 24 * 60
FindOrigin = Callable[..., Origin]


def make_dated_story(
    name: str, minutes: float, *credits: Attribution, fetched_min: float | None = None, body: str = ""
) -> Story:
    """Return a story published `minutes` after noon, and fetched at the same time unless `fetched_min` is given."""
    at = minutes if fetched_min is None else fetched_min
    return replace(
        make_story_at_url(f"https://{name}.example/", "", body, fetched_min=at, published_min=minutes),
        attributions=credits,
    )


@pytest.fixture
def find_origin(outlets: Outlets) -> FindOrigin:
    """Return a function that finds the origin of the given stories."""

    def find(*stories: Story, zone: tzinfo = UTC) -> Origin:
        return analyse_coverage("c", stories, outlets, zone).origin

    return find


@pytest.mark.parametrize("credits", [(), (make_credit("people"),)])
def test_a_retracted_story_is_neither_first_nor_earliest(find_origin: FindOrigin, credits) -> None:
    first = make_story_at_url("https://people.com/news", "", "", fetched_min=0, published_min=0)
    others = [make_dated_story(name, 30, *credits) for name in ("gab", "quay")]
    assert "People" in find_origin(first, *others).shown_reason
    notices = (Notice("retraction", "We have retracted this story."),)
    origin = find_origin(replace(first, fetches=(Fetch(first.fetched, "", notices),)), *others)
    assert (origin.shown_reason, origin.name, origin.is_established) == ("", None, False)


def test_a_credited_outlet_is_first_even_if_another_story_is_earlier(find_origin: FindOrigin) -> None:
    others = [
        make_dated_story(name, number, make_credit("people")) for number, name in enumerate(("gab", "quay", "echo"), 5)
    ]
    origin = find_origin(make_dated_story("blog", 0), *others)
    assert origin.reason == "People had it first; gab and 2 others credit it"
    assert origin.outlet == "people"
    assert origin.story is None


def test_the_time_of_the_first_story_is_shown_in_the_readers_zone(find_origin: FindOrigin) -> None:
    original = replace(make_story_at_url("https://people.com/a/", fetched_min=5, published_min=2))
    stories = original, *(make_dated_story(name, 50, make_credit("people")) for name in ("gab", "quay"))
    assert find_origin(*stories).reason.startswith("People had it first, at 12:02; ")
    assert find_origin(*stories, zone=ZoneInfo("Asia/Tokyo")).reason.startswith("People had it first, at 21:02; ")


@pytest.mark.parametrize(
    ("sites", "reason", "is_established"),
    [
        (["gab"], "gab credits People", False),
        (["gab", "gab"], "gab credits People", False),
        (["gab", "quay"], "People had it first; gab and quay credit it", True),
    ],
)
def test_had_it_first_needs_credits_from_two_outlets(
    find_origin: FindOrigin, sites: list[str], reason: str, is_established: bool
) -> None:
    credits = (make_credit("people"),)
    stories = [
        make_story_at_url(f"https://{site}.example/{n}", fetched_min=n, published_min=n, attributions=credits)
        for n, site in enumerate(sites)
    ]
    origin = find_origin(*stories)
    assert (origin.reason, origin.name, origin.is_established) == (reason, "People", is_established)


def test_a_single_credit_among_many_stories_leaves_the_origin_unclear(find_origin: FindOrigin) -> None:
    stories = [make_dated_story(f"z{number}", number * 5) for number in range(5)]
    assert find_origin(*stories).reason == "Earliest we saw: z0, at 12:00"
    origin = find_origin(*stories, make_dated_story("gab", 60, make_credit("vogue")))
    assert origin.reason == f"{UNCLEAR}z0 is the earliest we saw, but gab credits Vogue"
    assert origin.name is None
    assert origin.outlet is None
    assert origin.rivals == (stories[0].id,)


def test_the_outlet_credited_by_the_earliest_story_is_first(find_origin: FindOrigin) -> None:
    stories = [make_dated_story(f"z{number}", number * 5) for number in range(1, 5)]
    assert find_origin(make_dated_story("gab", 0, make_credit("vogue")), *stories).reason == "gab credits Vogue"


@pytest.mark.parametrize(
    "body",
    [
        "Quill sang in a tin boat. Courtesy of Vogue",
        "Quill sang in a tin boat. In a 2009 interview with Vogue, she had said that she hates water.",
        "Quill sang in a tin boat. A source recently told Vogue that she is happy.",
    ],
)
def test_a_picture_credit_an_old_interview_and_background_are_not_sources(
    attributor: Attributor, find_origin: FindOrigin, body: str
) -> None:
    assert attributor.attributions("", body, "https://gab.example/")
    story = make_story_at_url("https://gab.example/", "", body, attributor, published_min=0)
    assert find_origin(story, make_dated_story("quay", 9)).reason.startswith("Earliest we saw: gab")


def test_a_channel_is_a_source_for_its_reports_but_not_its_announcements(find_origin: FindOrigin) -> None:
    for cue, name in (("announced", None), ("according to", "CNN")):
        assert (
            find_origin(
                make_dated_story("gab", 0, make_credit("cnn", "CNN", cue=cue)), make_dated_story("quay", 9)
            ).name
            == name
        )


def make_story_citing_post(name: str, minutes: float) -> Story:
    body = "Zora Quill, 35, took to Instagram to show her boat."
    post = Attribution("Instagram", "social_post", 24, 33, "Instagram", outlet_id="instagram", cue="took to")
    person = TaggedPerson("zora-quill", "Zora Quill", "about", 1.0)
    mention = Mention("zora-quill", "body", 0, 10, "Zora Quill", "full name", 1.0)
    return replace(make_dated_story(name, minutes, post, body=body), people=(person,), mentions=(mention,))


def test_a_social_post_cited_by_several_stories_is_the_origin(find_origin: FindOrigin) -> None:
    origin = find_origin(
        make_story_citing_post("gab", 3), make_story_citing_post("quay", 9), make_dated_story("echo", 30)
    )
    assert origin.reason == "2 stories mention Instagram. Earliest we saw: gab, at 12:03"
    assert origin.name == "Instagram"
    assert origin.outlet == "instagram"
    assert origin.story is None


def test_a_post_cited_by_only_one_story_is_not_the_origin(find_origin: FindOrigin) -> None:
    assert find_origin(
        make_dated_story("gab", 0), make_story_citing_post("quay", 9), make_dated_story("echo", 30)
    ).reason.startswith("Earliest we saw: gab")


def test_a_story_that_shares_only_a_name_with_the_others_is_not_the_earliest(find_origin: FindOrigin) -> None:
    rowing = "Quill rowed a tin boat across the lake of Ober while the brass band of the harbour played a march."
    baking = "Quill and her sister bake forty rye loaves for the pupils of a school in Lindholm every Friday."
    stories = [
        make_dated_story("early", 0, body=baking),
        *(make_dated_story(f"z{number}", number * 9, body=rowing) for number in (1, 2, 3)),
    ]
    origin = find_origin(*(replace(story, profile=profile("", story.body)) for story in stories))
    assert origin.earliest == stories[1].id


def test_a_story_more_than_a_day_before_the_others_is_not_the_earliest(find_origin: FindOrigin) -> None:
    stories = make_dated_story("early", 0), make_dated_story("gab", 2 * DAY), make_dated_story("quay", 2 * DAY + 5)
    assert find_origin(*stories).reason == "Earliest we saw: gab, at 12:00"
    assert find_origin(
        make_dated_story("early", 0),
        make_dated_story("gab", 2 * DAY),
        make_dated_story("quay", 2 * DAY + 5),
        make_dated_story("echo", 4 * DAY),
    ).reason == ("Earliest we saw: gab on 22 November at 12:00")
    assert find_origin(*stories[:2]).reason == f"{UNCLEAR}the stories are more than a day apart"


def test_stories_published_in_the_same_minute_leave_the_origin_unclear(find_origin: FindOrigin) -> None:
    origin = find_origin(*(make_dated_story(f"z{number}", 0) for number in range(9)))
    assert origin.reason.startswith(UNCLEAR)
    assert origin.reason.endswith(" and 5 more published within a minute")
    assert origin.shown_reason == ""
    assert len(origin.rivals) == 9


def test_fetch_times_count_only_if_the_crawler_was_running(find_origin: FindOrigin) -> None:
    undated = [
        make_story_at_url(f"https://{name}.example/", fetched_min=fetched_min)
        for name, fetched_min in (("gab", 0), ("quay", 40))
    ]
    assert find_origin(*undated).reason.startswith("Earliest we saw: gab")
    assert find_origin(*undated, make_dated_story("echo", 50, fetched_min=55)).reason.startswith("Earliest we saw: gab")
    assert find_origin(*(replace(story, first_seen=undated[0].first_seen) for story in undated)).reason.startswith(
        UNCLEAR
    )
    fetched_late = [make_dated_story(f"z{number}", 60 + number, fetched_min=400) for number in range(3)]
    assert find_origin(*undated, *fetched_late).reason.startswith(UNCLEAR)


def test_a_publication_time_outweighs_the_fetch_time_of_an_undated_story(find_origin: FindOrigin) -> None:
    assert find_origin(
        make_dated_story("gab", 10, fetched_min=90), make_story_at_url("https://quay.example/", fetched_min=30)
    ).reason.startswith("Earliest we saw: gab")


def test_publication_times_alone_do_not_establish_an_origin(find_origin: FindOrigin) -> None:
    early = make_dated_story("gab", 0)
    origin = find_origin(early, make_dated_story("quay", 30))
    assert origin.story is None
    assert origin.outlet is None
    assert origin.name is None
    assert origin.earliest == early.id


def test_a_canonical_link_identifies_the_original_even_if_the_reprint_was_fetched_first(
    find_origin: FindOrigin,
) -> None:
    original = make_dated_story("lantern", 0, fetched_min=60)
    reprint = replace(make_dated_story("portal", 0, fetched_min=5), original_url=original.canonical_url)
    origin = find_origin(reprint, replace(original, duplicate_of=reprint.id))
    assert origin.reason == "portal links to lantern as the original"
    assert not origin.is_established
    assert origin.story == original.id
    assert origin.name == "lantern"
    assert find_origin(reprint).story is None
    assert find_origin(reprint).name == "lantern.example"


def test_a_reprint_of_a_later_story_does_not_make_that_story_first(find_origin: FindOrigin) -> None:
    later = make_dated_story("lantern", 30)
    reprint = replace(make_dated_story("portal", 40), original_url=later.canonical_url, duplicate_of=later.id)
    assert find_origin(make_dated_story("gab", 0), later, reprint).reason == "Earliest we saw: gab, at 12:00"


NEWS = "Zora Quill has left her band after many years on the road. "


@pytest.mark.parametrize(
    ("body", "sites", "is_first"),
    [
        (f"{NEWS}She is tired, she told PEOPLE.", ["gab"], True),
        (f"{NEWS}She is tired, she told PEOPLE in June.", ["gab", "quay"], False),
        (f"{NEWS}She is tired, she told PEOPLE at the time.", ["gab"], False),
        (f"{NEWS * 8}She is tired, she told PEOPLE.", ["gab"], False),
        (f"{NEWS * 8}She is tired, she told PEOPLE.", ["gab", "quay"], True),
        (f"{NEWS * 8}PEOPLE first reported the news.", ["gab"], True),
        (f"{NEWS * 30}She is tired, an insider told PEOPLE.", ["gab", "quay"], False),
    ],
    ids=["opening", "a month", "an earlier time", "a detail", "two outlets", "called first", "below the lead"],
)
def test_only_a_credit_for_this_news_makes_an_outlet_first(
    find_origin: FindOrigin, attributor: Attributor, body: str, sites: list[str], is_first: bool
) -> None:
    stories = [
        make_story_at_url(f"https://{site}.example/", "", body, attributor, fetched_min=9 * n, published_min=9 * n)
        for n, site in enumerate(sites)
    ]
    assert find_origin(*stories).name == ("People" if is_first else None)
