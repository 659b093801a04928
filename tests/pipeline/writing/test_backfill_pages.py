"""What becomes of a page that `crawl --since` has fetched."""

from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.config import Config
from aggregator.errors import NOT_REQUESTED
from aggregator.model import Headline
from aggregator.pipeline.archive import quarantine, runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import DONE
from aggregator.pipeline.writing.backfill_pages import find_outcome, needs_fetch
from aggregator.runs import replay
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import FETCHED, list_stored_stories, make_archived_page, make_replay_config
from tests.support.backfilled_pages import (
    YEAR_AGO,
    get_record,
    make_backfilled_page,
    make_dated_page,
    process_pages,
)
from tests.support.inline_crawl import inline_workers

DAY = timedelta(days=1)


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return Config.load().model_copy(update={"index": f"embedded:{tmp_path}/index", "archive_dir": tmp_path / "archive"})


@pytest.mark.parametrize(
    ("published", "is_history", "outcome"),
    [
        (FETCHED - 7 * DAY, False, "stored"),
        (FETCHED - 7 * DAY - timedelta(minutes=1), True, "stored"),
        (YEAR_AGO, True, "stored"),
        (None, True, "undated"),
    ],
)
def test_a_story_is_history_if_it_is_undated_or_older_than_seven_days(config, published, is_history, outcome):
    page = make_backfilled_page(0, published)
    process_pages(config, page)
    (story,) = list_stored_stories(config)
    record = get_record(config, page)
    assert (story.is_history, story.published) == (is_history, published)
    assert (record.is_history, record.next_due) == (is_history, None)
    assert find_outcome(record) == outcome
    assert not needs_fetch(record, YEAR_AGO - 100 * DAY)


def test_a_recent_story_is_rechecked_as_after_an_ordinary_crawl(config):
    published = FETCHED - timedelta(hours=2)
    page = make_backfilled_page(0, published)
    process_pages(config, page)
    assert get_record(config, page).next_due == published + timedelta(hours=6)


def test_a_story_from_before_the_day_is_stored_only_by_a_backfill_to_an_earlier_day(config):
    published = YEAR_AGO - DAY
    page = make_backfilled_page(0, published)
    process_pages(config, page)
    record = get_record(config, page)
    assert list_stored_stories(config) == []
    assert (find_outcome(record), record.published, record.next_due) == ("too_old", published, None)
    assert not needs_fetch(record, YEAR_AGO)
    assert needs_fetch(record, published)

    process_pages(config, make_backfilled_page(0, published, not_before=published, fetched=FETCHED + DAY))
    assert [story.is_history for story in list_stored_stories(config)] == [True]
    assert find_outcome(get_record(config, page)) == "stored"


@pytest.mark.parametrize("zone", ["America/Los_Angeles", "Australia/Sydney"])
def test_a_date_without_a_time_is_a_day_in_the_projects_time_zone(config, zone):
    day = datetime(2026, 3, 10, tzinfo=ZoneInfo(zone))
    of_the_day = make_backfilled_page(0, "2026-03-10", not_before=day)
    day_before = make_backfilled_page(1, "2026-03-09", not_before=day)
    process_pages(config, of_the_day, day_before)
    assert [story.url for story in list_stored_stories(config)] == [of_the_day.url]
    assert needs_fetch(get_record(config, day_before), day - DAY)


def test_a_replay_of_the_packed_archive_gives_the_same_stories(config):
    dates = [FETCHED - DAY, FETCHED - 30 * DAY, None, YEAR_AGO - DAY]
    for number, date in enumerate(dates):
        write_past_run(config.archive_dir, make_backfilled_page(number, date, fetched=FETCHED + number * DAY / 100))
    assert compact(config.archive_dir, FETCHED + 9 * DAY, pack=True) == (4, 1)
    with inline_workers(config):
        replay(config, runs.list_files(config.archive_dir, DONE))
    stories = {story.published: story.is_history for story in list_stored_stories(config)}
    assert stories == {dates[0]: False, dates[1]: True, None: True}


def test_a_backfill_leaves_an_ordinary_story_ordinary(config):
    process_pages(config, make_dated_page(0, FETCHED - 20 * DAY))
    process_pages(config, make_backfilled_page(0, FETCHED - 20 * DAY, fetched=FETCHED + DAY))
    assert [story.is_history for story in list_stored_stories(config)] == [False]


def test_a_page_that_came_without_its_story_is_tried_again(config):
    page = replace(make_backfilled_page(0, None), body=b"")
    process_pages(config, page)
    record = get_record(config, page)
    assert (find_outcome(record), record.next_due) == ("failed", None)
    assert needs_fetch(record, YEAR_AGO)


@pytest.mark.parametrize(("text", "outcome"), [("DROP", "dropped"), ("FAIL", "quarantined")])
def test_a_rejected_page_is_not_fetched_again(tmp_path, text, outcome):
    config = make_replay_config(tmp_path)
    page = replace(make_archived_page("a", text), is_backfill=True, not_before=YEAR_AGO)
    process_pages(config, page)
    record = get_record(config, page)
    assert (find_outcome(record), record.next_due) == (outcome, None)
    assert not needs_fetch(record, YEAR_AGO)


def test_a_page_in_quarantine_is_still_of_the_backfill(tmp_path):
    config = make_replay_config(tmp_path)
    page = replace(make_archived_page("a", "FAIL"), is_backfill=True, not_before=YEAR_AGO)
    process_pages(config, page)
    assert [each.page for each in quarantine.list_pages(config.archive_dir)] == [page]


def test_a_new_text_under_an_old_headline_does_not_vanish_into_history(config):
    process_pages(config, make_backfilled_page(0, FETCHED - timedelta(days=300)))
    later = FETCHED + timedelta(days=3)
    page = make_dated_page(0, later, fetched=later)
    body = page.body.replace(b"</p></article>", b" It happened again.</p></article>")
    process_pages(config, replace(page, url="https://quay.example/news/this-year-again", body=body))
    assert [story.published for story in list_stored_stories(config) if not story.is_history] == [later]


def test_a_story_that_lacks_pages_is_tried_again(config):
    page = make_backfilled_page(0, FETCHED - timedelta(days=300), is_cut=True)
    process_pages(config, page)
    assert needs_fetch(get_record(config, page), YEAR_AGO)


@pytest.mark.parametrize(("kind", "outcome"), [("", "failed"), ("video", "stored")])
def test_a_page_that_was_not_requested_has_failed_unless_its_feed_has_all_of_it(config, kind, outcome):
    headline = Headline("Odessa Quill buys a boat", published=FETCHED - timedelta(days=30), kind=kind)
    page = replace(make_backfilled_page(0, None, status=NOT_REQUESTED, headline=headline), body=b"")
    process_pages(config, page)
    assert find_outcome(get_record(config, page)) == outcome
