"""Query parameters that a route of the API doesn't declare."""

import re

import pytest
from fastapi.routing import iter_route_contexts
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.watch import list_watches
from aggregator.web.requests import api_keys
from tests.support.web import API, NOW, get_json, make_app, make_client

REFUSAL = "there is no such parameter"


def test_every_route_but_health_refuses_an_unknown_parameter(client: TestClient) -> None:
    routes = [route for route in iter_route_contexts(client.app.routes) if route.path.startswith(API)]
    lenient = set()
    for route in routes:
        for method in route.methods - {"HEAD"}:
            response = client.request(method, re.sub(r"\{.+?\}", "x", route.path), params={"colour": "red"})
            if response.status_code != 422 or f"colour: {REFUSAL}" not in response.text:
                lenient.add(route.path)
    assert len(routes) > 30
    assert lenient == {f"{API}/health", f"{API}/openapi.json"}


def test_no_route_refuses_a_parameter_that_it_describes(client: TestClient) -> None:
    for path, operations in get_json(client, "/openapi.json")["paths"].items():
        for method, operation in operations.items():
            names = [each["name"] for each in operation.get("parameters", ()) if each["in"] == "query"]
            response = client.request(method, re.sub(r"\{.+?\}", "x", path), params=dict.fromkeys(names, "?"))
            assert REFUSAL not in response.text, (method, path)


@pytest.mark.parametrize(
    "path",
    [
        "/digests/2026-11-20?celebrity=odalys-merrowick",
        "/digests/2026-11-20?day=2026-11-19",  # the name of a part of the path
        "/celebrities/odalys-merrowick?limit=3",  # a parameter of celebrities/trending
        "/celebrities/health?limit=3",
        "/suggest?q=oda&Limit=3",
        "/sites?empty",
    ],
)
def test_a_parameter_of_another_route_or_in_another_form_is_unknown(client: TestClient, path: str) -> None:
    response = client.get(f"{API}{path}")
    assert response.status_code == 422
    assert REFUSAL in response.json()["detail"]


def test_a_refused_write_changes_nothing(index: Index) -> None:
    key = api_keys.add(index, "desk", ["watch"], NOW.now.date())
    watch = {"name": "harbour", "query": "harbour", "to": ["feed"]}
    client = make_client(make_app(index))
    response = client.post(f"{API}/watchlists?dry_run=true", json=watch, headers={"Authorization": f"Bearer {key}"})
    assert response.status_code == 422
    assert list_watches(index) == ()


def test_parameters_are_checked_under_a_path_prefix(sample_index: Index) -> None:
    client = make_client(make_app(sample_index, web_address="https://site.example/news"))
    paths = ("suggest?q=oda", "suggest?q=oda&colour=red", "health?colour=red")
    assert [client.get(f"/news{API}/{path}").status_code for path in paths] == [200, 422, 200]


@pytest.mark.parametrize("path", ["/search", "/feeds/search.atom"])
def test_pages_and_feeds_ignore_what_a_link_has_added(client: TestClient, path: str) -> None:
    assert client.get(f"{path}?q=boat&utm_source=mail").status_code == 200
