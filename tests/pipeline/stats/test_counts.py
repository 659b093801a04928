"""The counters of a crawl."""

import json
from collections import Counter

import pytest

from aggregator.pipeline.stats.counts import CrawlCounts


def test_fetched_pages_without_an_outcome_are_pending() -> None:
    counts = CrawlCounts(discovered=20, not_due=5, skipped=1, fetched=10, new=3, changed=1, unchanged=2, quarantined=1)
    counts.dropped["listing"] += 2
    counts.failed["timeout"] += 3
    assert counts.pending == 1
    assert counts.unasked == 1
    assert json.loads(json.dumps(counts.to_dict()))["failed"] == {"timeout": 3}
    assert counts.to_dict()["pending"] == 1


@pytest.mark.parametrize(
    ("counts", "is_failed"),
    [
        (CrawlCounts(), False),
        (CrawlCounts(sources=1, discovery_failed=Counter(timeout=1)), False),
        (CrawlCounts(discovery_failed=Counter(timeout=1)), True),
        (CrawlCounts(sources=1, failed=Counter({"http 404": 1}), fetched=9), False),
        (CrawlCounts(sources=1, failed=Counter({"http 403": 9})), True),
        (CrawlCounts(sources=1, failed=Counter({"too large": 1})), False),
        (CrawlCounts(sources=1, failed=Counter({"too large": 1, "timeout": 3})), True),
    ],
)
def test_a_site_has_failed_if_nothing_could_be_fetched(counts: CrawlCounts, is_failed: bool) -> None:
    assert counts.is_failed is is_failed


def test_counts_are_empty_only_if_nothing_was_attempted() -> None:
    assert CrawlCounts().is_empty
    for counts in (
        CrawlCounts(sources=1),
        CrawlCounts(skip_reason="crawl quay: by another"),
        CrawlCounts(discovery_failed=Counter(timeout=1)),
    ):
        assert not counts.is_empty


def test_counts_are_added_up() -> None:
    total = CrawlCounts(discovered=1, new=1, dropped=Counter(listing=1))
    total.add(CrawlCounts(discovered=2, new=1, dropped=Counter(listing=1, gallery=1), failed=Counter(dns=1)))
    assert total == CrawlCounts(discovered=3, new=2, dropped=Counter(listing=2, gallery=1), failed=Counter(dns=1))


def test_numbers_keep_the_keys_that_earlier_releases_stored() -> None:
    numbers = CrawlCounts(
        missing_in_outage=1,
        whole_despite_error=2,
        unread=3,
        script_pages=4,
        feed_posts=5,
        rejected_links=6,
        cut_short=7,
        not_modified=8,
    ).get_numbers()
    nonzero = {key: number for key, number in numbers.items() if number}
    assert nonzero == {"doubted": 1, "mistaken": 2, "unread": 3, "scripted": 4, "posts": 5, "rejected": 6, "cut": 7}
