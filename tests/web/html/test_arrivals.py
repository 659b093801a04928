"""What is new since a reader's last visit goes by when we found a story."""

from datetime import datetime, timedelta
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Fetch, PageRecord, Story
from tests.support.newsroom import ODALYS
from tests.support.stories import make_story
from tests.support.web import NOW, get_page, get_text, list_headlines, make_app, make_client

VISIT = NOW.now - timedelta(hours=2)


def after_visit(hours: float) -> datetime:
    return VISIT + timedelta(hours=hours)


def make_arrival(id: str, published_h: float | None, found_h: float, **fields: Any) -> Story:
    """The times are hours after the visit. The story was last fetched an hour after the visit."""
    published = None if published_h is None else after_visit(published_h)
    times = {"published": published, "first_seen": after_visit(found_h), "fetched": after_visit(1)}
    return make_story(id, f"Odalys Merrowick buys {id}", cluster=id, people=(ODALYS,), **(times | fields))


def come_back(index: Index, *stories: Story, **lists: str) -> TestClient:
    index.load(stories)
    index.refresh()
    client = make_client(make_app(index))
    client.post("/reader", data={"starred": "+other", **lists})
    client.headers["cookie"] = f"reader={client.cookies['reader']}; visit=0-{int(VISIT.timestamp())}"
    return client


def find_link(client: TestClient, text: str) -> str:
    (link,) = get_page(client, "/").xpath(f"//a[text()='{text}']/@href")
    return str(link)


IMPORT = (Fetch(after_visit(1), "", source="import"),)


@pytest.mark.parametrize(
    ("story", "is_new"),
    [
        pytest.param(make_arrival("oars", 0.5, 1), True, id="published since"),
        pytest.param(make_arrival("oars", -0.5, 1), True, id="found by the next crawl"),
        pytest.param(make_arrival("oars", -0.5, 1, site="added"), True, id="recent at a new site"),
        pytest.param(make_arrival("oars", -50, 1), True, id="found after an outage"),
        pytest.param(make_arrival("oars", None, 1), True, id="undated"),
        pytest.param(make_arrival("oars", -3, -2), False, id="rechecked"),
        pytest.param(make_arrival("oars", 1, -2), False, id="dated after it was found"),
        pytest.param(make_arrival("oars", -50, 1, site="added"), False, id="old at a new site"),
        pytest.param(make_arrival("oars", None, 1, site="added"), False, id="undated at a new site"),
        pytest.param(make_arrival("oars", -50, 1, fetches=IMPORT), False, id="old and imported"),
        pytest.param(make_arrival("oars", -200, 1), False, id="over a week old"),
    ],
)
def test_a_story_is_new_if_it_was_found_since_and_did_not_come_in_bulk(
    index: Index, story: Story, is_new: bool
) -> None:
    index.put_pages(
        [
            PageRecord("https://tattle.example/first", "tattle", first_seen=after_visit(-1000)),
            PageRecord("https://added.example/first", "added", first_seen=after_visit(1)),
        ]
    )
    client = come_back(index, story)
    assert list_headlines(get_page(client, find_link(client, "Since your last visit"))) == [story.title] * is_new


def test_after_days_away_both_the_late_and_the_later_stories_are_new(index: Index) -> None:
    stories = make_arrival("oars", -75, -74), make_arrival("rope", -73, -71), make_arrival("sails", -5, -4)
    page = get_page(come_back(index, *stories), f"/?found_since={after_visit(-72):%Y-%m-%dT%H:%MZ}")
    assert get_text(page.cssselect("h1")[0]) == "Found since Tuesday, 17 November, 18:00 UTC"
    assert list_headlines(page) == [stories[2].title, stories[1].title]


def test_since_still_goes_by_the_date_and_takes_precedence(index: Index) -> None:
    client = come_back(index, make_arrival("oars", -0.5, 1))
    assert list_headlines(get_page(client, "/?since=2+hours+ago&found_since=2+hours+ago")) == []
    assert client.get("/?found_since=cabbage").status_code == 400


def test_the_number_of_new_events_is_that_of_the_list_which_it_opens(index: Index) -> None:
    one_thread = [make_arrival(f"boat{n}", -0.5, 1, thread="boats") for n in range(7)]
    client = come_back(index, *one_thread, make_arrival("old", -3, -2), make_arrival("hat", 0.5, 1), muted="+hat")
    assert len(list_headlines(get_page(client, find_link(client, "7 new")))) == 7


def test_the_news_of_followed_people_has_what_was_found_late(index: Index) -> None:
    client = come_back(index, make_arrival("oars", -0.5, 1), make_arrival("rope", -3, -2), follows=f"+{ODALYS.id}")
    assert [get_text(link) for link in get_page(client, "/").cssselect(".yours h3 a")] == ["Odalys Merrowick buys oars"]
