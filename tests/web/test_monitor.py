"""The health checks and metrics of `aggregator serve`."""

from dataclasses import replace
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.operations.metrics import MetricsExporter
from aggregator.people import Gazetteer
from aggregator.web.context import AppContext
from tests.support.prometheus import parse_metrics
from tests.support.web import NOW, make_app_from_context, make_web_gazetteer


@pytest.fixture
def context(sample_index: Index) -> AppContext:
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    return AppContext(config, sample_index, make_web_gazetteer(), lambda: NOW)


class UnavailableIndex:
    """An index whose every method raises IndexUnavailable."""

    def __getattr__(self, name: str) -> object:
        def fail(*_: object, **__: object) -> None:
            raise IndexUnavailable("the secret address does not answer")

        return fail


def test_an_unavailable_index_fails_readyz_but_not_healthz(context: AppContext) -> None:
    client = TestClient(make_app_from_context(replace(context, index=UnavailableIndex())))  # type: ignore[arg-type]
    assert client.get("/healthz").status_code == 200
    assert client.get("/healthz").text == "ok\n"
    response = client.get("/readyz")
    assert response.status_code == 503
    assert response.text == "not ready: IndexUnavailable\n"


def test_readyz_needs_an_index_and_a_gazetteer(context: AppContext) -> None:
    response = TestClient(make_app_from_context(context)).get("/readyz")
    assert response.status_code == 200
    assert response.text == "ready: 3 celebrities\n"
    assert response.headers["cache-control"] == "no-store"
    client_without_people = TestClient(make_app_from_context(replace(context, given_gazetteer=Gazetteer.of([]))))
    assert client_without_people.get("/readyz").status_code == 503


def test_requests_are_counted_by_route_pattern(context: AppContext, tmp_path: Path) -> None:
    exporter = MetricsExporter(context.index, tmp_path)
    client = TestClient(
        make_app_from_context(replace(context, index=exporter.index), exporter), raise_server_exceptions=False
    )
    for number in range(3):
        client.get(f"/api/v1/celebrities/nobody-{number}")
        client.get(f"/{number}/nowhere")
    client.get("/api/v1/sites")
    metrics = parse_metrics(client.get("/metrics").content)
    routes = {key[1]: value for key, value in metrics.items() if key[0] == "aggregator_http_seconds_count"}
    assert routes.get("/api/v1/celebrities/{slug}") == 3, routes
    assert routes["other"] == 3
    assert metrics["aggregator_index_seconds_count", "tally"] >= 1
    assert not [key for key in metrics if "nobody-1" in str(key)]


def test_metrics_use_the_prometheus_text_format(context: AppContext) -> None:
    response = TestClient(make_app_from_context(context)).get("/metrics")
    assert response.headers["content-type"].startswith("text/plain; version=")
    assert response.headers["cache-control"] == "no-store"
