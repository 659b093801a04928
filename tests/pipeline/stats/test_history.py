"""The statistics of crawls are stored, summed and limited in size."""

from collections import Counter
from datetime import UTC, datetime, timedelta
from threading import Thread

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import (
    MAX_REASONS,
    OTHER,
    RECENT_CRAWLS,
    CallStats,
    CrawlHistory,
    PipelineTimings,
    load_histories,
    load_timings,
    record_crawl,
    record_run,
    record_timings,
)

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)


def get_history(index: Index, site: str = "tattle") -> CrawlHistory:
    return next(history for history in load_histories(index) if history.site == site)


def test_crawls_are_summed_and_the_latest_are_stored_individually(index: Index) -> None:
    for number in range(RECENT_CRAWLS + 3):
        counts = CrawlCounts(discovered=2, new=number, dropped=Counter(listing=1), failed=Counter({"http 404": 1}))
        record_crawl(index, "tattle", counts, NOW + timedelta(hours=number))
    history = get_history(index)
    assert history.crawls == RECENT_CRAWLS + 3
    assert history.total.counts["discovered"] == 2 * (RECENT_CRAWLS + 3)
    assert history.total.dropped == {"listing": RECENT_CRAWLS + 3}
    assert history.total.at == history.recent[-1].at == NOW + timedelta(hours=RECENT_CRAWLS + 2)
    assert [crawl.counts["new"] for crawl in history.recent] == list(range(3, RECENT_CRAWLS + 3))


def test_failure_reasons_are_limited_and_unexpected_errors_are_merged(index: Index) -> None:
    failures = Counter({f"http {n}": 1 for n in range(300)}) + Counter({"error Odd": 2, "error Strange": 3})
    record_crawl(index, "tattle", CrawlCounts(failed=failures), NOW)
    failed = get_history(index).total.failed
    assert len(failed) <= MAX_REASONS + 1
    assert failed["error"] == 5
    assert sum(failed.values()) == failures.total()
    assert failed[OTHER] > 200
    record_crawl(index, "tattle", CrawlCounts(failed=failures), NOW)
    assert sum(get_history(index).total.failed.values()) == 2 * failures.total()


def test_concurrent_crawls_are_all_counted(index: Index) -> None:
    threads = [Thread(target=record_crawl, args=(index, "tattle", CrawlCounts(new=1), NOW)) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    history = get_history(index)
    assert history.crawls == 8
    assert history.total.counts["new"] == 8


def test_timings_are_summed(index: Index) -> None:
    record_timings(index, PipelineTimings({"read": CallStats(2, 1.5)}, {"put": CallStats(1, 0.1, 1)}))
    record_timings(index, PipelineTimings({"read": CallStats(1, 0.5), "index": CallStats(1, 1.0)}))
    assert load_timings(index) == PipelineTimings(
        {"index": CallStats(1, 1.0), "read": CallStats(3, 2.0)}, {"put": CallStats(1, 0.1, 1)}
    )


def test_an_empty_crawl_is_not_recorded(index: Index) -> None:
    record_run(index, {"tattle": CrawlCounts(), "daily": CrawlCounts(sources=1)}, PipelineTimings(), NOW)
    assert [history.site for history in load_histories(index)] == ["daily"]


def test_an_unavailable_index_is_logged_and_does_not_raise(index: Index, caplog: pytest.LogCaptureFixture) -> None:
    class UnavailableIndex:
        def get_entry(self, kind: str, key: str) -> None:
            raise IndexUnavailable("away")

    record_run(UnavailableIndex(), {"daily": CrawlCounts(sources=1)}, PipelineTimings(), NOW)  # type: ignore[arg-type]
    assert "could not store the statistics of this crawl: away" in caplog.text
