"""The metrics that Prometheus scrapes."""

from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock
from urllib.request import urlopen

import pytest

from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, Search
from aggregator.operations.metrics import IndexCollector, MetricsExporter, serve_metrics
from tests.support.metrics_data import make_exporter, open_index_with_crawl_stats
from tests.support.newsroom import NOON
from tests.support.ports import find_free_ports
from tests.support.prometheus import parse_metrics
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    with open_index_with_crawl_stats(tmp_path) as opened:
        yield opened


@pytest.fixture
def exporter(index: Index, tmp_path: Path) -> MetricsExporter:
    return make_exporter(index, tmp_path)


def test_crawl_counts_are_exported_per_site(exporter: MetricsExporter) -> None:
    metrics = parse_metrics(exporter.text())
    assert metrics["aggregator_crawls_total", "quaystreet"] == 1
    assert metrics["aggregator_pages_discovered_total", "quaystreet"] == 9
    assert metrics["aggregator_pages_new_total", "quaystreet"] == 2
    assert metrics["aggregator_pages_dropped_total", "listing", "quaystreet"] == 3
    assert metrics["aggregator_pages_failed_total", "tls", "quaystreet"] == 1
    assert metrics["aggregator_robots_refusals_total", "quaystreet"] == 4
    assert metrics["aggregator_sources_failed_total", "http 404", "odd"] == 1
    assert metrics["aggregator_site_newest_story_timestamp_seconds", "quaystreet"] == NOON.timestamp()
    assert metrics["aggregator_site_last_crawl_timestamp_seconds", "odd"] == NOON.timestamp()


def test_pipeline_archive_and_index_metrics_are_exported(exporter: MetricsExporter) -> None:
    metrics = parse_metrics(exporter.text())
    assert metrics["aggregator_line_seconds_total", "read"] == 2.5
    assert metrics["aggregator_line_calls_total", "read"] == 5
    assert metrics["aggregator_crawl_index_refused_total", "put"] == 1
    assert metrics["aggregator_archive_files", "quarantine"] == 1
    assert metrics["aggregator_archive_bytes", "quarantine"] > 100
    assert metrics["aggregator_archive_files", "incoming"] == 0
    assert metrics["aggregator_index_up",] == 1


def test_only_open_incidents_are_exported(exporter: MetricsExporter) -> None:
    incidents = {
        key: value for key, value in parse_metrics(exporter.text()).items() if key[0] == "aggregator_incidents"
    }
    assert incidents == {("aggregator_incidents", "unreachable", "odd"): 1}


def test_the_index_calls_of_this_process_are_counted(exporter: MetricsExporter) -> None:
    exporter.index.search(Search())
    assert parse_metrics(exporter.text())["aggregator_index_seconds_count", "search"] == 1


def test_an_unavailable_index_sets_index_up_to_0(index: Index, tmp_path: Path) -> None:
    class UnavailableIndex:
        def list_entries(self, kind: str) -> None:
            raise IndexUnavailable("away")

    metrics = parse_metrics(MetricsExporter(UnavailableIndex(), tmp_path).text())  # type: ignore[arg-type]
    assert metrics["aggregator_index_up",] == 0
    assert metrics["aggregator_archive_files", "done"] == 0


def test_index_metrics_are_cached_for_15_seconds(index: Index, tmp_path: Path) -> None:
    now, call_times = [100.0], []

    def get_lags(*_: object) -> list[Lag]:
        call_times.append(now[0])
        return [Lag("crawl tattle", 60.0, 2)]

    collector = IndexCollector(index, tmp_path, get_lags, lambda: now[0])
    for now[0] in (100.0, 114.9, 115.0):
        names = {family.name for family in collector.collect()}
    assert call_times == [100.0, 115.0]
    assert {"aggregator_schedule_lag_seconds", "aggregator_schedule_failures"} <= names


def test_metrics_are_served_on_their_own_port(exporter: MetricsExporter) -> None:
    port = find_free_ports(1)
    close = serve_metrics(exporter, "127.0.0.1", port)
    try:
        with urlopen(f"http://127.0.0.1:{port}/metrics", timeout=WAIT_LIMIT_S) as response:
            assert parse_metrics(response.read())["aggregator_index_up",] == 1
        with pytest.raises(BadInput, match="cannot listen on"):
            serve_metrics(exporter, "127.0.0.1", port)
    finally:
        close()


def test_a_closed_archive_costs_only_its_own_metrics(exporter, monkeypatch):
    monkeypatch.setattr("aggregator.pipeline.archive.runs.list_files", Mock(side_effect=PermissionError))
    names = {key[0] for key in parse_metrics(exporter.text())}
    assert "aggregator_index_up" in names
    assert "aggregator_archive_files" not in names
