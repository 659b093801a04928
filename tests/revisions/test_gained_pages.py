"""A story that gains its further pages has not been edited."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import reduce

from aggregator.model import Fetch, Notice
from aggregator.revisions.merge import merge_story
from tests.support.paged_story import TITLE, make_paragraphs
from tests.support.stories import make_story


def fetch(hour, pages, **flags):
    at = datetime(2026, 11, 5, tzinfo=UTC) + timedelta(hours=hour)
    body = "\n\n".join(text for number in pages for text in make_paragraphs(number))
    fetches = (Fetch(at, str(pages), parts=len(pages), **flags),)
    story = make_story("ferry", TITLE, fetched=at, first_seen=at)
    return replace(story, body=body, text_hash=str(pages), fetches=fetches)


def test_missed_pages_make_no_revision_in_any_order_of_the_fetches(rng):
    fetches = [fetch(0, [1]), fetch(1, [1]), fetch(2, [1, 2], is_cut=True, has_missed_parts=True), fetch(3, [1, 2, 3])]
    for _ in range(100):
        story = reduce(merge_story, rng.sample(fetches * 2, 8), None)
        assert (story.body, story.revision, story.edits) == (fetches[-1].body, 1, ())


def test_a_page_that_the_outlet_adds_to_several_makes_a_revision():
    assert reduce(merge_story, [fetch(0, [1, 2]), fetch(1, [1, 2, 3])], None).revision == 2


def test_cut_rechecks_replace_nothing_in_any_order_of_the_fetches(rng):
    fetches = [fetch(0, [1, 2, 3]), fetch(1, [1, 2], is_cut=True), fetch(2, [1, 2], is_cut=True)]
    for _ in range(100):
        story = reduce(merge_story, rng.sample(fetches * 2, 6), None)
        assert (story.body, story.revision, story.edits) == (fetches[0].body, 1, ())


def test_a_cut_recheck_adds_its_notice_to_the_whole_text_in_any_order_of_the_fetches(rng):
    notice = Notice("correction", "Correction: The ferry carried cars, and not trains.")
    whole, cut = fetch(0, [1, 2]), fetch(1, [1], is_cut=True)
    cut = replace(cut, body=f"{cut.body}\n\n{notice.text}", notices=(notice,))
    for _ in range(20):
        story = reduce(merge_story, rng.sample([whole, cut] * 2, 4), None)
        assert (story.body, story.notices, story.edits) == (whole.body, (notice,), ())
        assert merge_story(story, story) == story


def test_a_cut_recheck_does_not_hide_a_page_that_the_outlet_adds_later():
    fetches = [fetch(0, [1, 2]), fetch(1, [1], is_cut=True), fetch(2, [1, 2, 3])]
    assert reduce(merge_story, fetches, None).revision == 2


def test_a_first_page_that_has_changed_too_is_kept():
    assert (
        reduce(merge_story, [fetch(0, [9]), fetch(1, [1, 2], has_missed_parts=True)], None).revisions[0].body
        == fetch(0, [9]).body
    )


def test_an_earlier_edit_stays_as_it_is():
    edited = reduce(merge_story, [fetch(0, [9]), fetch(1, [1])], None)
    assert len(edited.edits) == 1
    assert merge_story(edited, fetch(2, [1, 2], has_missed_parts=True)).edits == edited.edits
