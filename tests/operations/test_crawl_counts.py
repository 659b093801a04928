"""The account of a crawl adds up."""

import json
from collections import Counter

import pytest

from aggregator.operations.crawl_counts import CrawlCounts


def test_what_is_fetched_and_not_ended_is_pending() -> None:
    tally = CrawlCounts(discovered=20, not_due=5, skipped=1, fetched=10, new=3, changed=1, unchanged=2, quarantined=1)
    tally.dropped["listing"] += 2
    tally.failed["timeout"] += 3
    assert tally.pending == 1
    assert tally.unasked == 1
    assert json.loads(json.dumps(tally.to_dict()))["failed"] == {"timeout": 3}
    assert tally.to_dict()["pending"] == 1


@pytest.mark.parametrize(
    ("tally", "is_failed"),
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
def test_a_site_is_failed_if_nothing_of_it_can_be_had(tally: CrawlCounts, is_failed: bool) -> None:
    assert tally.is_failed is is_failed


def test_a_site_of_which_nothing_was_asked_is_empty() -> None:
    assert CrawlCounts().is_empty
    for tally in (
        CrawlCounts(sources=1),
        CrawlCounts(held="crawl quay: by another"),
        CrawlCounts(discovery_failed=Counter(timeout=1)),
    ):
        assert not tally.is_empty


def test_accounts_are_added_up() -> None:
    total = CrawlCounts(discovered=1, new=1, dropped=Counter(listing=1))
    total.add(CrawlCounts(discovered=2, new=1, dropped=Counter(listing=1, gallery=1), failed=Counter(dns=1)))
    assert total == CrawlCounts(discovered=3, new=2, dropped=Counter(listing=2, gallery=1), failed=Counter(dns=1))
