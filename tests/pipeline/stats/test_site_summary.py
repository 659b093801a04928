"""Which crawls get a line in the log of `scrapy crawl`, and which advice a wall gets."""

from collections import Counter
from dataclasses import replace

import pytest

from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import SiteState
from aggregator.pipeline.stats.site_summary import describe_failed_crawl, describe_gap, format_advice, group_sites

FETCHED = CrawlCounts(sources=1, discovered=3, fetched=3)
GOOD = replace(FETCHED, new=3)


@pytest.mark.parametrize(
    "counts",
    [
        GOOD,
        CrawlCounts(sources=1),
        CrawlCounts(skip_reason="another process is crawling it"),
        CrawlCounts(is_plain_spider=True),
        replace(GOOD, failed=Counter({"http 404": 1, "robots": 1})),
        replace(FETCHED, dropped=Counter(video=3)),
        replace(FETCHED, headlines=Counter({"http 403": 3})),
    ],
)
def test_a_crawl_that_needs_no_action_has_no_problem(counts):
    assert describe_failed_crawl("quay", counts) == ""
    assert describe_gap("quay", counts) == ""


@pytest.mark.parametrize(
    ("counts", "expected"),
    [
        (CrawlCounts(is_plain_spider=True, failed_requests=Counter({"redirect loop": 9})), "9 redirect loop"),
        (CrawlCounts(), "no feed, sitemap or listing was found"),
        (CrawlCounts(sources=1, failed=Counter({"http 500": 2})), "no page could be read (2 http 500)"),
        (replace(FETCHED, quarantined=3, failed_pipelines=Counter(Moody=3)), "quarantine list"),
    ],
)
def test_a_failed_crawl_is_explained(counts, expected):
    assert expected in describe_failed_crawl("quay", counts)


@pytest.mark.parametrize(
    ("counts", "expected"),
    [
        (replace(GOOD, discovery_failed=Counter(timeout=1)), "1 timeout"),
        (replace(GOOD, failed=Counter({"http 503": 2})), "2 http 503"),
        (replace(FETCHED, dropped=Counter(consent_wall=3)), "send the site's cookie"),
        (replace(FETCHED, dropped=Counter(empty=3), script_pages=3), "needs_browser"),
        (replace(FETCHED, headlines=Counter({"no text": 3})), "too short (a story needs 15 words"),
    ],
)
def test_an_incomplete_crawl_is_explained(counts, expected):
    assert expected in describe_gap("quay", counts)


def test_a_missing_page_fails_a_plain_spider_only_if_it_got_no_other():
    counts = CrawlCounts(is_plain_spider=True, failed_requests=Counter({"http 404": 1}))
    assert describe_failed_crawl("quay", counts, has_response=True) == ""
    assert "1 http 404" in describe_failed_crawl("quay", counts, has_response=False)


def test_only_a_site_that_refuses_its_pages_needs_no_action():
    reasons = {"harbour": "http 403", "lantern": "consent_wall", "quay": "no text"}
    groups = group_sites({site: SiteState("headlines", reason) for site, reason in reasons.items()})
    needs_no_action = {group.sites: "no action needed" in group.advice for group in groups}
    assert needs_no_action == {"harbour (http 403)": True, "lantern (consent wall)": False, "quay (no text)": False}


def test_a_private_address_is_answered_with_the_setting_that_allows_it():
    assert "ALLOWED_PRIVATE_HOSTS" in format_advice(SiteState("no sources", "forbidden address"), ["quay"])
