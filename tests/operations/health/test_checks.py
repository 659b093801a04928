"""When the health checks open and resolve incidents."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index
from aggregator.model import PageRecord
from aggregator.operations.health import Incident, check_health, failing, load_incidents
from aggregator.operations.health.incident import save_incident
from aggregator.pipeline.stats.counts import CrawlCounts
from tests.support.site_health import (
    HEALTHY,
    NOW,
    make_aged_stories,
    make_failing_crawl,
    record_crawls,
    store_aged_stories,
)

HOUR, DAY = timedelta(hours=1), timedelta(days=1)
HOURLY = [HOUR * n for n in range(24 * 20)]
NO_SOURCES = CrawlCounts(discovery_failed=Counter({"http 404": 2}))


def list_causes(incidents: Iterable[Incident]) -> list[tuple[str, str]]:
    return sorted((incident.site, incident.cause) for incident in incidents)


def test_healthy_sites_have_no_incident(index: Index) -> None:
    store_aged_stories(index, *HOURLY[:100])
    record_crawls(index, *[HEALTHY] * 5)
    assert check_health(index, NOW).opened == ()
    assert load_incidents(index) == ()


@pytest.mark.slow
def test_silence_is_measured_against_the_usual_rate_of_the_site(index: Index) -> None:
    store_aged_stories(index, *(9 * HOUR + 2 * HOUR * n for n in range(300)), site="often")
    store_aged_stories(index, *(9 * HOUR + 4 * DAY * n for n in range(7)), site="seldom")
    for site in ("often", "seldom"):
        record_crawls(index, HEALTHY, site=site)
    assert check_health(index, NOW).opened == ()
    later = NOW + 6 * HOUR
    (opened,) = check_health(index, later).opened
    assert opened.site == "often"
    assert opened.cause == "silence"
    assert opened.detail == "no story for 15 hours; it usually has 10.7 a day"
    assert check_health(index, later).opened == ()
    assert check_health(index, later).still_open == 1


def test_a_site_that_is_not_being_crawled_is_not_reported_as_silent(index: Index) -> None:
    store_aged_stories(index, *(3 * DAY + n * HOUR for n in range(200)))
    record_crawls(index, HEALTHY, until=NOW - 49 * HOUR)
    assert check_health(index, NOW).opened == ()
    record_crawls(index, HEALTHY)
    assert list_causes(check_health(index, NOW).opened) == [("quaystreet", "silence")]


def test_a_new_story_resolves_a_silence_incident_which_can_reopen(index: Index) -> None:
    store_aged_stories(index, *(2 * DAY + n * HOUR for n in range(200)))
    record_crawls(index, HEALTHY)
    assert len(check_health(index, NOW).opened) == 1
    store_aged_stories(index, timedelta(0))
    index.refresh()
    (resolved,) = check_health(index, NOW + HOUR).resolved
    assert resolved.opened == NOW
    assert resolved.healed == NOW + HOUR
    assert check_health(index, NOW + 2 * HOUR).resolved == ()
    record_crawls(index, HEALTHY, until=NOW + DAY)
    (reopened,) = check_health(index, NOW + DAY).opened
    assert reopened.opened == NOW + DAY
    assert reopened.healed is None
    assert len(load_incidents(index)) == 1


@pytest.mark.parametrize(("reason", "cause"), [("robots", "robots"), ("tls", "certificate")])
def test_robots_and_tls_failures_open_an_incident_after_two_crawls(index: Index, reason: str, cause: str) -> None:
    record_crawls(index, HEALTHY, make_failing_crawl(reason))
    assert check_health(index, NOW).opened == ()
    record_crawls(index, HEALTHY, make_failing_crawl(reason), make_failing_crawl(reason))
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == cause
    assert "71% of the requests" in opened.detail
    record_crawls(index, HEALTHY)
    assert [incident.cause for incident in check_health(index, NOW + HOUR).resolved] == [cause]


def test_a_tls_failure_of_the_feed_alone_opens_an_incident(index: Index) -> None:
    record_crawls(index, *[CrawlCounts(discovery_failed=Counter({"tls": 1}))] * 2)
    assert list_causes(check_health(index, NOW).opened) == [("quaystreet", "certificate")]


def test_a_minority_of_failed_requests_opens_no_incident(index: Index) -> None:
    record_crawls(index, *[replace(HEALTHY, failed=Counter({"robots": 5}))] * 3)
    assert check_health(index, NOW).opened == ()


def test_a_crawl_without_requests_does_not_resolve_an_incident(index: Index) -> None:
    record_crawls(index, make_failing_crawl("robots"), make_failing_crawl("robots"))
    assert len(check_health(index, NOW).opened) == 1
    record_crawls(index, CrawlCounts(discovered=3, not_due=3))
    assert check_health(index, NOW + HOUR).resolved == ()


def test_a_site_is_unreachable_when_three_crawls_read_no_source(index: Index) -> None:
    record_crawls(index, HEALTHY, NO_SOURCES, NO_SOURCES)
    assert check_health(index, NOW).opened == ()
    record_crawls(index, NO_SOURCES)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "unreachable"
    assert opened.detail == "no feed, sitemap or listing could be read: http 404"
    record_crawls(index, HEALTHY)
    assert [incident.cause for incident in check_health(index, NOW + HOUR).resolved] == ["unreachable"]


@pytest.mark.slow
def test_a_layout_incident_is_resolved_only_when_the_bylines_return(index: Index) -> None:
    store_aged_stories(index, *(2 * DAY + n * HOUR for n in range(200)))
    store_aged_stories(index, *(n * HOUR for n in range(10)), authors=())
    (opened,) = (incident for incident in check_health(index, NOW).opened if incident.cause == "layout")
    assert opened.detail == "byline 0%, was 100%"
    assert opened.was == {"byline": 1.0}

    weeks_later = NOW + 20 * DAY  # by then the baseline has no bylines either
    store_aged_stories(index, *(n * HOUR - 20 * DAY for n in range(24 * 19)), authors=())
    assert not [incident for incident in check_health(index, weeks_later).resolved if incident.cause == "layout"]
    store_aged_stories(index, *(n * timedelta(minutes=1) - 21 * DAY for n in range(30)))
    resolved = check_health(index, weeks_later + DAY).resolved
    assert [incident.cause for incident in resolved if incident.cause == "layout"] == ["layout"]


def test_a_login_wall_on_most_pages_opens_an_incident(index: Index) -> None:
    store_aged_stories(index, *HOURLY[:100])

    def record_login_walls(count: int) -> None:
        outcomes = ["login_wall"] * count + ["new"] * (10 - count)
        pages = (PageRecord(f"u{n}", "quaystreet", NOW, checked=NOW, next_due=NOW) for n in range(10))
        index.put_pages([replace(page, outcome=outcome) for page, outcome in zip(pages, outcomes, strict=True)])

    record_login_walls(5)
    assert check_health(index, NOW).opened == ()
    record_login_walls(6)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "paywall"
    assert opened.detail == "6 of 10 pages ask to sign in"
    record_login_walls(2)
    assert [incident.cause for incident in check_health(index, NOW + HOUR).resolved] == ["paywall"]


@pytest.mark.parametrize(
    ("fault", "detail"),
    [
        ({"body_doubt": "misread"}, "3 pages print more of their story than is extracted"),
        ({"body": "All rights are reserved."}, "3 stories with different headlines have the same text"),
    ],
)
def test_wrong_texts_open_an_incident_until_they_are_repaired_or_old(index: Index, fault: dict, detail: str) -> None:
    stories = [replace(story, title=story.id) for story in make_aged_stories(*HOURLY[:20])]

    def store_wrong_texts(count: int) -> None:
        index.put([*(replace(story, **fault) for story in stories[:count]), *stories[count:]])

    store_wrong_texts(2)
    assert check_health(index, NOW).opened == ()
    store_wrong_texts(3)
    assert [(incident.cause, incident.detail) for incident in check_health(index, NOW).opened] == [("text", detail)]
    assert check_health(index, NOW + 14 * DAY).resolved == ()
    assert [incident.cause for incident in check_health(index, NOW + 16 * DAY).resolved] == ["text"]
    check_health(index, NOW)
    store_wrong_texts(2)
    assert [incident.cause for incident in check_health(index, NOW).resolved] == ["text"]


def test_a_few_equal_texts_among_many_stories_open_no_incident(index: Index) -> None:
    stories = make_aged_stories(*(HOUR / 4 * n for n in range(40)))
    index.put([*(replace(story, title=story.id, body="Watch the video.") for story in stories[:3]), *stories[3:]])
    assert check_health(index, NOW).opened == ()


def test_saving_an_incident_fails_if_another_process_changed_it(index: Index) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    (opened,) = check_health(index, NOW).opened
    assert not save_incident(index, None, opened)
    assert not save_incident(index, replace(opened, detail="else"), opened)
    assert save_incident(index, opened, replace(opened, seen=NOW + HOUR))


def test_a_site_that_never_had_a_story_is_silent_after_three_crawls(index: Index) -> None:
    record_crawls(index, *[CrawlCounts(sources=1)] * 2)
    assert check_health(index, NOW).opened == ()
    record_crawls(index, CrawlCounts(sources=1))
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "silence"
    assert opened.detail == "no story was found in 3 crawls"
    store_aged_stories(index, HOUR)
    record_crawls(index, HEALTHY)
    assert [incident.cause for incident in check_health(index, NOW + HOUR).resolved] == ["silence"]


def test_a_site_is_listed_as_failing_until_an_incident_opens(index: Index) -> None:
    def list_warnings() -> tuple[str, ...]:
        check_health(index, NOW)
        return failing(index, load_incidents(index), NOW, ZoneInfo("UTC"))

    record_crawls(index, HEALTHY)
    assert list_warnings() == ()
    record_crawls(index, NO_SOURCES)
    assert list_warnings() == ("quaystreet has no readable feed, sitemap or listing since 12:00 (http 404)",)
    record_crawls(index, NO_SOURCES, NO_SOURCES)
    assert list_warnings() == ()
    assert list_causes(load_incidents(index)) == [("quaystreet", "unreachable")]


def test_one_feed_failing_for_three_crawls_opens_an_incident(index: Index) -> None:
    one_feed_fails = replace(HEALTHY, unread=1, discovery_failed=Counter({"http 404": 1}))
    record_crawls(index, one_feed_fails, one_feed_fails)
    assert check_health(index, NOW).opened == ()
    record_crawls(index, one_feed_fails)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "source"
    assert opened.detail == "1 of its 2 feeds, sitemaps and listings fail: http 404"
    record_crawls(index, HEALTHY)
    assert [incident.cause for incident in check_health(index, NOW + HOUR).resolved] == ["source"]


def test_pages_that_suddenly_have_no_text_open_a_layout_incident(index: Index) -> None:
    store_aged_stories(index, *(2 * DAY + n * HOUR for n in range(40)))
    index.put([replace(story, kind="headline") for story in make_aged_stories(*(n * HOUR for n in range(1, 9)))])
    record_crawls(index, HEALTHY)
    (opened,) = [incident for incident in check_health(index, NOW).opened if incident.cause == "layout"]
    assert "text 0%, was 100%" in opened.detail


def test_a_site_that_starts_to_block_crawlers_is_listed_for_two_days(index: Index) -> None:
    record_crawls(index, HEALTHY, CrawlCounts(sources=1, discovered=2, fetched=2, headlines=Counter({"http 403": 2})))
    (line,) = failing(index, (), NOW, ZoneInfo("UTC"))
    assert line == "quaystreet gives headlines only since 12:00 (http 403)"
    record_crawls(
        index, CrawlCounts(sources=1, discovered=2, fetched=2, headlines=Counter({"http 403": 2})), until=NOW + 3 * DAY
    )
    assert failing(index, (), NOW + 3 * DAY, ZoneInfo("UTC")) == ()
