"""`aggregator health`."""

from collections import Counter
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.index import open_index
from aggregator.operations.health import check_health
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import record_crawl
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import make_full_story
from tests.support.site_health import HEALTHY, NOW, make_failing_crawl


@pytest.fixture
def unhealthy_dir(data_dir: Path) -> Path:
    """`data_dir` after two crawls in which robots.txt forbade most requests."""
    index = open_index(f"embedded:{data_dir / 'index'}")
    for _ in range(2):
        record_crawl(index, "quaystreet\x1b[2J", make_failing_crawl("robots"), NOW)
    index.close()
    return data_dir


def test_an_index_with_stories_and_no_incidents_is_healthy(run: CliRunner, data_dir: Path) -> None:
    assert "is empty" in run("health").stderr
    fill_index(data_dir / "index", [make_full_story()])
    result = run("health")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "all sites are healthy\n"


def test_an_open_incident_is_shown_with_status_3(run: CliRunner, unhealthy_dir: Path) -> None:
    result = run("health")
    assert result.returncode == 3
    assert "robots.txt forbids 71% of the requests" in result.stdout
    assert "\x1b" not in result.stdout
    (row,) = run("health", "--format", "json").records
    assert row["cause"] == "robots"
    assert row["healed"] is None
    assert row["opening_told"] is False


def test_the_tell_option_sends_one_notification_per_incident(
    run: CliRunner, unhealthy_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_HEALTH_CHANNEL", f"file:{unhealthy_dir / 'notifications'}")
    run("health", "--tell")
    run("health", "--tell")
    assert len((unhealthy_dir / "notifications" / "health.jsonl").read_text().splitlines()) == 1


def test_the_all_option_shows_resolved_incidents(run: CliRunner, unhealthy_dir: Path) -> None:
    run("health")
    index = open_index(f"embedded:{unhealthy_dir / 'index'}")
    record_crawl(index, "quaystreet\x1b[2J", HEALTHY, NOW)
    index.close()
    assert run("health").returncode == 0
    (row,) = run("health", "--all", "--format", "json").records
    assert row["healed"] is not None


def test_a_first_failure_is_reported_without_opening_an_incident(run: CliRunner, data_dir: Path) -> None:
    index = open_index(f"embedded:{data_dir / 'index'}")
    record_crawl(index, "quaystreet", CrawlCounts(discovery_failed=Counter({"timeout": 1})), datetime.now(UTC))
    index.close()
    result = run("health")
    assert result.returncode == 0
    assert result.stdout.startswith("quaystreet is unreachable since ")
    assert "healthy" not in result.stdout + result.stderr
    assert run("health", "--format", "json").stdout == ""


@pytest.mark.parametrize(("site", "status"), [("removed", 0), ("intouch", 0), ("tmz", 3)])
def test_a_removed_or_closed_site_has_no_open_incident(run: CliRunner, data_dir: Path, site: str, status: int) -> None:
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        DiscoveryState().save(index, site)
        for _ in range(2):
            record_crawl(index, site, make_failing_crawl("robots"), datetime.now(UTC))
        assert check_health(index, datetime.now(UTC)).opened
    assert run("job", "health").stdout.endswith(f"{int(bool(status))} still open\n")
    result = run("health")
    assert result.returncode == status
    assert (site in result.stdout) == bool(status)
