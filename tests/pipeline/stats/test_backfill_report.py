"""What a backfill says about its progress and its gaps."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.cli.terminal.backfill_progress import render_bars
from aggregator.pipeline.stats.backfill_report import BackfillReport
from aggregator.pipeline.stats.counts import CrawlCounts

SINCE, NOW = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 7, 20, tzinfo=UTC)  # 200 days apart


def test_weeks_without_a_story_are_named_although_the_day_is_reached():
    report = BackfillReport(SINCE, NOW, has_older=True)
    for day in (*range(40), *range(70, 200)):
        report.add_story(SINCE + timedelta(days=day))
    assert list(report.describe())[1:] == ["no story was found for 2026-02-10 to 2026-03-11"]
    assert not report.to_dict()["is_complete"]


def test_the_time_left_of_a_resumed_backfill_follows_from_what_this_run_has_fetched():
    report = BackfillReport(SINCE, NOW)
    assert report.estimate_time_left(NOW) is None
    for age_days in (100, 120, 120):
        report.note_fetched(NOW - timedelta(days=age_days), NOW)
    assert report.estimate_time_left(NOW + timedelta(hours=1)) == timedelta(hours=4)


def test_one_old_story_does_not_move_the_position_of_a_stopped_backfill():
    report = BackfillReport(SINCE, NOW, stopped="the crawl was stopped")
    for published in (NOW, NOW, SINCE):
        report.add_story(published)
        report.note_fetched(published, NOW)
    assert report.back_to == NOW.date()


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({}, ""),
        ({"quarantined": 2}, "2 pages are in quarantine"),
        ({"unread_lists": {"a": "http 404"}}, "1 list was not read whole"),
    ],
)
def test_a_report_that_reaches_the_day_says_why_it_is_incomplete(fields, reason):
    report = BackfillReport(NOW, NOW, **fields).to_dict()
    assert (report["is_complete"], report["why_incomplete"]) == (not reason, reason)


def test_the_site_is_not_blamed_if_the_spec_rejects_all_its_links():
    assert "scope" in BackfillReport(SINCE, NOW, has_older=True, out_of_scope=90).why_short


def test_the_progress_names_the_waiting_sites():
    reports = {"quay": BackfillReport(SINCE, NOW, is_running=True), "pier": BackfillReport(SINCE, NOW, is_waiting=True)}
    table = render_bars({site: CrawlCounts(backfill=report) for site, report in reports.items()})
    assert table.caption == "waiting for their turn: pier"
