"""`aggregator health --day`."""

from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from scrapy import Spider

from aggregator.cli.maintenance import health
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.crawl.specs.loading import SiteScan
from aggregator.drops import QUARANTINED, TakedownRequested
from aggregator.index import open_index
from aggregator.model import PageRecord, Rejection
from tests.support.cli import CliRunner
from tests.support.durations import DAY, HOUR

NOON = datetime(2024, 3, 5, 12, tzinfo=UTC)
END = NOON + 12 * HOUR
CRAWLED = DiscoveryState(looked=END + HOUR, worked=END + HOUR, all_worked=END + HOUR)
FEED = PageRecord("https://quay.example/feed", "quay", NOON - 9 * DAY, checked=END + HOUR)
LINK = PageRecord("https://quay.example/ferry", "quay", NOON, published=NOON, next_due=NOON)
FAILED = replace(LINK, checked=NOON, failures=1, last_failure="http 500")
ASK = ("health", "--day", "2024-03-05")


@pytest.fixture(autouse=True)
def one_site(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "UTC")
    monkeypatch.setattr(health, "find_open_sites", lambda *_: frozenset({"quay"}))


def store(data_dir: Path, state: DiscoveryState, *records: PageRecord, feed: PageRecord = FEED) -> None:
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        state.save(index, "quay")
        index.put_pages([feed, *records])


@pytest.mark.parametrize(
    ("changes", "problems"),
    [
        ({}, []),
        ({"all_worked": None}, ["not crawled"]),
        ({"all_worked": END - HOUR}, ["not crawled"]),
        ({"unfilled_gap": (END - HOUR, END + HOUR)}, ["gap"]),
        ({"unfilled_gap": (END, END + HOUR)}, []),
        ({"earlier_gaps": ((NOON, NOON + HOUR),)}, ["gap"]),
        ({"gaps": {FEED.url: NOON - DAY}}, ["gap"]),
    ],
)
def test_all_sources_must_have_been_read_after_the_day_and_without_a_gap(
    run: CliRunner, data_dir: Path, changes: dict[str, Any], problems: list[str]
) -> None:
    store(data_dir, replace(CRAWLED, **changes))
    result = run(*ASK, "--format", "json")
    (row,) = result.records
    assert (row["problems"], row["complete"], result.returncode) == (problems, not problems, 3 if problems else 0)


@pytest.mark.parametrize(
    ("record", "pages"),
    [
        (LINK, {"not fetched": 1}),
        (replace(LINK, published=None, first_seen=END + HOUR), {"not fetched": 1}),
        (replace(LINK, published=END), {}),
        (FAILED, {"http 500": 1}),
        (replace(FAILED, dead="http 500", next_due=None), {"http 500": 1}),
        (replace(FAILED, last_failure="http 404"), {}),
        (replace(FAILED, story="0123456789abcdef"), {}),
        (replace(FAILED, dead=TakedownRequested.reason), {}),
        (replace(LINK, checked=NOON, rejection=Rejection(QUARANTINED)), {QUARANTINED: 1}),
        (replace(LINK, checked=NOON, rejection=Rejection("no text")), {}),
    ],
)
def test_the_missing_pages_of_the_day_are_counted(
    run: CliRunner, data_dir: Path, record: PageRecord, pages: dict[str, int]
) -> None:
    store(data_dir, CRAWLED, record)
    (row,) = run(*ASK, "--format", "json").records
    assert (row["pages"], row["complete"]) == (pages, not pages)


@pytest.mark.parametrize(("day", "problem"), [("tomorrow", "not over"), ("2024-01-05", "before first crawl")])
def test_a_day_that_no_crawl_can_have_seen_is_not_complete(
    run: CliRunner, data_dir: Path, day: str, problem: str
) -> None:
    store(data_dir, CRAWLED)
    assert run("health", "--day", day, "--format", "json").records[0]["problems"] == [problem]


@pytest.mark.parametrize("first_crawl", [NOON, END + 2 * HOUR, END + DAY + HOUR])
@pytest.mark.parametrize(
    ("published", "problems"),
    [(END + HOUR, ["before first crawl"]), (END - DAY, ["before first crawl"]), (END - DAY - HOUR, [])],
)
def test_a_day_that_began_before_the_first_crawl_needs_a_story_from_before_it(
    run: CliRunner, data_dir: Path, first_crawl: datetime, published: datetime, problems: list[str]
) -> None:
    story = replace(LINK, first_seen=first_crawl, published=published, story="0123456789abcdef")
    store(data_dir, replace(CRAWLED, all_worked=END + 2 * DAY), story, feed=replace(FEED, first_seen=first_crawl))
    assert run(*ASK, "--format", "json").records[0]["problems"] == problems


@pytest.mark.parametrize(("first_crawl", "problems"), [(END + HOUR, []), (END + DAY, ["before first crawl"])])
def test_without_dated_links_the_day_before_the_first_crawl_is_complete(
    run: CliRunner, data_dir: Path, first_crawl: datetime, problems: list[str]
) -> None:
    store(data_dir, replace(CRAWLED, all_worked=first_crawl), feed=replace(FEED, first_seen=first_crawl))
    assert run(*ASK, "--format", "json").records[0]["problems"] == problems


def test_the_day_ends_in_the_time_zone_of_the_project(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store(data_dir, CRAWLED)
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "America/New_York")
    assert run(*ASK).returncode == 3


def test_the_table_says_why(run: CliRunner, data_dir: Path) -> None:
    store(data_dir, CRAWLED, FAILED)
    assert "pages are missing" in run(*ASK).stdout


def test_a_plain_spider_is_neither_complete_nor_incomplete(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Quay(Spider):
        name = "quay"

    monkeypatch.setattr(health, "scan_sites", lambda modules: SiteScan(modules, {"quay": Quay}))
    result = run(*ASK, "--format", "json")
    assert (result.records[0]["complete"], result.returncode) == (None, 0)


@pytest.mark.parametrize("arguments", [("soonish",), ("",), ("last week",), ("today", "--tell"), ("today", "--all")])
def test_bad_input_is_refused(run: CliRunner, data_dir: Path, arguments: tuple[str, ...]) -> None:
    assert run("health", "--day", *arguments).returncode == 1
