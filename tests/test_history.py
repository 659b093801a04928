"""History is in no digest, and says nothing about how a site is doing now."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.crawl.schedule.crawl_leases import measure_rhythm
from aggregator.digest.building.updates import update_edition
from aggregator.index.query.nodes import Everything
from aggregator.model import Notice, Page, Story
from aggregator.operations.health import check_health
from aggregator.operations.health.disk import forecast_disk
from aggregator.operations.health.quality import measure_quality
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import end_empty_quarantines, load_histories, record_crawl
from aggregator.serialization import to_json
from aggregator.watch.alerts.event_loader import MAX_FIRST_STORIES, MAX_LAST_STORIES, EventLoader, fingerprint_stories
from aggregator.web.views.arrivals import _build_query
from tests.support.backups import make_config_in
from tests.support.digests import compose_digest, make_story_about, with_evidence
from tests.support.newsroom import NOON
from tests.support.site_health import HEALTHY, NOW, make_aged_stories, record_crawls
from tests.support.stories import day, make_page_record, make_story
from tests.support.web import add_event, add_stories

HOUR, DAY = timedelta(hours=1), timedelta(days=1)


def as_history(story: Story, fetched=NOW) -> Story:
    return replace(story, is_history=True, first_seen=fetched, fetched=fetched)


def test_a_backfill_changes_neither_pace_nor_quality_nor_health(index):
    def measure():
        index.refresh()
        rhythm = measure_rhythm(index, "quaystreet", NOW, NOW - 30 * DAY)
        return rhythm, measure_quality(index, NOW), check_health(index, NOW).opened

    index.put(make_aged_stories(*(days * DAY for days in range(2, 28, 4))))
    record_crawls(index, HEALTHY)
    before = measure()
    archive = make_aged_stories(*(8 * DAY + HOUR + 2 * HOUR * number for number in range(200)), authors=())
    index.put([as_history(story, NOW - HOUR) for story in archive])
    assert measure() == before


def test_the_day_of_a_backfill_says_nothing_about_the_growth_of_the_archive(index, tmp_path):
    config = make_config_in(tmp_path)
    (config.archive_dir / "done").mkdir(parents=True)
    for age, size_bytes in ((1, 100), (2, 9000)):
        (config.archive_dir / "done" / f"{NOW - age * DAY:%Y%m%d}T000000Z-a.warc.gz").write_bytes(b"x" * size_bytes)
    add_stories(index, [as_history(story, NOW - 2 * DAY) for story in make_aged_stories(100 * DAY)])
    assert forecast_disk(config, index, NOW).daily_bytes == 100


@pytest.mark.parametrize(("days", "daily_bytes"), [(1, 0), (2, 0), (8, 9000), (15, 9000)])
def test_history_counts_as_growth_only_if_it_comes_every_day(index, tmp_path, days, daily_bytes):
    config = make_config_in(tmp_path)
    (config.archive_dir / "done").mkdir(parents=True)
    for age in range(1, days + 1):
        (config.archive_dir / "done" / f"{NOW - age * DAY:%Y%m%d}T000000Z-a.warc.gz").write_bytes(b"x" * 9000)
    add_stories(index, [as_history(make_story(f"old{age}"), NOW - age * DAY) for age in range(1, days + 1)])
    assert forecast_disk(config, index, NOW).daily_bytes == daily_bytes


def test_a_page_of_a_backfill_keeps_no_site_in_quarantine(index, tmp_path):
    counts = CrawlCounts(sources=1, discovered=1, fetched=1, quarantined=1)
    counts.failed_pipelines["Tagger"] = 1
    record_crawl(index, "quay", counts, NOW)
    assert [history.standing for history in load_histories(index)] == ["quarantined"]
    writer = ArchiveWriter(tmp_path / "archive", QUARANTINE)
    writer.write(Page("https://quay.example/boat", b"<p>A boat.</p>", "quay", NOW, is_backfill=True), "it failed")
    writer.close(is_done=False)
    end_empty_quarantines(index, tmp_path / "archive", NOW)
    assert [history.standing for history in load_histories(index)] == ["works"]


@pytest.mark.parametrize("is_history", [False, True])
@pytest.mark.parametrize("role", ["first of the event", "denial", "corrected"])
def test_a_digest_mentions_no_history(index, role, is_history):
    fresh = make_story_about("Odessa Quill", 0)
    old = make_story_about("Odessa Quill", 1, NOON - DAY, site="glimmer")
    old = replace(old, is_history=is_history)
    if role == "denial":
        old = replace(
            with_evidence(old, "denial", "Her agent denied the report."), published=None, first_seen=NOON + HOUR
        )
    if role == "corrected":
        old = replace(old, fetched=NOON, notices=(Notice("correction", "Correction: it was a barge."),))
        index.put([old, fresh])
    else:
        add_event(index, old, fresh)
    text = to_json(update_edition(index, compose_digest(index), NOON + DAY))
    assert fresh.url in text
    assert (old.url in text) is not is_history


def test_undated_history_has_not_arrived_since_a_readers_last_visit(index):
    index.put_pages([replace(make_page_record("https://news.example/a"), site="tattle", first_seen=day(-20))])
    add_stories(index, [make_story("news", at=None), make_story("old", at=None, is_history=True)])
    assert [story.id for story in index.scan(_build_query(index, day(-1)))] == ["news"]


def test_a_watch_looks_at_an_event_again_when_its_history_becomes_news():
    known, old = make_story("known"), make_story("old", is_history=True)
    assert fingerprint_stories([known, old]) == fingerprint_stories([known])
    assert fingerprint_stories([known, replace(old, is_history=False)]) != fingerprint_stories([known])


def test_much_history_does_not_push_the_news_out_of_a_watched_event(index):
    count = MAX_FIRST_STORIES + MAX_LAST_STORIES
    archive = [as_history(make_story(f"old{number}", at=0)) for number in range(count)]
    add_event(index, *archive, make_story("news", at=8))
    (cluster,) = {story.cluster for story in index.scan(Everything())}
    assert "news" in [story.id for story in EventLoader(index).stories(cluster)]


def test_an_empty_digest_does_not_deny_the_history_of_its_day(index):
    assert compose_digest(index).empty_reason == "is in the index"
    edition = compose_digest(index, replace(make_story_about("Odessa Quill", 0), is_history=True))
    assert "fetched from an archive" in edition.empty_reason
