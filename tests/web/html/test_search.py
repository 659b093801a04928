"""The pages of a search and of a celebrity."""

from urllib.parse import parse_qs, urlsplit

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.web.context import AppContext
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.web import (
    NOW,
    SHIPPED,
    add_stories,
    get_page,
    get_text,
    list_headlines,
    list_menu,
    make_app,
    make_app_from_context,
    make_client,
)


def test_a_search_highlights_matches_and_has_links_to_add_and_remove_filters(client: TestClient) -> None:
    page = get_page(client, "/search?q=lighthouse&site=quaystreet")
    assert {get_text(mark) for mark in page.cssselect("main mark")} == {"lighthouse"}
    assert list_menu(page, "quaystreet")["All outlets"] == "/search?q=lighthouse"
    by_person = page.xpath("//aside//a/@href")
    assert "/search?celebrity=hostile&q=lighthouse&site=quaystreet" in by_person


def test_a_name_in_the_query_is_explained_and_can_be_switched_off(client: TestClient) -> None:
    page = get_page(client, "/search?q=the+merrow+bakery")
    (line,) = page.cssselect(".understood")
    assert "Showing Odalys Merrowick for “the merrow”. Search the words" in get_text(line)
    literal_page = get_page(client, line.find("a").get("href"))
    assert "Showing" not in get_text(literal_page)
    assert len(list_headlines(literal_page)) < len(list_headlines(page))


def test_search_results_are_paginated(client: TestClient) -> None:
    first = get_page(client, "/search")
    (more,) = first.cssselect("a[rel=next]")
    second = get_page(client, more.get("href"))
    headlines = [*list_headlines(first), *list_headlines(second)]
    assert len(headlines) == len(set(headlines)) == 32
    assert not second.cssselect("a[rel=next]")


def test_a_query_with_a_syntax_error_is_searched_as_plain_words_with_a_note(client: TestClient) -> None:
    page = get_page(client, '/search?q="lighthouse')
    assert "plain words" in get_text(page.cssselect(".understood")[0])
    assert page.cssselect("#q")[0].get("value") == '"lighthouse'


def test_a_celebrity_page_has_a_chart_and_a_table_of_its_data(client: TestClient) -> None:
    page = get_page(client, "/celebrities/tavian-brightwater")
    (chart,) = page.cssselect("figure svg")
    assert len(chart.cssselect("rect")) == 30
    assert "30 stories in 30 days, 1 at most" in chart.get("aria-label")
    assert [get_text(row) for row in page.cssselect("figure tbody tr")][:1] == ["20 November 20261"]
    assert "Odalys Merrowick listed as spouse" in [get_text(item) for item in page.cssselect("aside li")]
    assert page.cssselect("link[rel=alternate]")[0].get("href") == "/feeds/celebrities/tavian-brightwater.atom"


def test_a_celebrity_page_offers_alerts(client: TestClient) -> None:
    assert get_watch_query(client, "/celebrities/odalys-merrowick") == "about:odalys-merrowick"


def test_a_name_redirects_to_its_page_or_lists_the_candidates(client: TestClient) -> None:
    response = client.get("/celebrities?name=The+Merrow")
    assert response.status_code == 307
    assert response.headers["location"] == "/celebrities/odalys-merrowick"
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
    assert [get_text(link) for link in page.cssselect("h1 a, .matched-people a")] == names


def test_a_known_name_without_results_is_not_reported_as_misspelt(client: TestClient) -> None:
    (notice,) = get_page(client, "/search?q=odalys merrowick&until=2001").cssselect("main .empty")
    assert get_text(notice) == "We know that name, but no story matches this search."


def test_a_phrase_without_results_shows_the_closest_matches_separately(client: TestClient) -> None:
    page = get_page(client, "/search?q=%22bakery+lighthouse%22")
    assert "0 stories" in get_text(page.cssselect(".bar > .count")[0])
    assert get_text(page.cssselect(".understood")[0]) == "Stories with “bakery lighthouse”."
    assert get_text(page.cssselect(".rubric h2")[0]) == "Closest matches"
    assert "Odalys Merrowick opens a bakery" in list_headlines(page)


def test_people_with_the_same_name_are_shown_with_their_occupations(sample_index: Index) -> None:
    people = Gazetteer.of(
        [
            Entry.of("al-fenn", "Al Fenn", (), occupations=("actor",), fame=2, source=SHIPPED),
            Entry.of(
                "al-fenn-2",
                "Al Fenn",
                (Alias("Al Fenn", frozenset({"music"})),),
                occupations=("singer",),
                fame=2,
                source=SHIPPED,
            ),
        ]
    )
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    page = get_page(
        make_client(make_app_from_context(AppContext(config, sample_index, people, lambda: NOW))), "/search?q=al+fenn"
    )
    assert [get_text(link) for link in page.cssselect(".matched-people a")] == ["Al Fenn (actor)", "Al Fenn (singer)"]


def test_the_offered_watch_includes_the_filters_of_the_search(client: TestClient) -> None:
    path = "/search?q=bakery+or+boat&site=quaystreet&site=harbourpost&author=Perpetua+Lindgarth&since=2026-11-01"
    query = get_watch_query(client, path)
    assert query == '(bakery or boat) site:(quaystreet OR harbourpost) author:"Perpetua Lindgarth"'
    result = client.get("/api/v1/search", params={"q": query, "since": "2026-11-01"}).json()
    assert result["total"] == client.get(path.replace("/search", "/api/v1/search")).json()["total"] > 0


def get_watch_query(client: TestClient, path: str) -> str:
    """Return the query that the page's "Alert me" link passes to the watch form."""
    link = get_page(client, path).cssselect("a[href^='/watches/new']")[0]
    return parse_qs(urlsplit(link.get("href")).query)["query"][0]


def test_the_query_for_an_alert_has_the_corrected_spelling(client: TestClient) -> None:
    assert get_watch_query(client, "/search?q=odalys merrowik") == "(odalys merrowik) OR (Odalys Merrowick)"


def test_a_name_in_the_url_redirects_to_the_celebrity(client: TestClient) -> None:
    for name in ("Odalys Merrowick", "Odalys-Merrowick"):
        assert client.get(f"/celebrities/{name}").headers["location"] == "/celebrities/odalys-merrowick"


def test_an_excerpt_skips_the_dateline(index: Index) -> None:
    opening = (
        "A keeper of the old lighthouse, who has lit its lamp on each night since she was nineteen and never slept,"
    )
    add_stories(
        index,
        [make_full_story(body=f"SANTA BRISA (Harbour Wire) — {opening} denied it. {unique_body('wave')}", people=[])],
    )
    (passage,) = get_page(make_client(make_app(index)), "/search?q=keeper+denied").cssselect("article .excerpt")
    assert get_text(passage).startswith("A keeper of the old lighthouse")
