"""The pages of a search and of a celebrity."""

from urllib.parse import parse_qs, urlsplit

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.service.context import AppContext
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.web import (
    NOW,
    add_stories,
    get_page,
    get_text,
    list_headlines,
    make_app,
    make_app_from_context,
    make_client,
)


def test_a_search_marks_what_it_found_and_can_be_narrowed_and_widened(client: TestClient) -> None:
    page = get_page(client, "/search?q=lighthouse&site=quaystreet")
    assert {get_text(mark) for mark in page.cssselect("main mark")} == {"lighthouse"}
    (chip,) = page.cssselect(".chips a")
    assert get_text(chip) == "outlet quaystreet × (remove)"
    assert chip.get("href") == "/search?q=lighthouse"
    by_person = page.xpath("//ul[@aria-labelledby='by-celebrity']//a/@href")
    assert "/search?celebrity=hostile&q=lighthouse&site=quaystreet" in by_person


def test_a_name_in_the_words_is_a_chip_that_can_be_switched_off(client: TestClient) -> None:
    page = get_page(client, "/search?q=the+merrow+bakery")
    (chip,) = page.cssselect(".chips a")
    assert get_text(chip) == "the merrow: Odalys Merrowick × (search as ordinary words)"
    off = get_page(client, chip.get("href"))
    assert not off.cssselect(".chips a")
    assert len(list_headlines(off)) < len(list_headlines(page))


def test_a_search_goes_on_to_its_last_page(client: TestClient) -> None:
    first = get_page(client, "/search")
    (more,) = first.cssselect("a[rel=next]")
    second = get_page(client, more.get("href"))
    told = [*list_headlines(first), *list_headlines(second)]
    assert len(told) == len(set(told)) == 32
    assert not second.cssselect("a[rel=next]")


def test_a_query_that_cannot_be_read_is_said_to_be_taken_as_words(client: TestClient) -> None:
    page = get_page(client, '/search?q="lighthouse')
    assert "plain words" in get_text(page.cssselect(".note")[0])
    assert page.cssselect("#q")[0].get("value") == '"lighthouse'


def test_a_celebrity_has_a_chart_that_is_a_table_too(client: TestClient) -> None:
    page = get_page(client, "/celebrities/tavian-brightwater")
    (chart,) = page.cssselect("figure svg")
    assert len(chart.cssselect("rect")) == 30
    assert "30 stories in 30 days, 1 at most" in chart.get("aria-label")
    assert [get_text(row) for row in page.cssselect("figure tbody tr")][:1] == ["20 November 20261"]
    assert "Odalys Merrowick spouse" in [get_text(one) for one in page.cssselect("aside li")]
    assert page.cssselect("link[rel=alternate]")[0].get("href") == "/feeds/celebrities/tavian-brightwater.atom"


def test_a_celebrity_offers_alerts(client: TestClient) -> None:
    assert watch_query(client, "/celebrities/odalys-merrowick") == "about:odalys-merrowick"


def test_a_name_leads_to_its_page_or_to_a_choice(client: TestClient) -> None:
    one = client.get("/celebrities?name=The+Merrow")
    assert one.status_code == 307
    assert one.headers["location"] == "/celebrities/odalys-merrowick"
    assert len(get_page(client, "/celebrities?name=Odavian").cssselect("main li")) == 2
    unknown = get_page(client, "/celebrities?name=Odalis+Merowick", 404)
    assert [get_text(link) for link in unknown.cssselect("main li")] == ["Odalys Merrowick"]


@pytest.mark.parametrize(
    ("query", "names"),
    [
        ("The Merrow", ["Odalys Merrowick"]),
        ("odavian", ["Odalys Merrowick", "Tavian Brightwater"]),
        ("odalys merowick", ["Odalys Merrowick"]),
        ("bakery", []),
    ],
)
def test_a_search_for_a_name_leads_to_the_celebrity(client: TestClient, query: str, names: list[str]) -> None:
    page = get_page(client, f"/search?q={query}")
    assert [get_text(link) for link in page.cssselect("main .matched-people a")] == names


def test_a_known_name_without_a_story_is_not_called_misspelt(client: TestClient) -> None:
    (told,) = get_page(client, "/search?q=odalys merrowick&until=2001").cssselect("main .empty")
    assert get_text(told) == "We know that name, but no story matches this search."


def test_what_no_story_has_is_not_found_and_the_nearest_stand_apart(client: TestClient) -> None:
    page = get_page(client, "/search?q=%22bakery+lighthouse%22")
    assert "0 stories" in get_text(page.cssselect(".tabs")[0])
    assert get_text(page.cssselect(".note")[0]) == "Stories with “bakery lighthouse”."
    assert get_text(page.cssselect("h2.section")[0]) == "Closest matches"
    assert "Odalys Merrowick opens a bakery" in list_headlines(page)


def test_people_of_one_name_are_told_apart_by_what_they_do(stocked: Index) -> None:
    people = Gazetteer.of(
        [
            Entry.of("al-fenn", "Al Fenn", (), occupations=("actor",), fame=2),
            Entry.of(
                "al-fenn-2", "Al Fenn", (Alias("Al Fenn", frozenset({"music"})),), occupations=("singer",), fame=2
            ),
        ]
    )
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    page = get_page(
        make_client(make_app_from_context(AppContext(config, stocked, people, lambda: NOW))), "/search?q=al+fenn"
    )
    assert [get_text(one) for one in page.cssselect(".matched-people a")] == ["Al Fenn (actor)", "Al Fenn (singer)"]


def test_a_watch_that_the_page_offers_looks_for_what_the_page_was_narrowed_to(client: TestClient) -> None:
    path = "/search?q=bakery+or+boat&site=quaystreet&site=harbourpost&author=Perpetua+Lindgarth&since=2026-11-01"
    query = watch_query(client, path)
    assert query == '(bakery or boat) site:(quaystreet OR harbourpost) author:"Perpetua Lindgarth"'
    asked = client.get("/api/v1/search", params={"q": query, "since": "2026-11-01"}).json()
    assert asked["total"] == client.get(path.replace("/search", "/api/v1/search")).json()["total"] > 0


def watch_query(client: TestClient, path: str) -> str:
    """The query that "Alert me" on a page puts into the form for a watch."""
    link = get_page(client, path).cssselect("a[href^='/watches/new']")[0]
    return parse_qs(urlsplit(link.get("href")).query)["query"][0]


def test_the_query_for_an_alert_has_the_name_as_it_is_spelt(client: TestClient) -> None:
    assert watch_query(client, "/search?q=odalys merrowik") == "Odalys Merrowick"


def test_a_name_in_the_address_leads_to_the_celebrity(client: TestClient) -> None:
    for name in ("Odalys Merrowick", "Odalys-Merrowick"):
        assert client.get(f"/celebrities/{name}").headers["location"] == "/celebrities/odalys-merrowick"


def test_a_passage_that_begins_in_the_place_of_a_report_begins_after_it(index: Index) -> None:
    told = "A keeper of the old lighthouse, who has lit its lamp on each night since she was nineteen and never slept,"
    add_stories(
        index,
        [make_full_story(body=f"SANTA BRISA (Harbour Wire) — {told} denied it. {unique_body('wave')}", people=[])],
    )
    (passage,) = get_page(make_client(make_app(index)), "/search?q=keeper+denied").cssselect("article .excerpt")
    assert get_text(passage).startswith("A keeper of the old lighthouse")
