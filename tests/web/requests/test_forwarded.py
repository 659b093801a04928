import pytest
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.testclient import TestClient
from starlette.types import Receive, Scope, Send

from aggregator.web.requests.forwarded import ForwardedMiddleware


async def echo_url(scope: Scope, receive: Receive, send: Send) -> None:
    await PlainTextResponse(str(Request(scope).url))(scope, receive, send)


@pytest.mark.parametrize(
    ("peer_ip", "host", "expected_url"),
    [
        ("127.0.0.1", "news.example", "https://news.example/feeds"),
        ("127.0.0.1", "news.example:8443, inner", "https://news.example:8443/feeds"),
        ("127.0.0.1", "news.example/<b>", "https://inner/feeds"),
        ("127.0.0.1", "", "https://inner/feeds"),
        ("198.51.100.7", "news.example", "http://inner/feeds"),
    ],
)
def test_forwarded_host_and_scheme_are_used_only_from_a_trusted_proxy(
    peer_ip: str, host: str, expected_url: str
) -> None:
    client = TestClient(ForwardedMiddleware(echo_url), base_url="http://inner", client=(peer_ip, 50_000))
    headers = {"X-Forwarded-Host": host, "X-Forwarded-Proto": "https"}
    assert client.get("/feeds", headers=headers).text == expected_url


async def echo_client_ip(scope: Scope, receive: Receive, send: Send) -> None:
    await PlainTextResponse(scope["client"][0])(scope, receive, send)


def test_the_client_ip_is_read_only_from_a_trusted_proxy(caplog: pytest.LogCaptureFixture) -> None:
    headers = {"X-Forwarded-For": "198.51.100.7, 10.1.2.3"}
    trusting = TestClient(ForwardedMiddleware(echo_client_ip, ("10.0.0.0/8",)), client=("10.4.5.6", 50_000))
    assert trusting.get("/", headers=headers).text == "198.51.100.7"
    untrusting = TestClient(ForwardedMiddleware(echo_client_ip), client=("10.4.5.6", 50_000))
    assert [untrusting.get("/", headers=headers).text for _ in range(2)] == ["10.4.5.6"] * 2
    assert caplog.text.count("add it to WEB_PROXIES") == 1
