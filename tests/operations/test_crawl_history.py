"""What crawls came to is kept, summed and bounded."""

from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Thread

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index, open_index
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.crawl_history import (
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

AT = datetime(2026, 11, 24, 12, tzinfo=UTC)


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    opened = open_index(f"embedded:{tmp_path}")
    yield opened
    opened.close()


def of(index: Index, site: str = "tattle") -> CrawlHistory:
    return next(one for one in load_histories(index) if one.site == site)


def test_crawls_are_summed_and_the_latest_kept_one_by_one(index: Index) -> None:
    for number in range(RECENT_CRAWLS + 3):
        tally = CrawlCounts(discovered=2, new=number, dropped=Counter(listing=1), failed=Counter({"http 404": 1}))
        record_crawl(index, "tattle", tally, AT + timedelta(hours=number))
    account = of(index)
    assert account.crawls == RECENT_CRAWLS + 3
    assert account.total.counts["discovered"] == 2 * (RECENT_CRAWLS + 3)
    assert account.total.dropped == {"listing": RECENT_CRAWLS + 3}
    assert account.total.at == account.recent[-1].at == AT + timedelta(hours=RECENT_CRAWLS + 2)
    assert [crawl.counts["new"] for crawl in account.recent] == list(range(3, RECENT_CRAWLS + 3))


def test_reasons_are_bounded_and_unforeseen_errors_are_one(index: Index) -> None:
    many = Counter({f"http {n}": 1 for n in range(300)}) + Counter({"error Odd": 2, "error Strange": 3})
    record_crawl(index, "tattle", CrawlCounts(failed=many), AT)
    failed = of(index).total.failed
    assert len(failed) <= MAX_REASONS + 1
    assert failed["error"] == 5
    assert sum(failed.values()) == many.total()
    assert failed[OTHER] > 200
    record_crawl(index, "tattle", CrawlCounts(failed=many), AT)
    assert sum(of(index).total.failed.values()) == 2 * many.total()


def test_crawls_that_end_at_once_are_all_counted(index: Index) -> None:
    threads = [Thread(target=record_crawl, args=(index, "tattle", CrawlCounts(new=1), AT)) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert of(index).crawls == of(index).total.counts["new"] == 8


def test_what_crawls_spent_is_summed(index: Index) -> None:
    record_timings(index, PipelineTimings({"read": CallStats(2, 1.5)}, {"put": CallStats(1, 0.1, 1)}))
    record_timings(index, PipelineTimings({"read": CallStats(1, 0.5), "index": CallStats(1, 1.0)}))
    assert load_timings(index) == PipelineTimings(
        {"index": CallStats(1, 1.0), "read": CallStats(3, 2.0)}, {"put": CallStats(1, 0.1, 1)}
    )


def test_a_crawl_that_did_nothing_is_none(index: Index) -> None:
    record_run(index, {"tattle": CrawlCounts(), "daily": CrawlCounts(sources=1)}, PipelineTimings(), AT)
    assert [one.site for one in load_histories(index)] == ["daily"]


def test_an_index_that_is_away_stops_no_crawl(index: Index, caplog: pytest.LogCaptureFixture) -> None:
    class Away:
        def get_entry(self, kind: str, key: str) -> None:
            raise IndexUnavailable("away")

    record_run(Away(), {"daily": CrawlCounts(sources=1)}, PipelineTimings(), AT)  # type: ignore[arg-type]
    assert "could not store the statistics of this crawl: away" in caplog.text
