"""A person's heading stands only over the stories with their tag, and the others with the name stay within reach."""

from datetime import timedelta
from urllib.parse import unquote

import pytest

from aggregator.config import Config
from aggregator.model import TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.web.context import AppContext
from aggregator.web.html import pages
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import make_story, unique_body
from tests.support.web import (
    NOW,
    SHIPPED,
    get_json,
    get_page,
    get_text,
    list_headlines,
    list_menu,
    list_titles,
    make_app_from_context,
    make_client,
)

NAMES = {"ada-quillby": "Ada Quillby", "vermilion": "Vermilion", "milo-tarn": "Milo Tarn"}
HERS = ["Ada Quillby buys a lighthouse", "Ada Quillby sells a boat", "Ada Quillby meets Milo Tarn"]
NAMESAKES = "Farmer Ada Quillby grows a marrow beside Milo Tarn"
SINGERS = "Vermilion records an album"
REPORTS = (  # the headline, its tags and its outlet
    (HERS[0], ["ada-quillby"], "quay"),
    (HERS[1], ["ada-quillby"], "port"),
    (HERS[2], ["ada-quillby", "milo-tarn"], "port"),
    (NAMESAKES, ["milo-tarn"], "farm"),
    (SINGERS, ["vermilion"], "quay"),
    ("A hotel paints its door vermilion", [], "port"),
    ("A vermilion gown turns heads", [], "port"),
)


def make_report(number, title, ids, site):
    id, at = f"s{number}", NOW.now - timedelta(hours=number + 1)
    people = tuple(TaggedPerson(person, NAMES[person], "about", 1.0) for person in ids)
    return make_story(id, title, unique_body(id), site=site, published=at, first_seen=at, people=people, cluster=id)


@pytest.fixture(scope="module", params=BACKENDS)
def client(request, tmp_path_factory):
    gazetteer = Gazetteer.of([Entry.of(id, name, (), fame=3, source=SHIPPED) for id, name in NAMES.items()])
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    stories = [make_report(number, *report) for number, report in enumerate(REPORTS)]
    with open_filled_index(stories, request, tmp_path_factory) as index:
        yield make_client(make_app_from_context(AppContext(config, index, gazetteer, lambda: NOW)))


def read_heading(page):
    return "".join(page.xpath("//h1/a/text()"))


def read_count(page):
    return get_text(page.cssselect(".bar > .count")[0])


def follow(client, page, text):
    (link,) = page.xpath("//a[normalize-space(.)=$text]/@href", text=text)
    return get_page(client, link)


@pytest.mark.parametrize("words", ["Ada+Quillby", "ada+quilby", "%23AdaQuillby", "news+on+Ada+Quillby+in+2026"])
def test_a_heading_has_the_tagged_stories_and_a_link_to_the_others(client, words):
    page = get_page(client, f"/search?q={words}")
    assert (read_heading(page), read_count(page)) == ("Ada Quillby", "3 stories")
    assert sorted(list_headlines(page)) == sorted(HERS)
    others = follow(client, page, "Show 1 story")
    assert (read_heading(others), list_headlines(others)) == ("", [NAMESAKES])
    assert "without Ada Quillby" not in get_text(others)


def test_a_heading_has_what_the_api_finds_for_the_id(client):
    found = get_json(client, "/search", celebrity="ada-quillby", sort="relevance")
    assert list_headlines(get_page(client, "/search?q=Ada+Quillby")) == list_titles(found)


def test_a_name_that_is_mostly_a_word_gets_no_heading_but_a_link_to_the_tagged_stories(client):
    page = get_page(client, "/search?q=Vermilion")
    assert read_count(page) == "3 stories"
    assert not page.cssselect("h1 a, .follow, a[href^='/report?celebrity']")
    assert page.cssselect(".understood a[href='/celebrities/vermilion']")
    tagged = follow(client, page, "Show the 1 story tagged with Vermilion")
    assert (read_heading(tagged), list_headlines(tagged)) == ("Vermilion", [SINGERS])


def test_a_word_gets_the_heading_if_a_filter_leaves_only_tagged_stories(client):
    assert read_heading(get_page(client, "/search?q=Vermilion&site=quay")) == "Vermilion"


def test_a_filter_that_leaves_no_tagged_story_keeps_the_heading_and_the_link(client):
    page = get_page(client, "/search?q=Ada+Quillby&site=farm")
    assert (read_heading(page), read_count(page)) == ("Ada Quillby", "0 stories")
    assert NAMESAKES not in get_text(page)
    assert list_headlines(follow(client, page, "Show 1 story")) == [NAMESAKES]


def test_the_closest_matches_under_a_heading_are_tagged_too(client):
    assert list_headlines(get_page(client, "/search?q=Vermilion&until=2026-01-01")) == [SINGERS]


def test_the_link_to_a_companion_finds_as_many_stories_as_it_says(client):
    companions = follow(client, get_page(client, "/search?q=Ada+Quillby"), "1 with Milo Tarn")
    assert list_headlines(companions) == [HERS[2]]


def test_a_later_page_continues_the_tagged_stories(client, monkeypatch):
    monkeypatch.setattr(pages, "RESULTS_PER_PAGE", 2)
    first = get_page(client, "/search?q=Ada+Quillby")
    second = follow(client, first, "More stories")
    assert sorted([*list_headlines(first), *list_headlines(second)]) == sorted(HERS)
    assert (read_heading(second), read_count(second)) == ("Ada Quillby", "3 stories")
    assert not second.cssselect(".chips")


def test_a_cursor_of_another_search_is_refused(client, monkeypatch):
    monkeypatch.setattr(pages, "RESULTS_PER_PAGE", 2)
    (link,) = get_page(client, "/search?q=Ada+Quillby").xpath("//a[@rel='next']/@href")
    assert {client.get(link.replace("Ada+Quillby", words)).status_code for words in ("Vermilion", "boat")} == {400}


@pytest.mark.parametrize(
    ("words", "content", "note"),
    [
        ("Ada Quillby", "tagged stories", "The download has only stories that are tagged with Ada Quillby."),
        ("Vermilion", "stories with the name", "The download has stories with the name Vermilion, whoever"),
    ],
)
def test_a_download_has_the_stories_of_its_page_and_says_which(client, words, content, note):
    page = get_page(client, f"/search?q={words}")
    download = client.get(list_menu(page, "Export")["JSON Lines"])
    assert len(download.text.splitlines()) == 3
    assert unquote(download.headers["Content-Disposition"]).endswith(f"{words} ({content}).jsonl")
    assert note in get_text(page)


def test_the_api_a_feed_and_a_download_by_name_still_match_the_printed_name(client):
    assert NAMESAKES in list_titles(get_json(client, "/search", q="Ada Quillby"))
    download = client.get("/search.csv?q=Ada+Quillby")
    assert NAMESAKES in download.text
    assert "whoever or whatever is meant" in download.headers["Search-Notes"]
    (feed,) = get_page(client, "/search?q=Ada+Quillby").xpath("//a[.='JSON Feed']/@href")
    assert NAMESAKES in client.get(feed).text
