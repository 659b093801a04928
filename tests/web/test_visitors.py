"""Without a key, no route reveals the operator's people, a private watch or a digest that has not gone out."""

import re
from collections.abc import Iterator
from itertools import product
from pathlib import Path
from string import Formatter

import pytest
from fastapi.routing import iter_route_contexts

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Mention
from aggregator.people import load
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.imports.intake import import_roster
from aggregator.web.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.requests import api_keys
from aggregator.web.views.followed import followed_searches
from tests.support.forms import FormUser
from tests.support.newsroom import make_full_story
from tests.support.stories import make_named_person, unique_body
from tests.support.web import API, NOW, add_stories, get_json, get_page, get_text, make_app_from_context, make_client

SHIPPED = """\
mara-quill,Mara Quill,The Quillster,singer; actor,1958,,3,spouse:ivo-rell@2005-
ivo-rell,Ivo Rell,,actor,,,2,
"""
PEOPLE_TOML = """
[[person]]
name = "Mara Quill"
aliases = ["Hedwig Zumbrot"]
occupations = ["falconer"]
born = 1947
links = ["partner:emeric-fallow"]

[[person]]
name = "Emeric Fallow"
links = ["sibling:ivo-rell"]

[[couple]]
names = ["Quillrello"]
people = ["Mara Quill", "Ivo Rell"]

[[group]]
name = "Lantern Syndicate"
kind = "cast"
members = ["Emeric Fallow", "Emeric Dunnock"]

[[group]]
name = "Harbour Accounts"
kind = "team"
members = ["Mara Quill", "Ivo Rell"]

[[group]]
name = "Zorvanauts"
kind = "band"
members = ["Mara Quill", "Ivo Rell"]

[[person]]
name = "Emeric Dunnock"
"""
CLIENTS = """\
name,other names,occupation,born,wikidata
Marisol Thack,Agnes Wurzel,rapper,1931,
Emeric Dunnock,,actor,1934,
Ivo Rell,Ivor Pflaum,actor,1939,Q900000777
Pip Thack,,actor,2015,
"""
SECRETS = (
    *("zumbrot", "falconer", "1947", "fallow", "quillrello", "syndicate", "dunnock"),
    *("wurzel", "rapper", "1931", "1934", "pflaum", "1939", "q900000777", "clients", "entered by"),
    *("takeover", "zeppelin", "harbour accounts", "harbour-accounts", "zorvanauts"),
)
STORY = make_full_story(
    title="Marisol Thack sings with Mara Quill and Ivo Rell",
    people=[make_named_person(name) for name in ("Marisol Thack", "Mara Quill", "Ivo Rell")],
)
# A visitor types the start of a name, or misspells it.
NAMES = ("Emeric", "Emeric Dunock", "Agnes", "Hedwig Zumbrod", "Ivor", "Lantern", "Quillre", "Marisol Thack")
GROUP_NAMES = ("Harbour Acc", "Zorvan")
PATH_VALUES = {
    "slug": ("marisol-thack", "mara-quill", "ivo-rell", "emeric"),
    "key": (STORY.id,),
    "day": ("2026-11-19", "2026-11-20", "2026-11-21"),
    "form": ("atom", "rss", "json", "csv", "jsonl", "html", "md", "txt"),
}


@pytest.fixture
def visitor(index: Index, empty_gazetteer: None, tmp_path: Path) -> FormUser:
    with (loading.DATA / "people.csv").open("a", encoding="utf-8") as file:
        file.write(SHIPPED)
    people_file, table = tmp_path / "people.toml", tmp_path / "artists.csv"
    people_file.write_text(PEOPLE_TOML, encoding="utf-8")
    table.write_text(CLIENTS, encoding="utf-8")
    import_roster(people_file, table, "Clients")
    add_stories(index, [STORY])
    settings = {"people_file": people_file, "digest_dir": tmp_path / "digests", "digest_to": ("mail:all@example.org",)}
    config = Config.load().model_copy(update={"web_rate": 100_000.0, **settings})
    load(people_file)  # a server reads the cache file that this writes
    return FormUser(
        make_client(make_app_from_context(AppContext(config, index, load(people_file), lambda: NOW))), index
    )


def list_urls(visitor: FormUser) -> Iterator[str]:
    """Yield each route that answers GET with each of its PATH_VALUES, and with each name if it takes one."""
    for route in iter_route_contexts(visitor.client.app.routes):
        if "GET" not in route.methods:
            continue
        fields = [field for _, field, _, _ in Formatter().parse(route.path_format) if field]
        for values in product(*(PATH_VALUES.get(field, ("none",)) for field in fields)):
            path = route.path_format.format_map(dict(zip(fields, values, strict=True)))
            yield path
            if not fields or values in (("atom",), ("csv",)):
                yield from list_queries(visitor, path)


def list_queries(visitor: FormUser, path: str) -> Iterator[str]:
    plain = visitor.client.get(path).content
    for parameter in ("q", "name", "celebrity"):
        if visitor.client.get(path, params={parameter: NAMES[0]}).content != plain:
            yield from (f"{path}?{parameter}={name}" for name in (*NAMES, *GROUP_NAMES))


def test_no_route_gives_a_secret_to_a_visitor(visitor: FormUser) -> None:
    editor = FormUser(make_client(visitor.client.app), visitor.index)
    editor.sign_in()
    editor.press(editor.open("/watches/new"), "Save", name="Takeover", query="roster:Clients", feed="on")
    editor.press(editor.open("/editor/2026-11-20"), "Save", intro="A zeppelin has landed")
    assert "zeppelin" in editor.client.get("/editor/2026-11-20").text
    for path in ("/", "/celebrities/mara-quill", "/search?q=Emeric", "/digests/2026-11-20"):
        editor.open(path)  # fills the cache

    urls = list(list_urls(visitor))
    assert {f"{API}/suggest?q=Emeric", "/celebrities/mara-quill", "/digests/2026-11-20"} <= set(urls)
    for url in urls:
        response = visitor.client.get(url, follow_redirects=True)
        assert response.status_code != 500, url
        if not url.startswith(("/static/", "/metrics", f"{API}/openapi")):  # they have arbitrary words and numbers
            assert [secret for secret in SECRETS if secret in response.text.lower()] == [], url


def test_what_a_key_has_asked_by_the_operators_names_is_not_cached_for_visitors(visitor: FormUser) -> None:
    headers = {"Authorization": f"Bearer {api_keys.add(visitor.index, 'ada', ['watch'], NOW.now.date())}"}
    for path, name in product(("threads", "clusters"), ("Agnes Wurzel", "emeric-dunnock")):
        url = f"{API}/{path}?celebrity={name}"
        assert visitor.client.get(url, headers=headers).status_code == 200
        assert visitor.client.get(url).status_code == 404, url


def test_a_followed_alias_of_the_operators_counts_stories_only_for_a_key(visitor: FormUser) -> None:
    reloader = visitor.client.app.state.reloader
    reader = ReaderState(searches=("q=Agnes+Wurzel",))
    contexts = (reloader.current, reloader.load_for_visitors())
    assert [search.stories for context in contexts for search in followed_searches(context, reader)] == [1, 0]


def test_shipped_facts_stay_unless_the_operator_has_replaced_them(visitor: FormUser) -> None:
    mara = get_json(visitor.client, "/celebrities/mara-quill")
    assert (mara["aliases"], mara["occupations"], mara["born"]) == (["The Quillster"], [], None)
    assert [relative["id"] for relative in mara["related"]] == ["ivo-rell"]
    assert get_json(visitor.client, "/celebrities/ivo-rell")["occupations"] == ["actor"]


def test_a_person_without_stories_has_a_page_only_for_a_key_until_the_first_story(visitor: FormUser) -> None:
    paths = ("/celebrities/emeric-dunnock", f"{API}/celebrities/emeric-dunnock")

    def list_statuses(key: str) -> set[int]:
        return {visitor.client.get(path, headers={"Authorization": f"Bearer {key}"}).status_code for path in paths}

    assert list_statuses("wrong") == {404}
    assert list_statuses(api_keys.add(visitor.index, "ada", ["watch"], NOW.now.date())) == {200}
    emeric = make_named_person("Emeric Dunnock")
    add_stories(visitor.index, [make_full_story("first", body=unique_body("first"), people=[emeric])])
    assert list_statuses("wrong") == {200}


def test_a_group_whose_members_have_stories_has_a_page_only_for_a_key(visitor: FormUser) -> None:
    headers = {"Authorization": f"Bearer {api_keys.add(visitor.index, 'ada', ['watch'], NOW.now.date())}"}
    for path in (
        "/celebrities/harbour-accounts",
        "/celebrities/zorvanauts",
        f"{API}/search?celebrity=Harbour+Accounts",
    ):
        assert visitor.client.get(path, headers=headers).status_code == 200, path
        assert visitor.client.get(path).status_code == 404, path


def test_a_band_that_a_story_names_has_a_page_without_its_members(visitor: FormUser) -> None:
    title, band = "Zorvanauts announce a tour of village halls", make_named_person("Zorvanauts")
    add_stories(visitor.index, [make_full_story("tour", title=title, body=unique_body("tour"), people=[band])])
    for path in ("/celebrities/zorvanauts", "/search?q=Zorvanauts", f"{API}/search?celebrity=zorvanauts"):
        text = visitor.client.get(path, follow_redirects=True).text
        assert title in re.sub("</?mark>", "", text), path
        assert "Ivo Rell" not in text, path
    assert get_json(visitor.client, "/celebrities/zorvanauts")["related"] == []


def test_a_minor_stays_protected_by_a_year_of_birth_that_is_not_shown(visitor: FormUser) -> None:
    pip = make_named_person("Pip Thack")
    add_stories(visitor.index, [make_full_story("pony", body=unique_body("pony"), people=[pip])])
    assert get_json(visitor.client, "/celebrities/pip-thack")["stories_only"]
    assert get_json(visitor.client, "/suggest", q="Pip Th")["suggestions"] == []


def test_a_headline_that_prints_only_the_operators_alias_is_on_the_page(visitor: FormUser) -> None:
    title, marisol = "Agnes Wurzel buys a boat", make_named_person("Marisol Thack")
    mention = Mention(marisol.id, "title", 0, 12, "Agnes Wurzel", "alias", 1)
    story = make_full_story("boat", title=title, body=unique_body("boat"), people=[marisol], mentions=(mention,))
    add_stories(visitor.index, [story])
    page = get_page(visitor.client, "/celebrities/marisol-thack")
    assert title in map(get_text, page.cssselect("article h2"))
