from dataclasses import replace
from datetime import UTC, datetime, timedelta

import feedparser
import pytest
import time_machine
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Absence, Notice
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, make_full_story
from tests.support.web import END_OF_BODY, HOSTILE, add_stories, make_app, make_client


@pytest.mark.parametrize("form", ["atom", "rss"])
def test_a_feed_has_the_newest_stories_with_an_excerpt_and_the_outlets_link(client: TestClient, form: str) -> None:
    response = client.get(f"/feeds/celebrities/odalys-merrowick.{form}")
    assert response.headers["content-type"] == f"application/{form}+xml; charset=utf-8"
    feed = feedparser.parse(response.content)
    assert not feed.bozo
    assert feed.feed.title == "Odalys Merrowick · celebrity news"
    hostile, bakery = feed.entries
    assert hostile.title == HOSTILE
    assert bakery.title == "Odalys Merrowick opens a bakery"
    assert bakery.link == "https://www.quaystreet.example/celebrity/bakery"
    assert bakery.summary.startswith("Odalys Merrowick opened a small bakery")
    assert bakery.id.startswith("urn:celebrity-aggregator:story:")
    assert bakery.published_parsed[:5] == (2026, 11, 20, 12, 0)
    assert "<script>" not in response.text
    assert END_OF_BODY not in response.text


def test_an_entry_begins_with_the_note_of_its_outlet(index: Index) -> None:
    note = "Editor's note: We no longer stand by this story."
    add_stories(index, [replace(make_full_story(), notices=(Notice("update", note),))])
    (item,) = make_client(make_app(index)).get("/feeds/search.json").json()["items"]
    assert item["content_text"].startswith(f"Note by its outlet: “{note}”")


def test_a_search_is_available_as_a_json_feed(client: TestClient) -> None:
    response = client.get("/feeds/search.json?q=race&since=2026-11-18&sort=relevance")
    assert response.headers["content-type"] == "application/feed+json; charset=utf-8"
    feed = response.json()
    assert feed["version"] == "https://jsonfeed.org/version/1.1"
    assert [item["title"] for item in feed["items"]] == ["Day 1 of the boat race", "Day 2 of the boat race"]
    assert feed["home_page_url"] == "http://testserver/search?q=race&since=2026-11-18&sort=relevance"
    assert datetime.fromisoformat(feed["items"][0]["date_published"]) == datetime(2026, 11, 19, 12, tzinfo=UTC)


@pytest.mark.parametrize("path", ["/feeds/search.{}?q=race", "/feeds/search.{}?q=zeppelin"])
@pytest.mark.parametrize("form", ["atom", "rss", "json"])
def test_an_unchanged_feed_returns_304(client: TestClient, path: str, form: str) -> None:
    headers = client.get(path.format(form)).headers
    with time_machine.travel(timedelta(hours=1)):
        for validators in ({"If-None-Match": headers["etag"]}, {"If-Modified-Since": headers["last-modified"]}):
            assert client.get(path.format(form), headers=validators).status_code == 304


@pytest.mark.parametrize("date", ["Thu, 19 Nov 2026 12:00:00 GMT", "yesterday", "Thu, 19 Nov 2026 12:00:00 -0000"])
def test_an_older_or_invalid_if_modified_since_returns_the_feed(client: TestClient, date: str) -> None:
    assert client.get("/feeds/search.atom", headers={"If-Modified-Since": date}).status_code == 200


@pytest.mark.parametrize("form", ["atom", "rss", "json"])
def test_a_feed_names_the_outlet_and_links_to_the_picture(index: Index, form: str) -> None:
    add_stories(index, [replace(make_full_story(), publisher="Quay & Street", image="https://cdn.example/boat.webp")])
    text = make_client(make_app(index)).get(f"/feeds/search.{form}").text
    assert ("Quay & Street" if form == "json" else "Quay &amp; Street") in text
    assert "https://cdn.example/boat.webp" in text


def test_feed_links_use_the_web_address_setting(sample_index: Index) -> None:
    client = make_client(make_app(sample_index, web_address="https://news.example/stars/"))
    feed = client.get("/feeds/search.json?q=race").json()
    assert feed["home_page_url"] == "https://news.example/stars/search?q=race"
    assert feed["feed_url"] == "https://news.example/stars/feeds/search.json?q=race"


@pytest.mark.parametrize("form", ["atom", "rss", "json"])
def test_control_characters_are_removed_from_feeds(index: Index, form: str) -> None:
    add_stories(
        index,
        [make_full_story("odd", title="A\x00 bell\x07 \u202eturned \ufffe", authors=["\x1b[31mRed"], published=None)],
    )
    response = make_client(make_app(index)).get(f"/feeds/search.{form}")
    assert response.status_code == 200
    assert not set(response.text) & {"\x00", "\x07", "\x1b", "\u202e"}
    if form != "json":
        assert not feedparser.parse(response.content).bozo


def test_a_search_without_results_is_an_empty_feed_and_an_invalid_path_an_error(client: TestClient) -> None:
    assert feedparser.parse(client.get("/feeds/search.atom?q=zeppelin").content).entries == []
    for path, status in (("/feeds/celebrities/nobody.rss", 404), ("/feeds/search.pdf", 422)):
        response = client.get(path)
        assert response.status_code == status
        assert response.headers["content-type"] == "application/problem+json"


RECHECK = {"fetched": NOON + 3 * HOUR}
REWRITE = RECHECK | {"title": "Odalys Merrowick opens no bakery", "text_hash": "rewritten"}
GONE = {"absences": (Absence(NOON + HOUR, "http 410"),)}


@pytest.mark.parametrize(
    ("before", "after", "status"),
    [
        pytest.param({}, RECHECK, 304, id="unchanged"),
        pytest.param({}, REWRITE, 200, id="rewritten"),
        pytest.param({"updated": NOON + 9 * HOUR}, REWRITE, 200, id="rewritten before its declared update"),
        pytest.param({}, RECHECK | {"notices": (Notice("retraction", "We retract this."),)}, 200, id="retracted"),
        pytest.param({}, GONE, 200, id="removed"),
        pytest.param(GONE, RECHECK, 200, id="restored"),
    ],
)
def test_a_feed_is_modified_by_a_change_that_the_outlet_does_not_date(index, before, after, status):
    story = replace(make_full_story(), **before)
    add_stories(index, [story])
    client = make_client(make_app(index))
    condition = {"If-Modified-Since": client.get("/feeds/search.atom").headers["last-modified"]}
    add_stories(index, [replace(story, **after)])
    assert client.get("/feeds/search.atom", headers=condition).status_code == status
