"""A duplicate is not shown, so no story may become one of a story that lacks its news or is gone."""

from dataclasses import replace

import pytest

from aggregator.clusters.dedupe.originals import is_false_duplicate
from aggregator.clusters.dedupe.shared_notices import as_selected_story, may_share_notice
from aggregator.clusters.same_news import StoryText, adds_news, has_same_news, is_rewrite
from aggregator.model import HEADLINE, SPIDER, Correction, Fetch
from tests.support.backends import put_and_group
from tests.support.follow_ups import BACKGROUND, DEATH, HOSPITAL, make_report, retract, take_down
from tests.support.stories import make_clusterable_story
from tests.support.wire_texts import INDEPENDENT_TEXT, WIRE_TEXT

CAPTION = "The performer waves to a crowd outside a cinema in a picture that was taken last summer, on a tour."


def group_in_turn(index, *stories):
    """Return what each story is a duplicate of in the end."""
    for story in stories:
        put_and_group(index, [story])
    return [story.duplicate_of for story in index.get([story.id for story in stories])]


def select(story):
    """Return the story as if its spider had set the text."""
    return replace(story, fetches=(Fetch(story.fetched, story.text_hash, source=SPIDER),))


def test_the_text_of_a_duplicate_does_not_put_other_news_under_its_original(index):
    original = make_report(HOSPITAL)
    with_old_headline = make_report((HOSPITAL[0], DEATH[1]), 1, "port")
    death = make_report(DEATH, 2, "pier")
    assert group_in_turn(index, original, with_old_headline, death) == [None, original.id, None]


def test_a_report_that_arrives_with_a_story_and_its_copy_is_no_duplicate_despite_their_headline(index):
    bodies = {"wire": WIRE_TEXT, "copy": WIRE_TEXT, "report": INDEPENDENT_TEXT}
    stories = [
        make_clusterable_story(id, "Odalys Merrowick opens her third bakery", body, at=at, site=id)
        for at, (id, body) in enumerate(bodies.items())
    ]
    assert [story.duplicate_of for story in put_and_group(index, stories)] == [None, "wire", None]


def test_an_upgrade_frees_a_duplicate_whose_news_is_only_in_its_headline():
    death = make_report((DEATH[0], HOSPITAL[1].replace("today", "on Friday")), 1, "port")
    assert is_false_duplicate(death, make_report(HOSPITAL))


def test_a_copy_stays_with_its_original_when_a_retraction_replaces_that_text(index):
    original, copy = make_report(HOSPITAL), make_report(HOSPITAL, 1, "port")
    assert group_in_turn(index, original, copy, retract(original, 2)) == [None, original.id, None]


def test_a_copy_of_a_page_that_is_gone_is_an_original(index):
    assert group_in_turn(index, take_down(make_report(HOSPITAL), 1), make_report(HOSPITAL, 2, "port")) == [None, None]


def test_a_page_that_is_gone_does_not_take_the_place_of_a_stored_copy(index):
    assert group_in_turn(index, make_report(HOSPITAL, 2, "port"), take_down(make_report(HOSPITAL), 1)) == [None, None]


def test_a_story_from_an_archive_does_not_hide_an_ordinary_one(index):
    old, new = replace(make_report(HOSPITAL), is_history=True), make_report(HOSPITAL, 1, "port")
    assert group_in_turn(index, old, new) == [new.id, None]
    assert is_false_duplicate(new, old)
    assert not is_false_duplicate(old, new)


def test_the_earliest_story_of_an_archive_is_the_original_whenever_it_was_fetched(index):
    later = replace(make_report(HOSPITAL, 1, "port"), is_history=True)
    seen = make_report(HOSPITAL, 5).fetched
    earlier = replace(make_report(HOSPITAL), is_history=True, first_seen=seen, fetched=seen)
    assert group_in_turn(index, later, earlier) == [earlier.id, None]


def test_the_copies_of_a_former_original_follow_it_to_the_new_one(index):
    first = make_report(HOSPITAL)
    later = (make_report(HOSPITAL, 1, "port"), make_report(HOSPITAL, 2, "pier"))
    assert group_in_turn(index, *later, first) == [first.id, first.id, None]


def test_a_copy_does_not_come_forward_for_a_removed_page_that_was_hidden_or_retracted(index):
    original, copy = make_report(HOSPITAL), make_report(HOSPITAL, 1, "port")
    hidden = replace(original, corrections=(Correction("1", "hide"),), removed=copy.fetched)
    assert not is_false_duplicate(copy, hidden)
    put_and_group(index, [original])
    (retracted,) = put_and_group(index, [retract(original, 2)])
    assert not is_false_duplicate(copy, replace(retracted, removed=retracted.fetched))


def test_a_notice_that_a_selector_finds_on_every_page_makes_no_duplicates(index):
    first = select(make_report(HOSPITAL))
    other = select(make_report(("Odalys Merrowick buys a lighthouse", HOSPITAL[1]), 1, slug="lighthouse"))
    assert group_in_turn(index, first, other) == [None, None]
    assert is_false_duplicate(other, first)


@pytest.mark.parametrize(
    ("title", "site", "is_selected", "may_share"),
    [
        ("Odalys Merrowick buys a lighthouse", "quay", True, True),
        ("Odalys Merrowick buys a lighthouse", "port", True, False),
        ("Odalys Merrowick buys a lighthouse", "quay", False, False),
        ("Odalys Merrowick builds a stage in her garden", "quay", True, True),
        ("Odalys Merrowick leaves hospital", "quay", True, False),
    ],
)
def test_only_selected_texts_of_one_site_under_unlike_headlines_may_be_a_notice(title, site, is_selected, may_share):
    first, other = select(make_report(HOSPITAL)), make_report((title, HOSPITAL[1]), 1, site)
    other = select(other) if is_selected else other
    assert may_share_notice(as_selected_story(first), as_selected_story(other)) == may_share
    assert may_share_notice(as_selected_story(other), as_selected_story(first)) == may_share


def test_two_stories_without_headlines_are_told_apart_by_their_openings():
    hospital, death = (StoryText(f"{opening}\n\n{BACKGROUND}") for _, opening in (HOSPITAL, DEATH))
    assert not has_same_news(hospital, death)


@pytest.mark.parametrize(
    ("title", "opening", "kind", "expected"),
    [
        (*DEATH, "story", True),
        (HOSPITAL[0], DEATH[1], "story", False),
        (DEATH[0], HOSPITAL[1], "story", False),
        ("Merrowick is in hospital", HOSPITAL[1].replace("today", "on Friday"), "story", False),
        (DEATH[0], HOSPITAL[1], HEADLINE, True),
        ("Odalys Merrowick is in hospital after a tumble", HOSPITAL[1], HEADLINE, False),
    ],
)
def test_a_rewrite_needs_a_new_headline_and_a_new_opening_unless_it_has_only_a_headline(title, opening, kind, expected):
    old = StoryText(f"{HOSPITAL[1]}\n\n{BACKGROUND}", HOSPITAL[0])
    assert is_rewrite(StoryText(f"{opening}\n\n{BACKGROUND}", title), old, kind) == expected


@pytest.mark.parametrize(
    ("below", "adds"), [(HOSPITAL[1], False), (f"{CAPTION} {CAPTION}", True)], ids=["caption", "own opening"]
)
def test_a_headline_may_draw_on_the_whole_text_of_another_only_if_its_opening_is_below_a_caption(below, adds):
    rest = f"{BACKGROUND}\n\n{BACKGROUND}\n\nShe owns a lighthouse."  # its end is below the lead
    story = StoryText(f"{CAPTION} {below}\n\n{rest}", "Merrowick owns a lighthouse")
    assert adds_news(story, StoryText(f"{HOSPITAL[1]}\n\n{rest}", HOSPITAL[0])) == adds


def test_a_headline_with_no_new_word_adds_nothing_above_another_opening():
    story = StoryText(f"{CAPTION} {CAPTION}\n\n{BACKGROUND}", "Merrowick in hospital")
    assert not adds_news(story, StoryText(f"{HOSPITAL[1]}\n\n{BACKGROUND}", HOSPITAL[0]))
