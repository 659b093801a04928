"""One word finds the person who has the stories, in every interface and on every kind of index."""

import json
from contextlib import closing
from unittest.mock import Mock
from urllib.parse import parse_qs, urlsplit

import pytest

import aggregator
from aggregator.config import Config
from aggregator.errors import BadInput, UnknownPerson
from aggregator.index import open_index
from aggregator.model import Correction, TaggedPerson
from aggregator.people import load
from aggregator.people.gazetteer import loading
from aggregator.python_api.mcp_server import AssistantTools
from aggregator.search.names.one_word import find_searched_name
from aggregator.web.context import AppContext
from aggregator.web.manage.watch_search import join_query
from aggregator.web.readers import ReaderState
from aggregator.web.views.followed import followed_searches
from tests.support.backends import BACKENDS, temporary_index
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, get_json, get_page, make_app_from_context, make_client

SHIPPED = {
    "people": """id,name,aliases,occupations,born,qid,fame,links
otto-tarnwick,Otto Tarnwick,Tarnwick {film},actor,1960,,3,
zelda-tarnwick,Zelda Tarnwick,,singer,1980,,1,
milo-tarnwick,Milo Tarnwick,Milo {film},actor,1980,,1,
milo-quillby,Milo Quillby,,actor,1980,,1,
ada-quillby,Ada Quillby,,actor,1980,,3,
wren-van-oddle,Wren van Oddle,,actor,1980,,1,
wren,Wren,,singer,1980,,1,
ivo-marlby,Ivo Marlby,Marlby {film},actor,1980,,1,
""",
    "couples": "name,people\n",
    "groups": "id,name,aliases,kind,members\n",
    "not_people": "name,kind\n",
    "merged": "old_id,id\nzelda-old,zelda-tarnwick\n",
}
TAGS = {
    "zelda1": "zelda-tarnwick",
    "zelda2": "zelda-old",
    "milo": "milo-tarnwick",
    "quillby1": "milo-quillby",
    "quillby2": "milo-quillby",
    "quillby3": "milo-quillby",
    "ada1": "ada-quillby",
    "ada2": "ada-quillby",
    "oddle": "wren-van-oddle",
}
ZELDAS = {"zelda1", "zelda2"}
NOTE = (
    "'Tarnwick' was taken for Zelda Tarnwick (zelda-tarnwick). "
    "Others of that name who have stories: Milo Tarnwick (milo-tarnwick)."
)
CHOICES = "Milo Quillby (milo-quillby), Ada Quillby (ada-quillby)"


def make_tagged(id, tag, **fields):
    return make_story(id, f"News of {id}", unique_body(id), people=(TaggedPerson(tag, tag, "about", 0.9),), **fields)


@pytest.fixture(scope="module", params=BACKENDS)
def address(request, tmp_path_factory):
    stories = [make_tagged(id, tag, site=id) for id, tag in TAGS.items()]
    stories.append(make_tagged("hidden", "otto-tarnwick", corrections=(Correction("1", "hide"),)))
    stories.append(make_story("text", "A ferry is late", f"It left Oddle for Quillby. {unique_body('text')}"))
    with temporary_index(request, tmp_path_factory.mktemp("words")) as address:
        with closing(open_index(address)) as index:
            index.load(stories)
            index.refresh()
        yield address


@pytest.fixture(scope="module")
def shipped_dir(tmp_path_factory):
    folder = tmp_path_factory.mktemp("namesakes")
    for name, text in SHIPPED.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    return folder


@pytest.fixture(autouse=True)
def news(address, shipped_dir, data_dir, small_gazetteer, monkeypatch):
    monkeypatch.setattr(loading, "DATA", shipped_dir)
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    with aggregator.open() as news:
        yield news


@pytest.fixture
def context(address):
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    with closing(open_index(address)) as index:
        yield AppContext(config, index, load(config.people_file), lambda: NOW)


@pytest.fixture
def client(context):
    return make_client(make_app_from_context(context))


def find_ids(news, query="", **filters):
    return {story.id for story in news.search(query, **filters)}


@pytest.mark.parametrize(
    ("word", "ids"), [("Tarnwick", ZELDAS), ("tarnwick's", ZELDAS), ("ZELDA", ZELDAS), ("Oddle", {"oddle"})]
)
def test_a_word_means_the_person_with_twice_as_many_visible_stories(news, word, ids):
    assert find_ids(news, celebrity=word) == ids


def test_an_alias_with_stories_and_a_main_name_keep_their_meaning(news):
    assert find_ids(news, celebrity="Milo") == {"milo"}
    assert find_ids(news, celebrity="Wren") == set()


@pytest.mark.parametrize("name", ["Ivo Marlby", "Pia Newcombe"])
def test_an_alias_of_the_project_keeps_its_meaning(news, data_dir, name):
    (data_dir / "people.toml").write_text(f'[[person]]\nname = "{name}"\naliases = ["Zelda"]\n', encoding="utf-8")
    assert find_ids(news, celebrity="Zelda") == set()


def test_a_word_of_people_with_about_as_many_stories_is_refused(news):
    with pytest.raises(UnknownPerson) as refusal:
        news.search(celebrity="Quillby")
    assert CHOICES in str(refusal.value)


def test_without_any_stories_nothing_is_guessed(news):
    assert news.search(celebrity="Marlby").notes == ("'Marlby' was taken for Ivo Marlby (ivo-marlby).",)
    with pytest.raises(UnknownPerson, match="did you mean Ivo Marlby"):
        news.search(celebrity="Ivo")


def test_other_filters_do_not_change_the_person(news):
    stories = news.search(celebrity="Tarnwick", site="milo")
    assert (stories.total, stories.notes) == (0, (NOTE,))


def test_a_field_adds_the_stories_of_the_person_and_is_never_refused(news):
    assert find_ids(news, "about:Tarnwick") == ZELDAS
    assert find_ids(news, "celebrity:Oddle") == {"oddle", "text"}
    assert "text" in find_ids(news, "celebrity:Quillby")
    assert CHOICES in news.search("celebrity:Quillby").notes[0]


@pytest.mark.parametrize("query", ["-celebrity:Tarnwick", "NOT (about:Tarnwick OR ferry)", "about:(-Tarnwick)"])
def test_an_excluded_word_is_not_guessed(news, query):
    assert find_ids(news, query) >= ZELDAS


@pytest.mark.parametrize("name", ["Zelda Tarnwick", "zelda-tarnwick", "zelda-old", "Wren"])
def test_a_full_name_or_an_id_needs_no_request(context, name):
    index = Mock()
    assert find_searched_name(name, context.gazetteer, index).notes == ()
    assert index.mock_calls == []


@pytest.mark.parametrize(
    "command", ["search -c Tarnwick", "search about:Tarnwick", "export -c Tarnwick", "report Tarnwick"]
)
def test_a_command_says_whom_it_means(run, command):
    assert NOTE in run(*command.split()).stderr


def test_the_api_and_the_pages_say_whom_they_mean(client):
    assert get_json(client, "/search", celebrity="Tarnwick")["notes"] == [NOTE]
    for path in ("/search", "/", "/report"):
        assert NOTE in get_page(client, f"{path}?celebrity=Tarnwick").text_content()


def test_the_tools_for_assistants_say_whom_they_mean(news):
    tools = AssistantTools(news)
    assert tools.celebrity("Tarnwick")["id"] == "zelda-tarnwick"
    assert tools.celebrity("Tarnwick")["notes"][0] == NOTE
    for answer in (tools.search(celebrity="Tarnwick"), tools.threads("", "Tarnwick")):
        assert answer["notes"] == [NOTE]


def test_the_page_of_a_word_leads_to_its_search_or_offers_the_people(client):
    assert client.get("/celebrities/Oddle").headers["location"] == "/search?celebrity=Oddle"
    assert get_page(client, "/celebrities/Tarnwick").xpath("//main//li/a/text()")[0] == "Zelda Tarnwick"
    assert get_page(client, "/celebrities/Quillby").xpath("//main//li/a/text()") == ["Milo Quillby", "Ada Quillby"]


def test_an_undecided_word_in_a_report_can_still_be_a_title(run):
    assert CHOICES in run("report", "Quillby").stdout
    assert run("report", "--celebrity", "Quillby").returncode == 1


def test_a_word_that_stories_print_stays_a_title_in_a_report(run):
    report = run("report", "Oddle").stdout
    assert "If you meant a person, try Wren van Oddle." in " ".join(report.split())
    assert "taken for Wren van Oddle" in run("report", "--celebrity", "Oddle").stderr


@pytest.mark.parametrize("path", ["/search?about=Tarnwick", "/search?q=about:Tarnwick", "/report?celebrity=Tarnwick"])
def test_the_link_to_a_new_watch_has_the_id(client, path):
    links = get_page(client, path).xpath("//a[starts-with(@href, '/watches/new')]/@href")
    assert "zelda-tarnwick" in links[0]


def test_a_watch_and_a_digest_keep_to_the_list_and_say_so(run):
    note = "taken for Otto Tarnwick (otto-tarnwick). Others of that name who have stories: Zelda Tarnwick"
    assert note in run("watch", "add", "one", "about:Tarnwick", "--to", "feed").stderr
    assert note in run("digest", "-c", "Tarnwick", "--out", "-", "--format", "text").stderr


@pytest.mark.parametrize(
    "command",
    [
        "watch add two about:Zelda --to feed",
        "digest -c Zelda",
        "people retire Zelda",
        "correct text --add-person Zelda",
    ],
)
def test_a_command_that_stores_something_refuses_a_word_and_offers_an_id(run, command):
    result = run(*command.split())
    assert result.returncode == 1
    assert "whose id is zelda-tarnwick" in result.stderr


def test_the_form_of_a_watch_offers_an_id(context):
    with pytest.raises(BadInput, match="whose id is zelda-tarnwick"):
        join_query(context.gazetteer, "Zelda", "", False, context.index)


@pytest.mark.parametrize(
    "query",
    ["celebrity:({} OR Wren)", "celebrity: {}", 'about:"{}" NOT (about:Tarnwick ferry)', "about:({} -Tarnwick)"],
)
def test_every_link_that_stores_a_search_keeps_to_the_person_shown(client, query):
    page = get_page(client, f"/search?q={query.format('Tarnwick')}")
    feeds = page.xpath("//@href[starts-with(., '/feeds/search') and contains(., '?')]")
    (followed,) = page.xpath("//@value[contains(., 'q=') and not(starts-with(., '/'))]")
    watch = page.xpath("//@href[starts-with(., '/watches/new?')]")[0]
    assert len(feeds) == 4
    for link in (*feeds, "?" + followed[followed.index("q=") :], watch):
        assert [query.format("zelda-tarnwick")] in parse_qs(urlsplit(link).query).values()


def find_feed(client, query):
    return get_page(client, f"/search?q={query}").xpath("//@href[starts-with(., '/feeds/search.json?')]")[0]


@pytest.mark.parametrize("value", ["Oddle", " Oddle", '"Oddle"', "“Oddle”", "«Oddle»", "(Oddle OR Wren)"])
def test_the_feed_of_a_search_has_the_id_of_the_guessed_person(client, value):
    assert "wren-van-oddle" in find_feed(client, f"celebrity:{value}")


@pytest.mark.parametrize("value", ["Oddle", " Oddle", "“Oddle”", "'Oddle'", "‘Oddle’", "(Oddle OR Wren)"])
def test_the_feed_of_a_search_keeps_the_stories_that_only_print_the_word(client, value):
    items = client.get(find_feed(client, f"celebrity:{value}")).json()["items"]
    assert "A ferry is late" in [item["title"] for item in items]


@pytest.mark.parametrize("search", ["celebrity=Tarnwick", "q=about:Tarnwick"])
def test_a_feed_and_a_followed_search_keep_to_the_list(client, context, search):
    assert client.get(f"/feeds/search.json?{search}").json()["items"] == []
    (followed,) = followed_searches(context, ReaderState(searches=(f"{search}&since=2000-01-01",)))
    assert followed.stories == 0


def test_a_timeline_and_a_list_say_whom_they_mean(client):
    assert get_json(client, "/search/timeline", q="about:Tarnwick")["notes"] == [NOTE]
    for path in ("/api/v1/clusters", "/api/v1/threads", "/search.csv"):
        assert json.loads(client.get(f"{path}?celebrity=Tarnwick").headers["Search-Notes"]) == [NOTE]
        assert "Search-Notes" not in client.get(f"{path}?celebrity=Wren").headers
