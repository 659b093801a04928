"""The heading of a search and the menus above its results, on both indexes."""

from datetime import timedelta
from unittest.mock import patch

import pytest

from aggregator.config import Config
from aggregator.model import TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.web.context import AppContext
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.newsroom import NOON
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, get_page, get_text, list_headlines, list_menu, make_app_from_context, make_client

NAMES = {"ada-quillby": "Ada Quillby", "milo-quillby": "Milo Quillby"}
REPORTS = (
    ("ada-quillby", "quay", 0),
    ("ada-quillby", "port", 20),
    ("milo-quillby", "quay", 1),
    ("milo-quillby", "pier", 2),
)


def make_report(person, site, days_ago):
    id, at = f"{person}-{site}", NOON - timedelta(days=days_ago)
    people = (TaggedPerson(person, NAMES[person], "about", 1.0),)
    title = f"{NAMES[person]} buys a boat at the {site}"
    return make_story(id, title, site=site, published=at, people=people, cluster=id, body=unique_body(id))


@pytest.fixture(scope="module", params=BACKENDS)
def client(request, tmp_path_factory):
    gazetteer = Gazetteer.of([Entry.of(id, name, (), fame=2) for id, name in NAMES.items()])
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    with open_filled_index([make_report(*report) for report in REPORTS], request, tmp_path_factory) as index:
        yield make_client(make_app_from_context(AppContext(config, index, gazetteer, lambda: NOW)))


def list_set_menus(page):
    return [get_text(summary) for summary in page.cssselect(".set > summary")]


def submit(client, form, **fields):
    return get_page(
        client,
        str(client.base_url.join(form.get("action")).copy_with(params=form.form_values()).copy_merge_params(fields)),
    )


@pytest.mark.parametrize("words", ["q=Ada+Quillby", "celebrity=ada-quillby", "q=boat&about=ada-quillby&sort=oldest"])
def test_a_chosen_outlet_leaves_the_others_on_offer(client, words):
    outlets = list_menu(get_page(client, f"/search?{words}&site=quay"), "Outlets")
    assert sorted(outlets) == ["All outlets", "port", "quay"]
    assert list_headlines(get_page(client, outlets["port"])) == ["Ada Quillby buys a boat at the port"]


def test_an_outlet_without_matches_offers_those_that_have_some(client):
    page = get_page(client, "/search?celebrity=ada-quillby&site=pier&since=past+week")
    assert list(list_menu(page, "Outlets")) == ["All outlets", "quay"]


def test_counting_the_other_outlets_takes_one_search(client):
    index = client.app.state.reloader.current.index
    with patch.object(index, "search", wraps=index.search) as search:
        get_page(client, "/search?q=boat&site=quay")
    searches = {repr(call.args[0]) for call in search.call_args_list if call.args[0].facets == ("site",)}
    assert len(searches) == 1  # a set, because `prefetching` calls it once more without sending it


@pytest.mark.parametrize(
    ("query", "labels"),
    [
        ("", []),
        ("since=past+week&site=quay&site=port", ["Past week", "quay, port"]),
        ("since=2026-11-01&until=2026-11-19", ["1 November 2026 to 19 November 2026"]),
        ("since=&until=2026-11-19&site=", ["Until 19 November 2026"]),
        ("since=2026-01-01&until=2026-12-31", ["2026"]),
        ("since=friday", ["Since friday"]),
    ],
)
def test_a_menu_in_use_shows_its_value(client, query, labels):
    assert list_set_menus(get_page(client, f"/search?q=boat&{query}")) == labels


def test_a_menu_does_not_contradict_the_words(client):
    page = get_page(client, "/search?q=boat+site:quay+since+monday")
    assert [get_text(summary) for summary in page.cssselect(".bar summary")][:2] == ["Time", "Outlets"]


def test_dates_keep_the_words_and_the_outlet(client):
    (form,) = get_page(client, "/search?q=Milo+Quillby&site=quay&since=1+day+ago").cssselect("form.days")
    page = submit(client, form, since="2026-11-18", until="2026-11-19")
    assert list_headlines(page) == ["Milo Quillby buys a boat at the quay"]


def test_new_words_keep_the_filters(client):
    (form,) = get_page(client, "/search?q=Ada+Quillby&site=quay&since=past+week").cssselect("form[role=search]")
    page = submit(client, form, q="Milo Quillby")
    assert list_set_menus(page) == ["Past week", "quay"]
    assert list_headlines(page) == ["Milo Quillby buys a boat at the quay"]


def test_the_person_of_a_filter_stands_in_the_box_so_that_words_can_be_added(client):
    (form,) = get_page(client, "/search?celebrity=ada-quillby&site=quay").cssselect("form[role=search]")
    assert list_headlines(submit(client, form, q=f"{form.fields['q']} boat")) == ["Ada Quillby buys a boat at the quay"]


@pytest.mark.parametrize("search", ["celebrity=ada-quillby", "q=Ada+Quillby&about=ada-quillby"])
def test_new_words_drop_the_last_person(client, search):
    (form,) = get_page(client, f"/search?{search}&site=quay").cssselect("form[role=search]")
    assert list_headlines(submit(client, form, q="Milo Quillby")) == ["Milo Quillby buys a boat at the quay"]


@pytest.mark.parametrize(
    "search", ["q=Ada+Quillby+site:port&site=quay", "q=Ada+Quillby+before:2026-11-10&since=past+week"]
)
def test_a_filter_that_competes_with_the_words_can_be_dropped(client, search):
    (link,) = get_page(client, f"/search?{search}").xpath("//a[starts-with(., 'Use only')]/@href")
    assert list_headlines(get_page(client, link)) == ["Ada Quillby buys a boat at the port"]


def test_an_empty_result_offers_the_search_without_its_filters(client):
    (link,) = get_page(client, "/search?q=boat&until=2001").xpath("//a[.='Search without the filters']/@href")
    assert len(list_headlines(get_page(client, link))) == len(REPORTS)


@pytest.mark.parametrize("query", ["q=ada+quillby", "q=Ada+Quilby&site=quay", "celebrity=ada-quillby&sort=newest"])
def test_a_search_for_one_person_has_their_name_as_its_heading(client, query):
    page = get_page(client, f"/search?{query}")
    assert page.xpath("//h1/a[@href='/celebrities/ada-quillby']/text()") == ["Ada Quillby"]
    assert page.xpath("//button[@name='follows']/@value") == ["+ada-quillby"]


@pytest.mark.parametrize(
    "words", ["boat", "Ada Quillby boat", "Ada Quillby OR Milo Quillby", "celebrity:ada-quillby OR site:pier"]
)
def test_no_name_stands_above_a_search_for_more_than_the_person(client, words):
    assert not get_page(client, f"/search?q={words}").cssselect("h1 a, .follow")


@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/search?site=quay&celebrity=Quillby", 404),
        ("/?since=monday&about=Quillby", 404),
        ("/search?q=about:Quillby", 200),
    ],
)
def test_a_surname_that_is_refused_offers_its_people(client, path, status):
    links = {
        get_text(link): link.get("href") for link in get_page(client, path, status).cssselect(".list a, .understood a")
    }
    assert list(links) == list(NAMES.values())
    assert links["Ada Quillby"].replace("%3A", ":") == path.replace("Quillby", "ada-quillby")
    assert "Ada Quillby buys a boat at the quay" in list_headlines(get_page(client, links["Ada Quillby"]))
