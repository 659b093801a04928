"""The headline of an event follows its news, and comes from the outlet that has it."""

from dataclasses import replace
from typing import Any

import pytest

from aggregator.happenings.labels import label_happenings
from aggregator.model import Attribution, Evidence, Story
from aggregator.search.ranking.describe import choose_headline, latest_account
from aggregator.search.ranking.summary import choose_summary
from tests.support.headlines import make_tagged_story

MISSING = "Singer Zora Quill is reported missing from her boat"
SAFE = "Missing singer Zora Quill is rescued from an island"
BARE = "Zora Quill is located and unharmed, say police"
MILL = "Zora Quill buys an old mill by the river"


def make_event(*headlines: tuple[float, str], **fields: Any) -> list[Story]:
    """headlines: each with its hour."""
    return [
        make_tagged_story(f"s{number}", title, hour / 24, "s0", **fields)
        for number, (hour, title) in enumerate(headlines)
    ]


def after_missing(*headlines: tuple[float, str]) -> list[Story]:
    return make_event(*((hour, MISSING) for hour in range(5)), *headlines)


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ([(5, SAFE), (6, SAFE)], SAFE),
        ([(5, SAFE), (6, SAFE), (7, MISSING)], SAFE),
        ([(10, BARE), (11, BARE)], BARE),
        ([(5, BARE), (6, BARE)], MISSING),
        ([(12, SAFE)], MISSING),
        ([(5, SAFE), (6, SAFE), (7, MISSING), (8, MISSING)], MISSING),
        ([(12, "Fans hold a vigil for Zora Quill"), (13, "Fans hold a vigil for Zora Quill")], MISSING),
        ([(12, "Milo Vance prays for missing singer Zora Quill")] * 2, MISSING),
    ],
    ids=[
        "two outlets agree",
        "one is late with the old news",
        "after a pause",
        "other words without a pause",
        "one outlet",
        "most go on with the old news",
        "a reaction",
        "somebody else",
    ],
)
def test_the_latest_stories_give_the_headline_if_they_agree_on_something_new(
    later: list[tuple[float, str]], expected: str
) -> None:
    assert choose_headline(after_missing(*later)).title == expected


def test_two_stories_of_one_outlet_are_no_agreement() -> None:
    stories = after_missing((12, SAFE), (13, SAFE))
    stories[-2:] = [replace(story, site="quay") for story in stories[-2:]]
    assert choose_headline(stories).title == MISSING


@pytest.mark.parametrize(
    ("earlier", "later", "is_overtaken"),
    [
        (MISSING, "Missing singer Zora Quill is found safe", True),
        (MILL, "Zora Quill shows off the garden of her old mill", False),
        ("Zora Quill dies at 78", "Zora Quill is not dead, says her agent", True),
        ("Zora Quill dies at 78", "Zora Quill wasn't afraid of death, says her agent", False),
        ("Zora Quill dies at 78", "Zora Quill secretly married in her last week", False),
        ("Zora Quill is pregnant", "Zora Quill welcomes 'healthy, beautiful' baby girl", True),
        ("Zora Quill is pregnant", "Zora Quill loses her baby", True),
        ("Zora Quill gives birth", "Milo Vance smokes a cigarette after Zora Quill gives birth to a girl", False),
        ("Zora Quill tests positive for measles", "Zora Quill now says she DOESNT have measles", True),
        ("Zora Quill is rushed to hospital after a fall", "Zora Quill dies at 78", True),
        ("Zora Quill files for divorce from her husband", "Zora Quill calls off divorce from her husband", True),
        ("Zora Quill files for divorce from her husband", MILL, False),
        ("Zora Quill denies that she bought a mill", MILL, False),
        (MISSING, "Fans hold a vigil for Zora Quill", False),
    ],
)
def test_the_only_outlet_is_shown_with_the_story_that_overtakes_its_earlier_one(earlier, later, is_overtaken):
    stories = [label_happenings(replace(story, site="quay")) for story in make_event((0, earlier), (12, later))]
    assert choose_headline(stories) == latest_account(stories[0], stories) == stories[is_overtaken]


def test_a_negation_in_a_side_story_does_not_replace_the_news():
    news = "Zora Quill wins the harbour song contest"
    aside = "Beaten rivals head home, and say the contest wasn't what they hoped for"
    *reports, later = make_event((0, news), (1, news), (2, news), (9, aside))
    assert choose_headline([*reports, replace(later, site=reports[0].site)]).title == news


def test_an_outlet_that_reverses_its_story_is_followed_among_other_outlets():
    first, other, reversal = make_event((0, MISSING), (1, MISSING), (9, "Zora Quill is not missing, says her agent"))
    assert choose_headline([first, other, replace(reversal, site=first.site)]).id == reversal.id


def test_a_word_from_an_earlier_opening_is_not_new() -> None:
    reworded = "Lighthouse singer Zora Quill is being sought"
    stories = after_missing((12, reworded), (13, reworded))
    assert choose_headline(stories).title == reworded
    stories[0] = replace(stories[0], body="The singer of Lighthouse is being sought.")
    assert choose_headline(stories).title == MISSING


def test_a_death_is_new_without_a_pause() -> None:
    stories = after_missing((5, "Zora Quill dies at 70"), (6, "Zora Quill dead at 70"))
    stories[5:] = [replace(story, happenings=("death",)) for story in stories[5:]]
    assert choose_headline(stories).happenings == ("death",)


def test_a_story_that_has_major_news_as_its_background_does_not_replace_it() -> None:
    news, shopping = "Zora Quill files for divorce from her husband", "Zora Quill goes shopping amid her divorce"
    stories = make_event((0, news), (1, news), (12, shopping), (13, shopping), happenings=("split",))
    assert choose_headline(stories).title == news


@pytest.mark.parametrize(("hour", "expected"), [(12, {"s3", "s4"}), (4, {"s2"})])
def test_a_reversal_ends_when_later_stories_no_longer_report_it(hour: int, expected: set[str]) -> None:
    stories = make_event(
        (0, "Zora Quill books a winter harbour concert"),
        (1, "Zora Quill books a winter harbour concert"),
        (3, "Zora Quill cancels her winter harbour concert"),
        (hour, "Zora Quill rebooks her winter harbour concert"),
        (hour + 1, "Winter harbour concert of Zora Quill goes ahead"),
    )
    assert choose_headline(stories).id in expected


def test_repeating_a_rumour_does_not_outlast_its_denial() -> None:
    denial = "Zora Quill denies buying an old mill by the river"
    repeats = (12, "Zora Quill snaps up an old mill by the river"), (13, "Zora Quill snaps up old river mill")
    stories = make_event((0, MILL), (3, denial), *repeats)
    stories[1] = replace(stories[1], evidence=Evidence("denial", denial, "title"))
    assert choose_headline(stories).title == denial


def test_a_summary_is_not_taken_from_the_overtaken_stories() -> None:
    stories = after_missing((5, SAFE), (6, SAFE))
    stories[0] = replace(stories[0], body="The singer has been missing since Monday, when her boat was seen drifting.")
    assert choose_summary(stories[:1], stories[1]) is not None
    assert choose_summary(stories, choose_headline(stories)) is None


def test_a_story_about_somebody_else_is_not_the_lead() -> None:
    ill = "Zora Quill tests positive for flu"
    assert choose_headline(make_event((0, ill), (1, ill), (2, "Milo Vance tests positive, cancels show"))).title == ill


@pytest.mark.parametrize(
    ("fields", "outlet_id"), [({"publisher": "Quay Post"}, None), ({"url": "https://www.tmz.com/mill"}, "tmz")]
)
def test_the_outlet_that_another_credits_leads(fields: dict[str, Any], outlet_id: str | None) -> None:
    first, second = make_event((0, MILL), (1, MILL))
    credit = Attribution("Quay Post", "outlet_itself", 0, 9, "Quay Post", outlet_id=outlet_id)
    long_repeat = replace(first, attributions=(credit,), body="word " * 900)
    assert choose_headline([long_repeat, replace(second, **fields)]).id == second.id


def test_the_fullest_story_leads_unless_its_headline_teases() -> None:
    first, second = make_event((0, MILL), (1, MILL))
    full = replace(second, body="word " * 400)
    assert choose_headline([first, full]).id == full.id
    assert choose_headline([first, replace(full, title=f"Why {MILL}")]).id == first.id


def test_news_leads_before_a_roundup() -> None:
    assert choose_headline(make_event((0, f"Roundup: {MILL}"), (1, f"{MILL} for her parents"))).id == "s1"
