from types import SimpleNamespace
from typing import Any

import pytest
from fastapi import HTTPException, Request

from aggregator.web.requests.origin import require_same_origin


def check_origin(headers: dict[str, str], web_address: str) -> None:
    raw = [(name.encode(), value.encode()) for name, value in {"host": "inner:8000", **headers}.items()]
    context: Any = SimpleNamespace(config=SimpleNamespace(web_address=web_address))
    require_same_origin(Request({"type": "http", "path": "/", "headers": raw}), context)


@pytest.mark.parametrize(
    "headers",
    [{}, {"sec-fetch-site": "same-origin"}, {"origin": "http://inner:8000"}, {"origin": "http://news.example"}],
)
def test_same_origin_and_non_browser_requests_are_accepted(headers: dict[str, str]) -> None:
    check_origin(headers, "http://news.example/gossip")


@pytest.mark.parametrize(
    "headers",
    [
        {"sec-fetch-site": "cross-site"},
        {"sec-fetch-site": "same-site", "origin": "http://inner:8000"},
        {"origin": "http://inner:8001"},
        {"origin": "null"},
        {"origin": "http://["},
    ],
)
def test_other_origins_are_rejected(headers: dict[str, str]) -> None:
    with pytest.raises(HTTPException, match="another site"):
        check_origin(headers, "")
