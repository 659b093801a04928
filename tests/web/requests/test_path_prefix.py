"""Serving the pages under a path prefix."""

import re

import pytest

from aggregator.index import Index
from tests.support.web import make_app, make_client


@pytest.mark.parametrize("prefix", ["", "/news"])
def test_links_and_redirects_have_the_prefix_whether_or_not_the_proxy_strips_it(
    sample_index: Index, prefix: str
) -> None:
    client = make_client(make_app(sample_index, web_address="https://site.example/news"))
    for path in ("/", "/search?q=boat", "/celebrities/odalys-merrowick", "/nothing"):
        page = client.get(f"{prefix}{path}", headers={"accept-encoding": "identity"})
        links = re.findall(r'(?:href|src|action)="(/[^"]*)"', page.text)
        assert links
        assert all(link.startswith("/news/") for link in links)
        assert len(page.content) == int(page.headers["content-length"])
    for path, location in (
        ("/digests/2026-1-5", "/news/digests/2026-01-05"),
        ("/search/", "/news/search"),
    ):
        assert client.get(f"{prefix}{path}").headers["location"] == location
    headers = {"referer": "https://site.example/news/search?q=boat"}
    response = client.post(f"{prefix}/reader", content="starred=%2Babc", headers=headers)
    assert response.status_code == 303
    assert response.headers["location"] == "/news/search?q=boat#e-abc"
    assert client.get(f"{prefix}/style.css").status_code == 200


def test_the_prefix_is_stripped_only_as_a_whole_segment(sample_index: Index) -> None:
    client = make_client(make_app(sample_index, web_address="https://site.example/s"))
    assert client.get("/search?q=boat").status_code == 200
