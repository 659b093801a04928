import pytest
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.testclient import TestClient
from starlette.types import Receive, Scope, Send

from aggregator.web.requests.forwarded import ForwardedMiddleware


async def echo(scope: Scope, receive: Receive, send: Send) -> None:
    """Answers with the address that was asked."""
    await PlainTextResponse(str(Request(scope).url))(scope, receive, send)


@pytest.mark.parametrize(
    ("client", "host", "address"),
    [
        ("127.0.0.1", "news.example", "https://news.example/feeds"),
        ("127.0.0.1", "news.example:8443, inner", "https://news.example:8443/feeds"),
        ("127.0.0.1", "news.example/<b>", "https://inner/feeds"),
        ("127.0.0.1", "", "https://inner/feeds"),
        ("198.51.100.7", "news.example", "http://inner/feeds"),
    ],
)
def test_only_a_trusted_proxy_says_which_host_was_asked(client: str, host: str, address: str) -> None:
    asked = TestClient(ForwardedMiddleware(echo), base_url="http://inner", client=(client, 50_000))
    headers = {"X-Forwarded-Host": host, "X-Forwarded-Proto": "https"}
    assert asked.get("/feeds", headers=headers).text == address


async def who(scope: Scope, receive: Receive, send: Send) -> None:
    """Answers with the address of the reader."""
    await PlainTextResponse(scope["client"][0])(scope, receive, send)


def test_readers_behind_a_proxy_are_told_apart(caplog: pytest.LogCaptureFixture) -> None:
    headers = {"X-Forwarded-For": "198.51.100.7, 10.1.2.3"}
    trusting = TestClient(ForwardedMiddleware(who, ("10.0.0.0/8",)), client=("10.4.5.6", 50_000))
    assert trusting.get("/", headers=headers).text == "198.51.100.7"
    other = TestClient(ForwardedMiddleware(who), client=("10.4.5.6", 50_000))
    assert [other.get("/", headers=headers).text for _ in range(2)] == ["10.4.5.6"] * 2
    assert caplog.text.count("add it to WEB_PROXIES") == 1
