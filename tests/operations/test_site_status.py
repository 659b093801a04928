"""The status of a site is derived from its last crawl and described in words."""

from collections import Counter
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import open_index
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.crawl_history import load_histories, record_crawl
from aggregator.operations.site_status import ADVICE, STATUS_TEXTS, SiteStatus, format_status, site_status

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)  # a Friday
HEADLINES_ONLY = CrawlCounts(sources=1, discovered=4, fetched=4, headlines=Counter({"http 403": 3, "not asked": 1}))


@pytest.mark.parametrize(
    ("counts", "expected"),
    [
        (CrawlCounts(sources=1, discovered=2, fetched=2, new=1, failed=Counter({"http 403": 1})), "works"),
        (CrawlCounts(sources=1, discovered=9, not_due=9), "works"),
        (HEADLINES_ONLY, "headlines"),
        (CrawlCounts(sources=1, discovered=2, failed=Counter({"http 403": 2})), "refuses"),
        (CrawlCounts(discovery_failed=Counter({"http 403": 2})), "refuses"),
        (CrawlCounts(discovery_failed=Counter({"dns": 2, "timeout": 1})), "unreachable"),
        (CrawlCounts(discovery_failed=Counter({"http 404": 1})), "no sources"),
        (CrawlCounts(discovery_failed=Counter({"http 503": 1, "http 429": 1})), "busy"),
        (CrawlCounts(discovery_failed=Counter({"robots": 1})), "refuses"),
        (CrawlCounts(sources=1, discovered=2, failed=Counter({"http 500": 2})), "no pages"),
        (CrawlCounts(sources=1, discovered=4, fetched=4, dropped=Counter(soft_404=3, consent_wall=1)), "no pages"),
        (CrawlCounts(sources=1, discovered=4, fetched=4, dropped=Counter(soft_404=3, video=1)), "works"),
        (CrawlCounts(sources=2), "silent"),
        (CrawlCounts(sources=2, has_same_source=True), "works"),
        (CrawlCounts(), None),
    ],
)
def test_the_status_follows_from_the_crawl_counts(counts: CrawlCounts, expected: SiteStatus | None) -> None:
    assert site_status(counts) == expected


@pytest.mark.parametrize(
    ("days", "expected"),
    [(0, "12:00"), (1, "yesterday"), (3, "Tuesday"), (9, "11 November"), (400, "16 October 2025")],
)
def test_the_start_time_is_formatted_relative_to_now(days: int, expected: str) -> None:
    since = NOON - timedelta(days=days)
    assert (
        format_status("headlines", since, NOON, ZoneInfo("UTC")) == f"blocks crawlers since {expected}: headlines only"
    )


def test_every_failing_status_has_advice() -> None:
    assert ADVICE.keys() | {"works"} == STATUS_TEXTS.keys()


def test_the_history_records_when_the_status_last_changed(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    for hours, counts in enumerate(
        (CrawlCounts(sources=1, discovered=1, new=1), HEADLINES_ONLY, HEADLINES_ONLY, CrawlCounts())
    ):
        record_crawl(index, "quay", counts, NOON + timedelta(hours=hours))
    (history,) = load_histories(index)
    index.close()
    assert history.standing == "headlines"
    assert history.since == NOON + timedelta(hours=1)
