"""Whether no site delivers follows from the latest crawls. `tests/crawl/schedule/test_lives.py` has the usual cases."""

from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.operations.health.failed_crawls import find_failed_crawls
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import load_histories, record_crawl, record_replay
from tests.support.clock import NOON

WORKS = CrawlCounts(sources=1, discovered=1, fetched=1, new=1)
FAILS = CrawlCounts(discovery_failed=Counter(dns=1))
QUARANTINED = CrawlCounts(sources=1, discovered=1, fetched=1, quarantined=1)
STOPPED_AT_ONCE = CrawlCounts(discovered=4)


@pytest.fixture
def crawls(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        yield index


def record(index: Index, site: str, counts_by_minute: dict[int, CrawlCounts]) -> None:
    for minute, counts in counts_by_minute.items():
        record_crawl(index, site, counts, NOON + timedelta(minutes=minute))


def has_stopped(index: Index, *sites: str) -> bool:
    return find_failed_crawls(load_histories(index), sites, timedelta(minutes=20)) is not None


def test_a_crawl_that_made_no_request_is_no_success(crawls: Index) -> None:
    record(crawls, "quay", {0: WORKS, 30: FAILS, 60: FAILS, 90: STOPPED_AT_ONCE})
    assert has_stopped(crawls, "quay")


def test_failures_may_last_longer_than_the_history_of_a_site_that_is_crawled_every_minute(crawls: Index) -> None:
    record(crawls, "quay", dict.fromkeys(range(30), FAILS))
    assert has_stopped(crawls, "quay")


def test_sites_that_have_long_been_dead_say_nothing_about_the_last_one(crawls: Index) -> None:
    dead_sites = ("glimmer", "tattle", "velvet")
    for site in dead_sites:
        record(crawls, site, {0: FAILS, 60: FAILS, 120: FAILS})
    record(crawls, "quay", {30: WORKS, 70: FAILS})
    assert not has_stopped(crawls, *dead_sites, "quay")
    record(crawls, "quay", {130: FAILS})
    assert has_stopped(crawls, *dead_sites, "quay")


def test_a_site_that_is_no_longer_enabled_is_not_counted(crawls: Index) -> None:
    record(crawls, "quay", {0: FAILS, 60: FAILS})
    assert not has_stopped(crawls, "tattle")


def test_a_replay_of_the_quarantine_ends_the_failure(crawls: Index) -> None:
    record(crawls, "quay", {0: QUARANTINED, 60: QUARANTINED})
    assert has_stopped(crawls, "quay")
    record_replay(crawls, {"quay": WORKS}, NOON + timedelta(hours=2))
    assert not has_stopped(crawls, "quay")


@pytest.mark.parametrize(
    ("counts", "is_outage"),
    [
        (CrawlCounts(sources=1, discovered=2, failed=Counter({"http 404": 2})), False),
        (CrawlCounts(sources=1, discovered=3, failed=Counter({"http 410": 2, "timeout": 1})), False),
        (CrawlCounts(sources=1, discovered=3, fetched=3, dropped=Counter(soft_404=3)), False),
        (CrawlCounts(sources=1, discovered=4, failed=Counter({"http 404": 2, "http 502": 2})), True),
        (CrawlCounts(discovery_failed=Counter({"http 404": 1})), True),
    ],
)
def test_links_to_missing_pages_are_no_outage(crawls: Index, counts: CrawlCounts, is_outage: bool) -> None:
    record(crawls, "quay", {0: WORKS, 30: counts, 60: counts, 90: counts})
    assert has_stopped(crawls, "quay") == is_outage
