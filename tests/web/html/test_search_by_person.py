"""The results for a person: their order, passing mentions, and the stories that a card stands for."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index, open_index
from tests.support.newsroom import ODALYS
from tests.support.own_news import LATER_MENTION, OWN_STORY, SENTENCE
from tests.support.watches import make_outlet_story
from tests.support.web import (
    add_event,
    add_stories,
    get_json,
    get_page,
    get_text,
    list_headlines,
    list_titles,
    make_app,
    make_client,
)

OWN_FIRST = [OWN_STORY.title, LATER_MENTION.title]


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        add_stories(index, [OWN_STORY, LATER_MENTION])
        yield index


@pytest.fixture
def client(index: Index) -> TestClient:
    return make_client(make_app(index))


@pytest.mark.parametrize(
    "query", [f"celebrity={ODALYS.id}", "q=the+merrow", "celebrity=Ida+Umber", "q=Ida+Umber", "q=the+merrow+OR+tavi+b"]
)
def test_a_mention_comes_last_says_so_and_is_hidden_by_one_click(client: TestClient, query: str) -> None:
    page = get_page(client, f"/search?{query}")
    assert list_headlines(page) == OWN_FIRST
    assert list(map(get_text, page.cssselect("article:last-of-type .excerpt, .mention"))) == [
        SENTENCE,
        "Mentioned in the text",
    ]
    (link,) = page.xpath("//a[.='No passing mentions']/@href")
    assert list_headlines(get_page(client, link)) == [OWN_STORY.title]


def test_the_chip_brings_the_mentions_back(client: TestClient) -> None:
    page = get_page(client, f"/search?q=the+merrow&about={ODALYS.id}")
    (link,) = page.xpath("//ul[@class='chips']//a[starts-with(., 'about')]/@href")
    assert list_headlines(get_page(client, link)) == OWN_FIRST


def test_an_empty_result_offers_the_mentions(client: TestClient) -> None:
    (link,) = get_page(client, f"/search?q=fair&about={ODALYS.id}").xpath("//a[.='Include passing mentions']/@href")
    assert list_headlines(get_page(client, link)) == [LATER_MENTION.title]


def test_about_an_unlisted_person_is_described(client: TestClient) -> None:
    assert get_json(client, "/search", q='about:"Ida Umber"')["meaning"] == "Stories about “Ida Umber”."


def test_the_api_keeps_the_date_order_by_default(client: TestClient) -> None:
    assert list_titles(get_json(client, "/search", celebrity=ODALYS.id)) == OWN_FIRST[::-1]
    assert list_titles(get_json(client, "/search", celebrity=ODALYS.id, sort="relevance")) == OWN_FIRST


def test_a_reader_is_not_offered_to_add_a_person(client: TestClient) -> None:
    assert "Add this person" not in get_text(get_page(client, "/search?q=Ida+Umber"))


@pytest.mark.parametrize("path", [f"/search?celebrity={ODALYS.id}", f"/celebrities/{ODALYS.id}"])
@pytest.mark.parametrize("site", ["quay", "port"])
def test_a_card_leads_to_an_outlets_further_stories(client: TestClient, index: Index, path: str, site: str) -> None:
    others = [make_outlet_story(site, slug=verb, title=f"Odalys Merrowick {verb}") for verb in ("sings", "sails")]
    add_event(index, OWN_STORY, *others)
    (link,) = get_page(client, path).xpath("//a[text()='Details'][starts-with(@href, '/clusters/')]/@href")
    assert len(get_page(client, link).cssselect(".rail > .card")) == 3
