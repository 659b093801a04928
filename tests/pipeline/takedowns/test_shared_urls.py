"""A story that has moved is found by its old URL, and the takedown spares the other stories that have had that URL."""

from dataclasses import replace

import pytest

from aggregator.index.takedowns import SharedUrls, Takedown, TakedownCache, load_takedowns
from aggregator.model import Page, PageRecord
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive.runs import ArchivedPage
from aggregator.pipeline.takedowns.target import find_target
from aggregator.utils.urls import story_id
from tests.support.archived_pages import make_replay_config
from tests.support.stories import day, make_story, unique_body

OLD_URL, NEW_URL, OTHER_URL = (f"https://news.example/{path}" for path in ("latest", "bakery", "jury"))
MOVED = make_story(story_id(OLD_URL), "Odessa Quill closes her bakery", unique_body("oven"), url=NEW_URL)
LATER = make_story("later", "A ferry is sold", unique_body("ferry"), url=OLD_URL, at=2)
OTHER = make_story(story_id(OTHER_URL), "A jury is chosen", unique_body("jury"), url=OTHER_URL)
TAKEDOWN = Takedown(NEW_URL, False, day(3), "ada")


def store(index, stories_by_url):
    """Store stories, with the page log's records that lead to them."""
    index.load(list({story.id: story for story in stories_by_url.values()}.values()))
    index.put_pages([PageRecord(url, story.site, day(0), story=story.id) for url, story in stories_by_url.items()])
    index.refresh()


def make_page(url, days, title=""):
    return Page(url, f"<html><head><title>{title}</title></head></html>".encode(), MOVED.site, day(days))


def test_the_old_url_of_a_moved_story_goes_with_it_and_no_other_does(index):
    store(index, {OLD_URL: MOVED, NEW_URL: MOVED, OTHER_URL: OTHER})
    target = find_target(index, TAKEDOWN)
    assert (target.stories, target.shared.urls) == ({MOVED.id}, {})
    assert target.urls == target.logged_urls == {OLD_URL, NEW_URL}


def test_a_url_that_only_the_page_log_knows_goes_with_its_story(index):
    store(index, {NEW_URL: MOVED, f"{NEW_URL}/amp-version": MOVED})
    assert find_target(index, TAKEDOWN).logged_urls == {NEW_URL, f"{NEW_URL}/amp-version"}


def test_a_story_is_found_by_the_url_of_one_of_its_other_ids(index):
    merged = replace(MOVED, other_ids=(story_id(OTHER_URL),))
    store(index, {OTHER_URL: replace(LATER, url=OTHER_URL, canonical_url=OTHER_URL), NEW_URL: merged})
    assert find_target(index, replace(TAKEDOWN, what=OTHER_URL)).stories == {MOVED.id, LATER.id}


@pytest.mark.parametrize(
    ("days", "title", "is_covered"),
    [(0, LATER.title, True), (1, MOVED.title, True), (2, MOVED.title, False), (2.5, LATER.title.upper(), False)],
)
def test_a_page_at_a_shared_url_is_judged_by_its_time_and_then_by_its_title(index, days, title, is_covered):
    store(index, {OLD_URL: LATER, NEW_URL: MOVED})
    target = find_target(index, TAKEDOWN)
    assert target.covers_record(ArchivedPage(make_page(OLD_URL, days, title), "", 0, 0)) == is_covered
    assert not target.covers_record(ArchivedPage(make_page(OTHER_URL, days, title), "", 0, 0))


def test_the_later_story_at_the_old_url_stays_and_is_still_crawled_even_after_a_repeat(index, tmp_path):
    store(index, {OLD_URL: LATER, NEW_URL: MOVED})
    for _ in range(2):
        take_down(make_replay_config(tmp_path), index, TAKEDOWN)
        assert [story and story.id for story in index.get([MOVED.id, LATER.id])] == [None, LATER.id]
        assert [record.url for record in index.scan_pages(None)] == [OLD_URL]
        assert [takedown.shared for takedown in load_takedowns(index)] == [
            SharedUrls({OLD_URL: False}, (day(0),), (MOVED.id,))
        ]
        assert [TakedownCache(index).has_page(make_page(OLD_URL, days)) for days in (0, 2, 4)] == [True, False, False]


def test_the_url_at_which_the_story_still_is_stays_blocked_although_an_earlier_story_had_it(index):
    last = replace(LATER, id=story_id(OTHER_URL))
    store(index, {OTHER_URL: last, OLD_URL: last, NEW_URL: MOVED})
    target = find_target(index, replace(TAKEDOWN, what=OTHER_URL))
    assert (target.stories, target.shared.urls) == ({last.id}, {OLD_URL: True})


def test_a_repeat_finds_the_story_that_a_crawl_has_stored_again_at_a_shared_url(index):
    store(index, {OLD_URL: LATER})
    for fetched, expected in ((LATER.fetched, {LATER.id}), (day(0), set())):
        repeat = replace(TAKEDOWN, shared=SharedUrls({OLD_URL: False}, (fetched,)))
        assert find_target(index, repeat).stories == expected


def test_a_story_that_has_left_the_index_is_still_known_by_the_id_in_the_page_log(index):
    index.put_pages([PageRecord(url, MOVED.site, day(0), story=MOVED.id) for url in (OLD_URL, NEW_URL)])
    target = find_target(index, TAKEDOWN)
    assert target.covers_story(MOVED.id, "")
    assert target.urls == {OLD_URL, NEW_URL}
