"""Which other sites may read the API in a browser."""

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.requests import api_keys
from tests.support.web import API, NOW, make_app, make_client

APP = "https://fans.example"
FROM_APP = {"Origin": APP}
PREFLIGHT = {**FROM_APP, "Access-Control-Request-Method": "GET", "Access-Control-Request-Headers": "authorization"}
ALLOW = "access-control-allow-origin"


@pytest.fixture
def shared(sample_index: Index) -> TestClient:
    """A client of a server that lists the app's site."""
    return make_client(make_app(sample_index, web_origins=(APP,)))


def test_by_default_no_other_site_may_read(client: TestClient) -> None:
    assert ALLOW not in client.get(f"{API}/search", headers=FROM_APP).headers
    assert ALLOW not in client.options(f"{API}/search", headers=PREFLIGHT).headers


@pytest.mark.parametrize(("path", "status"), [("search", 200), ("search?limit=0", 422), ("nothing", 404)])
def test_a_listed_site_may_read_answers_and_errors(shared: TestClient, path: str, status: int) -> None:
    response = shared.get(f"{API}/{path}", headers=FROM_APP)
    assert response.status_code == status
    assert response.headers[ALLOW] == APP
    assert response.headers["access-control-expose-headers"] == "ETag, Retry-After, Search-Notes"


@pytest.mark.parametrize("headers", [{}, {"Origin": "null"}, {"Origin": f"{APP}.other.example"}])
def test_another_site_may_not_read_and_caches_keep_the_sites_apart(shared: TestClient, headers: dict[str, str]) -> None:
    response = shared.get(f"{API}/search", headers=headers)
    assert ALLOW not in response.headers
    assert "Origin" in response.headers["vary"]


@pytest.mark.parametrize("path", ["/", "/watches", "/feeds/search.atom", "/search.csv", "/metrics"])
def test_only_the_api_is_shared(shared: TestClient, path: str) -> None:
    assert ALLOW not in shared.get(path, headers=FROM_APP).headers


@pytest.mark.parametrize("method", ["POST", "PUT", "PATCH", "DELETE"])
def test_a_listed_site_may_not_write(shared: TestClient, method: str) -> None:
    headers = {**PREFLIGHT, "Access-Control-Request-Method": method}
    assert shared.options(f"{API}/watchlists", headers=headers).status_code == 400


@pytest.mark.parametrize("origin", [APP, "*"])
def test_a_private_server_needs_a_key_and_allows_no_credentials(index: Index, origin: str) -> None:
    key = api_keys.add(index, "app", [], NOW.now.date())
    client = make_client(make_app(index, web_origins=(origin,), web_private=True))
    responses = [
        client.options(f"{API}/search", headers=PREFLIGHT),
        client.get(f"{API}/search", headers=FROM_APP),
        client.get(f"{API}/search", headers={**FROM_APP, "Authorization": f"Bearer {key}"}),
    ]
    assert [response.status_code for response in responses] == [200, 401, 200]
    assert [response.headers[ALLOW] for response in responses] == [origin] * 3
    assert not any("access-control-allow-credentials" in response.headers for response in responses)


@pytest.mark.usefixtures("frozen_rate_limits")
def test_a_listed_site_may_read_that_it_asks_too_often(sample_index: Index) -> None:
    client = make_client(make_app(sample_index, web_origins=(APP,), web_rate=0.1))
    *_, last = (client.get(f"{API}/health", headers=FROM_APP) for _ in range(3))
    assert last.status_code == 429
    assert last.headers[ALLOW] == APP


@pytest.mark.parametrize("prefix", ["", "/news"])
def test_the_api_is_shared_whether_or_not_the_proxy_strips_the_prefix(sample_index: Index, prefix: str) -> None:
    client = make_client(make_app(sample_index, web_origins=(APP,), web_address="https://site.example/news"))
    assert client.get(f"{prefix}{API}/health", headers=FROM_APP).headers[ALLOW] == APP


def test_a_listed_site_may_read_a_server_error(
    shared: TestClient, sample_index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sample_index, "search", lambda _: 1 / 0)
    response = shared.get(f"{API}/search", headers=FROM_APP)
    assert (response.status_code, response.headers[ALLOW]) == (500, APP)
