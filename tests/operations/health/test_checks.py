"""What ails a site is seen when it is sure, and once."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index
from aggregator.model import PageRecord
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.health import Incident, check_health, failing, load_incidents
from tests.operations.health.conftest import NOW, WELL, Crawled, published, refused, stories

HOUR, DAY = timedelta(hours=1), timedelta(days=1)
HOURLY = [HOUR * n for n in range(24 * 20)]
DEAD = CrawlCounts(discovery_failed=Counter({"http 404": 2}))


def causes(found: Iterable[Incident]) -> list[tuple[str, str]]:
    return sorted((one.site, one.cause) for one in found)


def test_sites_that_are_well_have_no_incident(index: Index, crawled: Crawled) -> None:
    published(index, *HOURLY[:100])
    crawled(*[WELL] * 5)
    assert check_health(index, NOW).opened == ()
    assert load_incidents(index) == ()


def test_a_site_is_silent_by_its_own_pace(index: Index, crawled: Crawled) -> None:
    published(index, *(9 * HOUR + 2 * HOUR * n for n in range(300)), site="often")
    published(index, *(9 * HOUR + 4 * DAY * n for n in range(7)), site="seldom")
    for site in ("often", "seldom"):
        crawled(WELL, site=site)
    assert check_health(index, NOW).opened == ()
    later = NOW + 6 * HOUR
    (opened,) = check_health(index, later).opened
    assert opened.site == "often"
    assert opened.cause == "silence"
    assert opened.detail == "no story for 15 hours; it usually has 10.7 a day"
    assert check_health(index, later).opened == ()
    assert check_health(index, later).still_open == 1


def test_a_site_that_nobody_crawls_is_not_silent(index: Index, crawled: Crawled) -> None:
    published(index, *(3 * DAY + n * HOUR for n in range(200)))
    crawled(WELL, until=NOW - 49 * HOUR)
    assert check_health(index, NOW).opened == ()
    crawled(WELL)
    assert causes(check_health(index, NOW).opened) == [("quaystreet", "silence")]


def test_a_site_that_speaks_again_is_healed_and_may_be_silent_again(index: Index, crawled: Crawled) -> None:
    published(index, *(2 * DAY + n * HOUR for n in range(200)))
    crawled(WELL)
    assert len(check_health(index, NOW).opened) == 1
    published(index, timedelta(0))
    index.refresh()
    (healed,) = check_health(index, NOW + HOUR).resolved
    assert healed.opened == NOW
    assert healed.healed == NOW + HOUR
    assert check_health(index, NOW + 2 * HOUR).resolved == ()
    crawled(WELL, until=NOW + DAY)
    (again,) = check_health(index, NOW + DAY).opened
    assert again.opened == NOW + DAY
    assert again.healed is None
    assert len(load_incidents(index)) == 1


@pytest.mark.parametrize(("reason", "cause"), [("robots", "robots"), ("tls", "certificate")])
def test_a_refusal_counts_when_two_crawls_say_so(index: Index, crawled: Crawled, reason: str, cause: str) -> None:
    crawled(WELL, refused(reason))
    assert check_health(index, NOW).opened == ()
    crawled(WELL, refused(reason), refused(reason))
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == cause
    assert "71% of the requests" in opened.detail
    crawled(WELL)
    assert [one.cause for one in check_health(index, NOW + HOUR).resolved] == [cause]


def test_a_feed_that_is_refused_counts_though_nothing_else_is_asked(index: Index, crawled: Crawled) -> None:
    crawled(*[CrawlCounts(discovery_failed=Counter({"tls": 1}))] * 2)
    assert causes(check_health(index, NOW).opened) == [("quaystreet", "certificate")]


def test_few_refusals_among_many_pages_are_none(index: Index, crawled: Crawled) -> None:
    crawled(*[replace(WELL, failed=Counter({"robots": 5}))] * 3)
    assert check_health(index, NOW).opened == ()


def test_a_crawl_that_asked_for_nothing_says_nothing(index: Index, crawled: Crawled) -> None:
    crawled(refused("robots"), refused("robots"))
    assert len(check_health(index, NOW).opened) == 1
    crawled(CrawlCounts(discovered=3, not_due=3))
    assert check_health(index, NOW + HOUR).resolved == ()


def test_a_site_is_unreachable_when_three_crawls_read_no_source(index: Index, crawled: Crawled) -> None:
    crawled(WELL, DEAD, DEAD)
    assert check_health(index, NOW).opened == ()
    crawled(DEAD)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "unreachable"
    assert opened.detail == "no feed, sitemap or listing could be read: http 404"
    crawled(WELL)
    assert [one.cause for one in check_health(index, NOW + HOUR).resolved] == ["unreachable"]


def test_a_layout_that_lost_its_bylines_heals_only_when_they_are_back(index: Index, crawled: Crawled) -> None:
    published(index, *(2 * DAY + n * HOUR for n in range(200)))
    published(index, *(n * HOUR for n in range(10)), authors=())
    (opened,) = (one for one in check_health(index, NOW).opened if one.cause == "layout")
    assert opened.detail == "byline 0%, was 100%"
    assert opened.was == {"byline": 1.0}

    weeks = NOW + 20 * DAY  # the past that it is compared with has no byline by now
    published(index, *(n * HOUR - 20 * DAY for n in range(24 * 19)), authors=())
    assert not [one for one in check_health(index, weeks).resolved if one.cause == "layout"]
    published(index, *(n * timedelta(minutes=1) - 21 * DAY for n in range(30)))
    healed = check_health(index, weeks + DAY).resolved
    assert [one.cause for one in healed if one.cause == "layout"] == ["layout"]


def test_a_wall_in_front_of_most_pages_is_told(index: Index, crawled: Crawled) -> None:
    published(index, *HOURLY[:100])

    def walls(count: int) -> None:
        outcomes = ["login_wall"] * count + ["new"] * (10 - count)
        pages = (PageRecord(f"u{n}", "quaystreet", NOW, checked=NOW, next_due=NOW) for n in range(10))
        index.put_pages([replace(page, outcome=outcome) for page, outcome in zip(pages, outcomes, strict=True)])

    walls(5)
    assert check_health(index, NOW).opened == ()
    walls(6)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "paywall"
    assert opened.detail == "6 of 10 pages ask to sign in"
    walls(2)
    assert [one.cause for one in check_health(index, NOW + HOUR).resolved] == ["paywall"]


def test_two_that_look_at_once_write_an_incident_once(index: Index, crawled: Crawled) -> None:
    from aggregator.operations.health.incident import save_incident

    crawled(refused("tls"), refused("tls"))
    (opened,) = check_health(index, NOW).opened
    assert not save_incident(index, None, opened)
    assert not save_incident(index, replace(opened, detail="else"), opened)
    assert save_incident(index, opened, replace(opened, seen=NOW + HOUR))


def test_a_site_that_never_had_a_story_is_silent_after_three_crawls(index: Index, crawled: Crawled) -> None:
    crawled(*[CrawlCounts(sources=1)] * 2)
    assert check_health(index, NOW).opened == ()
    crawled(CrawlCounts(sources=1))
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "silence"
    assert opened.detail == "no story was found in 3 crawls"
    published(index, HOUR)
    crawled(WELL)
    assert [one.cause for one in check_health(index, NOW + HOUR).resolved] == ["silence"]


def test_a_site_is_named_from_its_first_failure_on_until_there_is_an_incident(index: Index, crawled: Crawled) -> None:
    def named() -> tuple[str, ...]:
        check_health(index, NOW)
        return failing(index, load_incidents(index), NOW, ZoneInfo("UTC"))

    crawled(WELL)
    assert named() == ()
    crawled(DEAD)
    assert named() == ("quaystreet has no readable feed, sitemap or listing since 12:00 (http 404)",)
    crawled(DEAD, DEAD)
    assert named() == ()
    assert causes(load_incidents(index)) == [("quaystreet", "unreachable")]


def test_one_of_several_feeds_that_fails_for_three_crawls_is_told(index: Index, crawled: Crawled) -> None:
    half = replace(WELL, unread=1, discovery_failed=Counter({"http 404": 1}))
    crawled(half, half)
    assert check_health(index, NOW).opened == ()
    crawled(half)
    (opened,) = check_health(index, NOW).opened
    assert opened.cause == "source"
    assert opened.detail == "1 of its 2 feeds, sitemaps and listings fail: http 404"
    crawled(WELL)
    assert [one.cause for one in check_health(index, NOW + HOUR).resolved] == ["source"]


def test_pages_that_suddenly_have_no_text_are_a_changed_layout(index: Index, crawled: Crawled) -> None:
    published(index, *(2 * DAY + n * HOUR for n in range(40)))
    index.put([replace(told, kind="headline") for told in stories(*(n * HOUR for n in range(1, 9)))])
    crawled(WELL)
    (opened,) = [one for one in check_health(index, NOW).opened if one.cause == "layout"]
    assert "text 0%, was 100%" in opened.detail


def test_a_site_that_begins_to_refuse_programs_is_named_for_two_days(index: Index, crawled: Crawled) -> None:
    crawled(WELL, CrawlCounts(sources=1, discovered=2, fetched=2, headlines=Counter({"http 403": 2})))
    (line,) = failing(index, (), NOW, ZoneInfo("UTC"))
    assert line == "quaystreet blocks crawlers since 12:00: headlines only (http 403)"
    crawled(CrawlCounts(sources=1, discovered=2, fetched=2, headlines=Counter({"http 403": 2})), until=NOW + 3 * DAY)
    assert failing(index, (), NOW + 3 * DAY, ZoneInfo("UTC")) == ()
