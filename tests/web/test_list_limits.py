"""A request can't make a page work through a list of any length."""

from datetime import date

import pytest
from lxml import html
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.manage.draft_form import read_changes
from aggregator.web.requests.forms import SubmittedForm
from aggregator.web.requests.parameters import MAX_VALUES
from tests.support.newsroom import make_full_story
from tests.support.web import add_stories, make_app, make_client


def test_the_number_of_changed_fields_of_a_draft_is_limited(index: Index) -> None:
    values = {}
    for number in range(300):
        values[f"shown-note-{number}"] = ["="]
        values[f"note-{number}"] = ["Check this."]
    assert len(read_changes(index, date(2026, 11, 20), SubmittedForm(values))) == 200


def test_the_number_of_happenings_on_the_front_page_is_limited(client: TestClient) -> None:
    response = client.get("/", params={"happening": ["married"] * (MAX_VALUES + 1)})
    assert response.is_client_error
    assert f"at most {MAX_VALUES}" in response.text


def test_an_overlong_token_of_a_feed_is_rejected(client: TestClient) -> None:
    response = client.get(f"/feeds/watches/{'a' * 65}.atom")
    assert response.is_client_error
    assert "at most 64" in response.text


def test_the_link_to_an_outlet_with_very_many_sites_can_be_opened(
    index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    add_stories(index, [make_full_story(site="quay0")])
    sites = [f"quay{number}" for number in range(MAX_VALUES + 1)]
    monkeypatch.setattr("aggregator.web.views.searches.outlets._sites_by_name", lambda context: {"quay": sites})
    client = make_client(make_app(index))
    page = html.fromstring(client.get("/search?q=quay bakery").text)
    (link,) = page.cssselect("a[href*='site=quay1']")
    assert client.get(link.attrib["href"]).status_code == 200
