"""What happens when a crawl starts and finishes a site."""

from collections import Counter
from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.crawl.schedule.crawl_leases import CrawlLeases
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import Index
from aggregator.pipeline.stats.counts import CrawlCounts
from tests.support.stories import make_story

TEXT = " ".join(f"Zora Quill sailed past lighthouse number {number} on her way home." for number in range(12))


@pytest.mark.parametrize(("group_s", "original_id"), [(0.0, "a"), (3600.0, None)])
def test_a_long_crawl_groups_its_stories_when_a_site_ends(
    index: Index, monkeypatch: pytest.MonkeyPatch, group_s: float, original_id: str | None
) -> None:
    monkeypatch.setattr("aggregator.crawl.schedule.crawl_leases.GROUP_S", group_s)
    leases = CrawlLeases(index, lambda lost: None)
    leases.start_site("news")
    index.put([replace(make_story(id, "Zora sails"), body=TEXT, keys=(1,)) for id in "ab"])
    leases.finish_site("news", CrawlCounts(), is_complete=True)
    leases.close()
    assert [story and story.duplicate_of for story in index.get(["a", "b"])] == [None, original_id]


@pytest.mark.parametrize(("reason", "was_unreachable"), [("dns", True), ("refused", True), ("http 503", False)])
def test_a_crawl_without_any_response_is_recorded_as_unreachable(
    index: Index, reason: str, was_unreachable: bool
) -> None:
    leases = CrawlLeases(index, lambda lost: None)
    leases.start_site("news")
    counts = CrawlCounts(discovery_failed=Counter([reason]), failed=Counter(["robots unreachable"]))
    leases.finish_site("news", counts, is_complete=True)
    leases.close()
    assert JobHistory(index).all()["crawl news"].was_unreachable == was_unreachable


def test_a_crawl_that_obeys_retry_after_is_no_further_failure(index: Index) -> None:
    failures = []
    for reason in ("http 503", "left alone", "left alone", "http 503"):
        leases = CrawlLeases(index, lambda lost: None)
        leases.start_site("news")
        leases.finish_site("news", CrawlCounts(discovery_failed=Counter([reason])), is_complete=True)
        leases.close()
        failures.append(JobHistory(index).all()["crawl news"].failures)
    assert failures == [1, 1, 1, 2]


@pytest.mark.parametrize(("counts", "failures"), [(CrawlCounts(fetched=5, new=4), 0), (CrawlCounts(fetched=1), 3)])
def test_a_crawl_that_is_stopped_has_failed_only_if_it_made_no_progress(index, config, counts, failures):
    for _ in range(3):
        leases = CrawlLeases(index, lambda lost: None)
        leases.start_site("news")
        leases.finish_site("news", counts, is_complete=False)
        leases.close()
    record = JobHistory(index).get("crawl news")
    (job,) = Plan(config, {"news": "2h"}).jobs(index, record.began)
    assert record.failures == failures
    assert job.due - record.began == timedelta(minutes=20 if failures else 5)


def test_a_crawl_that_cannot_start_is_retried_without_a_growing_pause(index, config):
    for _ in range(6):
        with closing(CrawlLeases(index, lambda lost: None)) as leases:
            leases.record_error("news", "a middleware is missing")
    record = JobHistory(index).get("crawl news")
    (job,) = Plan(config, {"news": "2h"}).jobs(index, record.began)
    assert (record.unfinished, job.due - record.began) == (6, timedelta(minutes=5))


def test_a_crawl_that_obeys_retry_after_is_no_success(index: Index) -> None:
    leases = CrawlLeases(index, lambda lost: None)
    leases.start_site("news")
    leases.finish_site("news", CrawlCounts(discovery_failed=Counter(["left alone"])), is_complete=True)
    leases.close()
    assert JobHistory(index).all()["crawl news"].succeeded is None
