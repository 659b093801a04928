"""Pages below a path of another site."""

import re

import pytest

from aggregator.index import Index
from tests.support.web import make_app, make_client


@pytest.mark.parametrize("asked", ["", "/news"])
def test_all_links_and_redirects_lead_below_the_path_whether_the_proxy_takes_it_away_or_not(
    stocked: Index, asked: str
) -> None:
    client = make_client(make_app(stocked, web_address="https://site.example/news"))
    for path in ("/", "/search?q=boat", "/celebrities/odalys-merrowick", "/nothing"):
        page = client.get(f"{asked}{path}", headers={"accept-encoding": "identity"})
        links = re.findall(r'(?:href|src|action)="(/[^"]*)"', page.text)
        assert links
        assert all(link.startswith("/news/") for link in links)
        assert len(page.content) == int(page.headers["content-length"])
    for path, place in (
        ("/digests/2026-1-5", "/news/digests/2026-01-05"),
        ("/search/", "http://testserver/news/search"),
    ):
        assert client.get(f"{asked}{path}").headers["location"] == place
    headers = {"referer": "https://site.example/news/search?q=boat"}
    told = client.post(f"{asked}/reader", content="starred=%2Babc", headers=headers)
    assert told.status_code == 303
    assert told.headers["location"] == "/news/search?q=boat#e-abc"
    assert client.get(f"{asked}/style.css").status_code == 200


def test_a_path_that_only_begins_alike_stays(stocked: Index) -> None:
    client = make_client(make_app(stocked, web_address="https://site.example/s"))
    assert client.get("/search?q=boat").status_code == 200
