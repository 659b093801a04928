"""A card and the page behind it lead with the same story, and a story has one time on all pages."""

from datetime import timedelta

import pytest

from tests.support.newsroom import ODALYS
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, add_event, get_page, get_text, make_app, make_client

MAIN = "Odalys Merrowick opens a bakery on the quay"
LATER = "Inside the bakery of Odalys Merrowick, with its owls"


def make_report(id, title, age_hours, **fields):
    at = NOW.now - timedelta(hours=age_hours)
    fields = {"published": at, "first_seen": at, "published_confidence": 1.0, **fields}
    return make_story(id, title, unique_body(id), site=id, people=(ODALYS,), **fields)


def make_event_client(index, **fields):
    earlier = (make_report("quay", MAIN, 30), make_report("port", f"{MAIN} today", 29))
    add_event(index, *earlier, make_report("pier", LATER, 5, **fields))
    return make_client(make_app(index))


def read_heading(client, url):
    return get_text(get_page(client, url).cssselect("h1")[0])


@pytest.mark.parametrize("path", ["/", "/search?q=owls", "/celebrities?since=today", "/report?q=owls&since=today"])
def test_a_card_opens_a_page_with_its_headline(index, path):
    client = make_event_client(index)
    card = get_page(client, path).cssselect(".card")[0]
    assert get_text(card.cssselect("h2, h3, h4")[0]) == LATER
    assert read_heading(client, card.cssselect("a[href^='/clusters/']")[0].get("href")) == LATER


def test_an_unknown_story_leaves_the_main_headline(index):
    client = make_event_client(index)
    assert read_heading(client, "/clusters/quay?story=nothing") == read_heading(client, "/clusters/quay") != LATER


def test_an_old_id_of_the_event_keeps_the_story(index):
    response = make_event_client(index).get("/clusters/port?story=pier")
    assert response.headers["location"] == "/clusters/quay?story=pier"


@pytest.mark.parametrize(
    "fields",
    [{"published": NOW.now - timedelta(hours=1)}, {"first_seen": NOW.now, "published_confidence": 0.4}],
    ids=["dated after it was seen", "guessed"],
)
def test_a_story_has_one_time_on_all_pages(index, fields):
    client = make_event_client(index, **fields)
    places = {"/": ".card", "/search?q=owls": ".card", "/stories/pier": ".opener", "/clusters/quay": "#s-pier"}
    times = {get_page(client, path).cssselect(f"{place} time")[0].get("datetime") for path, place in places.items()}
    assert times == {(NOW.now - timedelta(hours=5)).isoformat()}
