"""A changed selector is no edit of the outlet, but an edit of the outlet still is one."""

import shutil
from datetime import timedelta

import pytest

from aggregator.index.query.visibility import ALL_STORED
from aggregator.pipeline.archive import runs
from aggregator.revisions.marks import story_marks
from aggregator.runs import replay
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import START, open_history

pytestmark = pytest.mark.usefixtures("small_gazetteer")
SIDEBAR = "Ten soups for cold evenings. Our favourite winter boots. Which kettle boils fastest? Gardening in frost."


def select_all(item, response):
    item["body"] = response.css("p::text").getall()


def select_first_paragraph(item, response):
    item["body"] = response.css("p::text").get()


def select_sidebar(item, response):
    item["body"] = SIDEBAR


def select_wrong_everything(item, response):
    item.update(title="Most read today", body=SIDEBAR, published=START - timedelta(hours=3))


@pytest.fixture
def history(tmp_path):
    with open_history(tmp_path, ChangingOutlet()) as history:
        history.outlet.publish()
        yield history


def crawl(history, edit_item):
    inline_crawl.crawl(history.config, history.outlet, edit_item=edit_item)
    history.wait(1500)  # until the next recheck is due
    return find_story(history)


def find_story(history):
    history.index.refresh()
    (story,) = history.index.scan(ALL_STORED)
    return story


@pytest.mark.parametrize(
    ("before", "after", "prints_dates"),
    [
        (None, select_first_paragraph, True),
        (select_first_paragraph, None, True),
        (select_all, select_first_paragraph, True),
        (select_all, select_sidebar, True),
        (select_wrong_everything, select_all, True),
        (select_wrong_everything, select_all, False),
    ],
)
@pytest.mark.slow
def test_a_changed_selector_keeps_both_texts_without_a_mark(history, before, after, prints_dates):
    history.outlet.prints_dates = prints_dates
    first = crawl(history, before)
    story = crawl(history, after)
    assert [revision.body for revision in story.revisions] == [first.body]
    assert [edit.kind for edit in story.edits] == ["unverified"]
    assert list(story_marks(story)) == []

    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
    assert find_story(history) == story


def test_an_outlets_edit_is_marked_although_the_spider_selects_the_text(history):
    crawl(history, select_first_paragraph)
    crawl(history, select_all)
    history.outlet.edit(history.outlet.posts[0])
    history.wait(10_000)
    assert [edit.kind for edit in crawl(history, select_all).edits] == ["unverified", "silent"]
    history.rebuild()
    history.replay()


def test_a_change_is_unverified_if_the_earlier_page_is_no_longer_archived(history):
    crawl(history, select_first_paragraph)
    shutil.rmtree(history.config.archive_dir)
    assert [edit.kind for edit in crawl(history, select_all).edits] == ["unverified"]


def test_a_spiders_day_replaces_a_more_precise_extracted_time(history):
    crawl(history, None)
    story = crawl(history, lambda item, response: item.update(published="2026-11-22"))
    assert (story.published.day, story.published_precision, story.published_source) == (22, "day", "spider")


@pytest.mark.parametrize("is_archived", [True, False])
def test_a_teaser_never_replaces_the_text_that_a_spider_selected(history, is_archived):
    whole = crawl(history, select_all)
    if not is_archived:
        shutil.rmtree(history.config.archive_dir)
    del history.outlet.posts[0].paragraphs[1:]
    crawl(history, select_all)
    history.wait(10_000)
    story = crawl(history, select_all)
    assert (story.body, len(story.fetches)) == (whole.body, 3)


def test_a_selector_that_finds_only_a_teaser_on_a_changed_page_keeps_the_text(history):
    whole = crawl(history, select_all)
    history.outlet.prints_dates = False  # this changes the page, but not its text
    story = crawl(history, select_first_paragraph)
    assert (story.body, len(story.fetches)) == (whole.body, 2)
