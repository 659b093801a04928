"""The dashboard and the alert rules use only existing metrics and labels."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml  # type: ignore[import-untyped]
from prometheus_client.parser import text_string_to_metric_families

from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.index import Search
from aggregator.operations.metrics import IndexCollector
from tests.support.metrics_data import make_exporter, open_index_with_crawl_stats

DEPLOY = Path(__file__).parents[2] / "deploy"
RULES = DEPLOY / "prometheus" / "rules.yaml"
DASHBOARD = DEPLOY / "grafana" / "dashboard.json"
METRIC_NAME = re.compile(r"\b(?:aggregator|process)_[a-z_]+\b")


def load_rules() -> list[dict[str, Any]]:
    return [rule for group in yaml.safe_load(RULES.read_text())["groups"] for rule in group["rules"]]


def load_dashboard_queries() -> list[str]:
    panels = json.loads(DASHBOARD.read_text())["panels"]
    return [target["expr"] for panel in panels for target in panel["targets"]]


EXPRESSIONS = [*(rule["expr"] for rule in load_rules()), *load_dashboard_queries()]


@pytest.fixture(scope="module")
def labels_by_metric(tmp_path_factory: pytest.TempPathFactory) -> dict[str, set[str]]:
    """The label names of every exported metric."""
    folder = tmp_path_factory.mktemp("metrics")
    with open_index_with_crawl_stats(folder) as index:
        exporter = make_exporter(index, folder)
        registry = exporter.registry
        registry.unregister(
            next(collector for collector in registry._collector_to_names if isinstance(collector, IndexCollector))
        )
        registry.register(IndexCollector(index, folder / "archive", lambda *_: [Lag("crawl tattle", 1.0)]))
        exporter.index.search(Search())
        exporter.process.record_index_call("put", 0.1, True)
        exporter.process.record_request("/", 200, 0.1)
        families = [*text_string_to_metric_families(exporter.text().decode())]
    samples = [sample for family in families for sample in family.samples]
    labels: dict[str, set[str]] = {}
    for sample in samples:
        labels.setdefault(sample.name, set()).update(sample.labels)
    return labels


@pytest.mark.parametrize("expression", EXPRESSIONS)
def test_every_metric_that_is_named_exists(labels_by_metric: dict[str, set[str]], expression: str) -> None:
    used_metrics = set(METRIC_NAME.findall(expression)) or {"up"}
    assert used_metrics - labels_by_metric.keys() <= {"up"}
    labels = {label for name in used_metrics & labels_by_metric.keys() for label in labels_by_metric[name]} | {
        "job",
        "instance",
    }
    for grouping in re.findall(r"by \(([a-z, ]+)\)", expression):
        assert set(grouping.split(", ")) <= labels
    for label in re.findall(r"[{,]\s*([a-z]+)(?:=|!)", expression):
        assert label in labels


SUM_OF_SHARED_METRIC = re.compile(r"sum(?: by \([a-z, ]+\) ?)?\((?:increase|rate)\(aggregator_(?!index_|http_)")


@pytest.mark.parametrize("expression", EXPRESSIONS)
def test_metrics_that_all_replicas_report_are_not_summed(expression: str) -> None:
    assert not SUM_OF_SHARED_METRIC.search(expression)


def test_every_aggregator_metric_is_documented(labels_by_metric: dict[str, set[str]]) -> None:
    text = (Path(__file__).parents[2] / "docs" / "monitoring.md").read_text()
    suffixes = set(re.findall(r"_[a-z]+_(?=`)", text))
    for name in labels_by_metric:
        base = re.sub(r"_(bucket|sum|count|created)$", "", name)
        if base.startswith("aggregator_") and base not in text:
            assert any(suffix in base for suffix in suffixes), base


def test_every_alert_has_a_summary_an_action_and_a_severity() -> None:
    names = [rule["alert"] for rule in load_rules()]
    assert len(names) == len(set(names)) >= 10
    for rule in load_rules():
        assert set(rule["annotations"]) == {"summary", "action"}
        assert rule["labels"]["severity"] in ("page", "warn")


def test_the_panels_do_not_overlap_and_have_a_source() -> None:
    occupied: set[tuple[int, int]] = set()
    for panel in json.loads(DASHBOARD.read_text())["panels"]:
        position = panel["gridPos"]
        cells = {(x, y) for x in range(position["x"], position["x"] + position["w"])
                 for y in range(position["y"], position["y"] + position["h"])}  # fmt: skip
        assert not cells & occupied
        occupied |= cells
        assert panel["datasource"]["uid"] == "${source}"


def test_the_loss_of_the_last_server_pages_whatever_its_job_is_named() -> None:
    paging = [rule["expr"] for rule in load_rules() if rule["labels"]["severity"] == "page"]
    assert "absent(aggregator_index_up)" in paging  # a server reports this metric even if its index is down
