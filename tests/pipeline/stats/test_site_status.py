"""The status of a site is derived from its last crawl and described in words."""

from collections import Counter
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import open_index
from aggregator.model import Page
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import end_empty_quarantines, load_histories, record_crawl, record_replay
from aggregator.pipeline.stats.site_status import (
    ADVICE,
    STATUS_TEXTS,
    SiteState,
    SiteStatus,
    format_status,
    site_state,
    site_status,
)

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)  # a Friday
HEADLINES_ONLY = CrawlCounts(sources=1, discovered=4, fetched=4, headlines=Counter({"http 403": 3, "not asked": 1}))
QUARANTINED = CrawlCounts(sources=1, discovered=2, fetched=2, quarantined=2, failed_pipelines=Counter(Tagger=2))
NOTHING_DUE = CrawlCounts(sources=1, discovered=2, not_due=2)
NOT_MODIFIED = CrawlCounts(sources=1, discovered=1, fetched=1, unchanged=1, not_modified=1)
OFFLINE = CrawlCounts(discovery_failed=Counter(dns=1))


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
        (CrawlCounts(discovery_failed=Counter(tls=2)), "certificate"),
        (CrawlCounts(sources=1, discovered=2, failed=Counter({"tls": 1, "left alone": 1})), "certificate"),
        (CrawlCounts(discovery_failed=Counter(tls=1, dns=1)), "unreachable"),
        (CrawlCounts(discovery_failed=Counter({"http 404": 1}), discovered=1, fetched=1, changed=1), "no sources"),
        (CrawlCounts(discovery_failed=Counter({"http 404": 1}), discovered=1, fetched=1, new=1), "works"),
        (CrawlCounts(sources=1, discovered=2, fetched=2, unchanged=1, not_modified=1, quarantined=1), "quarantined"),
        (CrawlCounts(sources=1, discovered=2, fetched=2, new=1, quarantined=1), "works"),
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
    assert format_status("headlines", since, NOON, ZoneInfo("UTC")) == f"gives headlines only since {expected}"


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


def test_a_feed_that_is_gone_is_the_reason_although_an_old_story_is_gone_too() -> None:
    counts = CrawlCounts(discovery_failed=Counter({"http 404": 1}), discovered=2, fetched=2, unchanged=1)
    counts.dropped["gone"] += 1
    assert site_state(counts) == SiteState("no sources", "http 404", has_sources=False)


@pytest.mark.parametrize(
    ("crawls", "expected"),
    [
        ([NOTHING_DUE], "quarantined"),
        ([CrawlCounts(sources=1)], "quarantined"),
        ([NOT_MODIFIED], "quarantined"),
        ([OFFLINE], "unreachable"),
        ([OFFLINE, NOTHING_DUE], "quarantined"),
        ([CrawlCounts(sources=1, discovered=1, fetched=1, unchanged=1), NOTHING_DUE], "works"),
        ([CrawlCounts(sources=1, discovered=1, fetched=1, new=1, feed_posts=1)], "works"),
        ([HEADLINES_ONLY, NOTHING_DUE], "headlines"),
    ],
)
def test_only_a_page_that_passes_the_pipelines_ends_the_quarantine(
    tmp_path: Path, crawls: list[CrawlCounts], expected: SiteStatus
) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        for counts in (QUARANTINED, *crawls):
            record_crawl(index, "quay", counts, NOON)
        assert load_histories(index)[0].standing == expected


@pytest.mark.parametrize(
    ("counts", "expected"),
    [
        (CrawlCounts(discovered=1, fetched=1, new=1), "works"),
        (CrawlCounts(discovered=1, fetched=1, dropped=Counter(listing=1)), "quarantined"),
    ],
)
def test_a_replay_ends_the_quarantine_if_a_page_passes(
    tmp_path: Path, counts: CrawlCounts, expected: SiteStatus
) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        record_crawl(index, "quay", QUARANTINED, NOON)
        record_replay(index, {"quay": counts}, NOON)
        assert load_histories(index)[0].standing == expected


def test_the_quarantine_ends_for_a_site_that_has_no_page_in_it(tmp_path: Path) -> None:
    def update_statuses() -> list[SiteStatus | None]:
        end_empty_quarantines(index, tmp_path / "archive", NOON)
        return [history.standing for history in load_histories(index)]

    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        for site in ("glimmer", "quay"):
            record_crawl(index, site, QUARANTINED, NOON)
        writer = ArchiveWriter(tmp_path / "archive", QUARANTINE)
        writer.write(Page("https://quay.example/boat", b"<p>A boat.</p>", "quay", NOON), "it failed")
        assert update_statuses() == ["quarantined", "quarantined"]  # the file is still being written
        writer.close(is_done=False)
        assert update_statuses() == ["works", "quarantined"]
