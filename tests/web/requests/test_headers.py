import pytest
from starlette.testclient import TestClient

from aggregator.web.requests.headers import SECURITY_HEADERS

PATHS = ("/", "/api/v1/search", "/feeds/search.atom", "/style.css")


@pytest.mark.parametrize("path", [*PATHS, "/nowhere", "/api/v1/nowhere"])
def test_every_response_has_the_security_headers(client: TestClient, path: str) -> None:
    headers = client.get(path).headers
    assert {name: headers.get(name) for name in SECURITY_HEADERS} == SECURITY_HEADERS


@pytest.mark.parametrize("path", PATHS)
def test_a_matching_etag_returns_304(client: TestClient, path: str) -> None:
    first = client.get(path)
    etag = first.headers["etag"]
    for validator in (etag, etag.removeprefix("W/"), f'"other", {etag}', "*"):
        response = client.get(path, headers={"If-None-Match": validator})
        assert response.status_code == 304
        assert response.content == b""
        assert response.headers["etag"] == etag
    assert client.get(path, headers={"If-None-Match": '"other"'}).content == first.content


def test_etags_differ_between_responses_and_errors_have_none(client: TestClient) -> None:
    assert client.get("/api/v1/search?q=bakery").headers["etag"] != client.get("/api/v1/search?q=race").headers["etag"]
    assert "etag" not in client.get("/api/v1/nowhere").headers


@pytest.mark.parametrize("path", PATHS)
def test_head_is_get_without_a_body(client: TestClient, path: str) -> None:
    full, head = client.get(path), client.head(path)
    assert head.status_code == 200
    assert head.content == b""
    assert head.headers["etag"] == full.headers["etag"]


def test_a_large_response_is_compressed_if_the_client_accepts_gzip(client: TestClient) -> None:
    compressed = client.get("/", headers={"Accept-Encoding": "gzip"})
    plain = client.get("/", headers={"Accept-Encoding": "identity"})
    assert compressed.headers["content-encoding"] == "gzip"
    assert "content-encoding" not in plain.headers
    assert compressed.text == plain.text
    assert int(compressed.headers["content-length"]) < len(plain.content) / 2
