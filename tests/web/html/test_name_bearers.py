"""A search and "Find" offer the people who have a surname and have stories, the most covered first."""

from datetime import timedelta
from urllib.parse import urlencode

import pytest

from aggregator.config import Config
from aggregator.model import TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.web.context import AppContext
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.gazetteer_entries import make_entry
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, SHIPPED, get_json, get_page, get_text, make_app_from_context, make_client

TARNS = ["Zelda Tarnwick", "Ada Tarnwick", "Bo Tarnwick", "Cy Tarnwick", "Di Tarnwick", "Ed Tarnwick"]
STORIES = {  # each entry with its number of stories
    make_entry(TARNS[0]): 2,
    **{make_entry(name): 1 for name in TARNS[1:]},
    Entry.of("tarnwick", "Tarnwick", (), fame=3, source=SHIPPED): 0,
    make_entry("Flo Tarnwick"): 0,
    make_entry("Tiny Tarnwick", born=2099): 3,
    make_entry("Nan Tarnwick", occupations=("private",)): 3,
    make_entry("Quenby", fame=3): 3,
    make_entry("Ivo Quenby"): 1,
    make_entry("Milo Brackwater"): 3,
    make_entry("Una Brackwater"): 1,
    make_entry("Tot Brackwater", born=2099): 1,
    make_entry("Kit Ormsby", born=2099): 1,
}


def make_report(person, number):
    id, at = f"{person.id}-{number}", NOW.now - timedelta(hours=number + 1)
    people = (TaggedPerson(person.id, person.name, "about", 1.0),)
    title = f"{person.name} {('sings', 'sails', 'paints')[number]}"
    return make_story(id, title, unique_body(id), published=at, first_seen=at, people=people, cluster=id)


@pytest.fixture(scope="module", params=BACKENDS)
def client(request, tmp_path_factory):
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    stories = [make_report(entry.person, number) for entry, count in STORIES.items() for number in range(count)]
    with open_filled_index(stories, request, tmp_path_factory) as index:
        context = AppContext(config, index, Gazetteer.of(list(STORIES)), lambda: NOW)
        yield make_client(make_app_from_context(context))


def list_offers(page):
    return [get_text(link) for link in page.cssselect(".matched-people a")]


def list_choices(page):
    return [get_text(link) for link in page.cssselect("main .list a")]


@pytest.mark.parametrize("word", ["Tarnwick", "tarnwick", "Tarnwick's"])
def test_a_search_shows_five_and_links_to_the_rest(client, word):
    page = get_page(client, f"/search?q={word}")
    assert list_offers(page)[:5] == TARNS[:5]
    assert TARNS[5] not in list_offers(page)
    (link,) = page.xpath("//a[starts-with(., 'All people called')]/@href")
    assert list_choices(get_page(client, link))[:6] == TARNS


def test_a_filter_keeps_the_offers_to_the_matches(client):
    page = get_page(client, "/search?q=Tarnwick+title:sails")
    assert "People of that name in these stories: Zelda Tarnwick." in get_text(page)


def test_a_heading_is_followed_by_the_others_of_that_name(client):
    page = get_page(client, "/search?q=Quenby")
    assert page.xpath("//h1/a/text()") == ["Quenby"]
    assert list_offers(page) == ["Ivo Quenby"]


@pytest.mark.parametrize(
    ("name", "choices"),
    [
        ("Tarnwick", [*TARNS, "Tarnwick"]),
        ("Quenby", ["Quenby", "Ivo Quenby"]),
        ("Brackwater", ["Milo Brackwater", "Una Brackwater"]),
    ],
)
def test_find_offers_those_with_stories_first(client, name, choices):
    assert list_choices(get_page(client, f"/celebrities?name={name}")) == choices


def test_find_leads_to_a_minor_only_by_the_full_name(client):
    assert "Kit Ormsby" not in client.get("/celebrities?name=Ormsby").text
    assert client.get("/celebrities?name=Ormsby").status_code == 404
    assert client.get("/celebrities?name=Kit+Ormsby").headers["location"] == "/celebrities/kit-ormsby"


def test_the_note_on_a_guess_names_no_minor(client):
    assert get_json(client, "/search", celebrity="Brackwater")["notes"] == [
        "'Brackwater' was taken for Milo Brackwater (milo-brackwater). "
        "Others of that name who have stories: Una Brackwater (una-brackwater)."
    ]


@pytest.mark.parametrize(
    "words",
    ["Will and Una", "Una and Will", "Will & Una", "Will AND Una", "Will and Una sings", "Will and Una or Milo"],
)
def test_a_note_says_that_a_first_name_was_left_out(client, words):
    assert "'Will' was left out as a common word." in get_text(get_page(client, f"/search?{urlencode({'q': words})}"))


@pytest.mark.parametrize(
    "words", ["will and testament", '"Will" and Una', '"Will and Una"', "Will Una sing", "Milo and Una"]
)
def test_other_words_get_no_such_note(client, words):
    assert "left out" not in " ".join(get_json(client, "/search", q=words)["notes"])
