"""`aggregator health`."""

from collections import Counter
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.crawl_history import record_crawl
from aggregator.operations.health import check_health
from aggregator.spiders.discovery.state import DiscoveryState
from tests.cli.conftest import Command
from tests.newsroom import fill, story
from tests.operations.health.conftest import NOW, WELL, refused


@pytest.fixture
def ill(home: Path) -> Path:
    index = open_index(f"embedded:{home / 'index'}")
    for _ in range(2):
        record_crawl(index, "quaystreet\x1b[2J", refused("robots"), NOW)
    index.close()
    return home


def test_all_is_well_if_there_are_stories(run: Command, home: Path) -> None:
    assert "is empty" in run("health").err
    fill(home / "index", [story()])
    ended = run("health")
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == "all sites are healthy\n"


def test_an_open_incident_is_shown_with_status_3(run: Command, ill: Path) -> None:
    ended = run("health")
    assert ended.status == 3
    assert "robots.txt forbids 71% of the requests" in ended.out
    assert "\x1b" not in ended.out
    (row,) = run("health", "--format", "json").records
    assert row["cause"] == "robots"
    assert row["healed"] is None
    assert row["opening_told"] is False


def test_it_is_reported_when_asked_to(run: Command, ill: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_HEALTH_CHANNEL", f"file:{ill / 'told'}")
    run("health", "--tell")
    run("health", "--tell")
    assert len((ill / "told" / "health.jsonl").read_text().splitlines()) == 1


def test_what_has_healed_is_shown_by_request(run: Command, ill: Path) -> None:
    run("health")
    index = open_index(f"embedded:{ill / 'index'}")
    record_crawl(index, "quaystreet\x1b[2J", WELL, NOW)
    index.close()
    assert run("health").status == 0
    (row,) = run("health", "--all", "--format", "json").records
    assert row["healed"] is not None


def test_a_first_failure_is_reported_and_is_no_incident(run: Command, home: Path) -> None:
    index = open_index(f"embedded:{home / 'index'}")
    record_crawl(index, "quaystreet", CrawlCounts(discovery_failed=Counter({"timeout": 1})), datetime.now(UTC))
    index.close()
    ended = run("health")
    assert ended.status == 0
    assert ended.out.startswith("quaystreet is unreachable since ")
    assert "healthy" not in ended.out + ended.err
    assert run("health", "--format", "json").out == ""


@pytest.mark.parametrize(("site", "status"), [("removed", 0), ("intouch", 0), ("tmz", 3)])
def test_a_removed_or_closed_site_has_no_open_incident(run: Command, home: Path, site: str, status: int) -> None:
    with closing(open_index(f"embedded:{home / 'index'}")) as index:
        DiscoveryState().save(index, site)
        for _ in range(2):
            record_crawl(index, site, refused("robots"), datetime.now(UTC))
        assert check_health(index, datetime.now(UTC)).opened
    assert run("job", "health").out.endswith(f"{int(bool(status))} still open\n")
    ended = run("health")
    assert ended.status == status
    assert (site in ended.out) == bool(status)
