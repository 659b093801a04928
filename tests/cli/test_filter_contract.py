"""A filter finds the same stories through the command, the API, the page and Python, on every kind of index."""

import inspect
from contextlib import closing
from typing import get_args

import pytest

import aggregator
from aggregator.config import Config
from aggregator.index import open_index
from aggregator.index.base import FacetField
from aggregator.index.query.keywords import FACET_HEADINGS, KEYWORDS
from aggregator.index.query.nodes import ExactField
from aggregator.model import Attribution, Evidence
from aggregator.people import load
from aggregator.python_api.news import NewsIndex
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys
from aggregator.web.requests.parameters import FilterParams
from docs.reference import commands
from tests.support.backends import BACKENDS, temporary_index
from tests.support.newsroom import ODALYS
from tests.support.stories import make_person, make_story, unique_body
from tests.support.web import NOW, get_json, get_page, make_app_from_context, make_client

# A query can have each of these as a field, so no interface has a parameter that its users rarely need.
LEFT_OUT = {
    "command": {"cites", "kind", "claim"},
    "python": {"about", "cites", "kind", "happening", "claim"},
    "api": set(),
    "page": set(),
}
FILTERS = set(FilterParams.model_fields)
CREDIT = Attribution("TMZ", "outlet_itself", 0, 3, "TMZ", outlet_id="tmz")
FIELDS_BY_ID = {
    "subject": {"people": (ODALYS,)},
    "guest": {"people": (make_person(ODALYS.id, "mention"),)},
    "site": {"site": "harbourpost"},
    "author": {"authors": ("Ottoline Fennimore",)},
    "cites": {"attributions": (CREDIT,)},
    "language": {"language": "de"},
    "kind": {"kind": "gallery"},
    "section": {"section": "Royals"},
    "happening": {"title": "A baker marries a sailor", "happenings": ("married",)},
    "claim": {"evidence": Evidence("allegation", "A baker is accused of theft.")},
    "early": {"at": -9},
    "late": {"at": 9},
}
STORIES = [
    *(
        make_story(id, **{"title": f"News of {id}", "body": unique_body(id), **fields})
        for id, fields in FIELDS_BY_ID.items()
    ),
    make_story("tour", "Kwabzo announces a tour", unique_body("tour")),
    make_story("tuba", "A lost tuba returns to Ida Umber", f"Kwabzo found it. {unique_body('tuba')}"),
]
# The field or filter, a value, and the ids of its stories.
EXAMPLES = [
    ("celebrity", "The Merrow", {"subject", "guest"}),
    ("celebrity", "Kwabzo", {"tour", "tuba"}),
    ("celebrity", "Ida Umber", {"tuba"}),
    ("about", "The Merrow", {"subject"}),
    ("about", "Kwabzo", {"tour"}),
    ("site", "HarbourPost", {"site"}),
    ("author", "fennimore", {"author"}),
    ("cites", "TMZ", {"cites"}),
    ("language", "German", {"language"}),
    ("kind", "Gallery", {"kind"}),
    ("section", "royals", {"section"}),
    ("happening", "Married", {"happening"}),
    ("claim", "allegation", {"claim"}),
    ("since", "2026-11-08", {"late"}),
    ("until", "2026-10-25", {"early"}),
]


@pytest.fixture(scope="module", params=BACKENDS)
def address(request, tmp_path_factory):
    with temporary_index(request, tmp_path_factory.mktemp("filters")) as address:
        with closing(open_index(address)) as index:
            index.load(STORIES)
            index.refresh()
        yield address


@pytest.fixture
def client(address, data_dir, monkeypatch):
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    with closing(open_index(address)) as index:
        client = make_client(make_app_from_context(AppContext(config, index, load(config.people_file), lambda: NOW)))
        key = api_keys.add(index, "desk", ["watch"], NOW.now.date())  # visitors can't ask by the project's aliases
        client.headers["Authorization"] = f"Bearer {key}"
        yield client
        api_keys.revoke(index, "desk")


@pytest.fixture
def interfaces(client, run):
    """A function for each interface, which returns the ids of the stories that a filter finds."""

    def ask_command(name, value):
        return {story["id"] for story in run("search", f"--{name}", value, "--format", "jsonl").records}

    def ask_python(name, value):
        with aggregator.open() as news:
            return {story.id for story in news.search(**{name: value})}

    def ask_api(name, value):
        return {story["id"] for story in get_json(client, "/search", **{name: value})["stories"]}

    def ask_page(name, value):
        links = get_page(client, f"/search?{name}={value}").xpath("//a/@href")
        return {story.id for story in STORIES if story.url in links}

    return {"command": ask_command, "python": ask_python, "api": ask_api, "page": ask_page}


def test_each_filter_has_an_example():
    assert {name for name, _, _ in EXAMPLES} >= FILTERS


def test_an_interface_lacks_only_the_filters_that_are_left_out_on_purpose():
    options = {name.removeprefix("--") for option in commands()["aggregator search"].params for name in option.opts}
    arguments = set(inspect.signature(NewsIndex.search).parameters)
    assert FILTERS - options == LEFT_OUT["command"]
    assert FILTERS - arguments == LEFT_OUT["python"]
    assert (options | arguments) & KEYWORDS.keys() <= FILTERS


def test_the_types_of_fields_agree_with_the_table():
    assert KEYWORDS.keys() <= set(get_args(ExactField))
    assert FACET_HEADINGS.keys() <= set(get_args(FacetField))


def test_a_filter_finds_the_same_stories_everywhere(interfaces):
    for name, value, expected in EXAMPLES:
        found = {
            interface: ask(name, value)
            for interface, ask in interfaces.items()
            if name in FILTERS - LEFT_OUT[interface]
        }
        if name in KEYWORDS:
            found["field"] = interfaces["api"]("q", f'{name}:"{value}"')
        assert found == dict.fromkeys(found, expected), name


def test_the_page_has_a_chip_or_a_menu_that_removes_each_filter(client):
    for name, value, _ in EXAMPLES:
        if name in FILTERS:
            page = get_page(client, f"/search?{name}={value}")
            links = page.xpath("//ul[@class='chips']//a/@href | //details[@class='more set']//li[1]/a/@href")
            assert [link.removesuffix("?sort=relevance") for link in links] == ["/search"], name
