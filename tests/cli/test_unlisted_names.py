"""An unlisted name that `search --celebrity` accepts is accepted by watches, digests, reviews and pages too."""

from contextlib import closing
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.people import load
from aggregator.watch import WatchQueryParser, get_watch
from aggregator.web.manage.watch_search import join_query
from tests.support.backends import fill_index
from tests.support.newsroom import NOON, PEOPLE, make_full_story
from tests.support.stories import unique_body
from tests.support.web import make_app, make_client, make_web_gazetteer

TITLES = {
    "tour": "Kwabzo announces a tour of harbour towns",
    "tuba": "Fans cheer as Kwabzo returns a lost tuba",
    "prize": "Odile Merrowick wins a prize for her goats",
    "ferry": "A ferry is named after Odile Merrowick",
    "shop": "Ju$to opens a shop for kites",
    "boat": "Pyo Ra On buys a boat",
}
HOW_TO_ADD = "is not in the list of people, so it was searched for as"


@pytest.fixture(autouse=True)
def index(data_dir):
    stories = [make_full_story(slug, title=title, body=unique_body(slug), people=()) for slug, title in TITLES.items()]
    fill_index(data_dir / "index", [*stories, make_full_story()])
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        yield index


def find_titles(index, watch_name, parser_index):
    parser = WatchQueryParser.from_config(Config.load(), NOON + timedelta(days=1), parser_index)
    return {story.title for story in index.scan(parser.parse_watch(get_watch(index, watch_name)).node)}


@pytest.mark.parametrize(
    ("query", "slugs"),
    [
        ('about:"Kwabzo"', ["tour", "tuba"]),
        ("celebrity:kwabzo's", ["tour", "tuba"]),
        ("+tour OR goats -celebrity:Kwabzo", ["prize"]),
        ('+tour OR goats -celebrity:"Odile Merrowick"', ["tour"]),
    ],
)
def test_a_watch_takes_an_unlisted_name(run, index, query, slugs):
    added = run("watch", "add", "one", query, "--to", "feed")
    assert HOW_TO_ADD in added.stderr
    assert find_titles(index, "one", index) == {TITLES[slug] for slug in slugs}


@pytest.mark.parametrize("word", ["Kwabzoo", "tour"])
def test_a_watch_refuses_a_word_that_the_search_refuses(run, word):
    assert run("search", "--celebrity", word).returncode == 1
    assert "can't be saved" in run("watch", "add", "one", f"about:{word}", "--to", "feed").stderr


def test_a_watch_refuses_a_word_whose_person_the_search_guesses(run):
    assert "taken for Odalys Merrowick" in run("search", "--celebrity", "Odalys").stderr
    assert "can't be saved" in run("watch", "add", "one", "about:Odalys", "--to", "feed").stderr


def test_a_watch_outlives_its_stories(run, index):
    run("watch", "add", "one", "about:Kwabzo", "--to", "feed")
    for story in list(index.scan(WatchQueryParser.from_config(Config.load(), NOON, index).parse("Kwabzo").node)):
        assert run("forget", story.url, "--yes").returncode == 0
    assert run("search", "--celebrity", "Kwabzo").returncode == 1
    assert run("watch", "change", "one", "--pace", "daily").returncode == 0
    index.put([make_full_story("new", title="Kwabzo sails again", body=unique_body("new"), people=())])
    index.refresh()
    assert find_titles(index, "one", index) == {"Kwabzo sails again"}


def test_a_watch_of_a_deleted_id_still_fails(run, index, data_dir):
    people_file = data_dir / "people.toml"
    people_file.write_text(f'{PEOPLE}[[person]]\nname = "Wren Ashgrove"\n', encoding="utf-8")
    assert run("watch", "add", "one", "about:wren-ashgrove", "--to", "feed").returncode == 0
    people_file.write_text(PEOPLE, encoding="utf-8")
    with pytest.raises(BadInput, match="wren-ashgrove"):
        find_titles(index, "one", index)


def test_a_watch_of_a_removed_alias_reports_its_fault(run, data_dir):
    people_file = data_dir / "people.toml"
    people_file.write_text(f'{PEOPLE}[[person]]\nname = "Wren Ashgrove"\naliases = ["Kwabzo"]\n', encoding="utf-8")
    assert run("watch", "add", "one", "about:Kwabzo", "--to", "feed").returncode == 0
    people_file.write_text(PEOPLE, encoding="utf-8")
    assert run("watch", "check").returncode == 3
    assert run("watch", "change", "one", "--pace", "hourly").returncode == 1
    assert run("watch", "check").returncode == 3


def test_accepting_a_name_adds_it_as_printed_and_keeps_its_watch_working(run, index):
    run("watch", "add", "one", "about:Kwabzo", "--to", "feed")
    assert run("people", "newcomers", "kwabzo", "--accept").returncode == 0
    (person,) = run("search", "--celebrity", "Kwabzo", "--format", "jsonl").records[0]["people"]
    assert person["name"] == "Kwabzo"
    assert find_titles(index, "one", index) == {TITLES["tour"], TITLES["tuba"]}


@pytest.mark.parametrize("name", ["Kwabzoo", "Odalys Merrowick"])
def test_an_unprinted_or_listed_name_is_no_newcomer(run, name):
    assert "as an unknown name" in run("people", "newcomers", name, "--accept").stderr


def test_the_form_of_a_watch_takes_one_word(index):
    assert join_query(make_web_gazetteer(), "Kwabzo", "", False, index) == 'about:"Kwabzo"'


@pytest.mark.parametrize(
    ("names", "slugs"),
    [
        (["Kwabzo"], {"tour", "tuba"}),
        (["odile merrowick", "Kwabzo"], {"tour", "tuba", "prize", "ferry"}),
        (["Ju$to"], {"shop"}),
        (["Pyo Raon"], {"boat"}),
    ],
)
def test_a_digest_has_the_stories_of_unlisted_names(run, names, slugs):
    options = [f"--celebrity={name}" for name in names]
    digest = run("digest", "--date", "2026-11-20", *options, "--format", "text", "--out", "-").stdout
    assert {slug for slug, title in TITLES.items() if title in digest} == slugs


def test_a_digest_may_have_listed_and_unlisted_people(run, data_dir):
    run("digest", "--date", "2026-11-20", "-c", "Odile Merrowick", "-c", "The Merrow", "--format", "markdown")
    digest = (data_dir / "digests" / "digest-2026-11-20-odalys-merrowick-odile-merrowick.md").read_text("utf-8")
    assert TITLES["prize"] in digest
    assert "opens a bakery" in digest


def test_a_report_takes_another_spelling(run):
    assert TITLES["boat"] in run("report", "Pyo Raon", "--period", "2026-11").stdout


@pytest.mark.parametrize(
    ("path", "target"),
    [
        ("/celebrities/Kwabzo?since=2026-11", "/search?celebrity=Kwabzo&since=2026-11"),
        ("/celebrities?name=Odile+Merrowick", "/search?celebrity=Odile+Merrowick"),
    ],
)
def test_the_page_of_an_unlisted_name_leads_to_its_search(index, path, target):
    assert make_client(make_app(index)).get(path).headers["location"] == target


def test_the_page_of_a_name_in_one_story_links_to_its_search(index):
    response = make_client(make_app(index)).get("/celebrities/Pyo Ra On")
    assert response.status_code == 200
    assert 'href="/search?celebrity=Pyo+Ra+On"' in response.text


@pytest.mark.parametrize(
    "arguments",
    [
        ["search", "--celebrity", "Odile Merrowick"],
        ["search", "--about", "Kwabzo"],
        ["search", "Odile Merrowick"],
        ["search", 'celebrity:"Odile Merrowick"'],
        ["search", "about:Kwabzo"],
        ["export", "--celebrity", "Odile Merrowick"],
    ],
)
def test_the_note_on_a_name_in_two_headlines_says_how_to_add_it(run, arguments):
    notes = run(*arguments).stderr
    assert HOW_TO_ADD in notes
    assert "did you mean" not in notes


def test_a_name_that_is_also_a_word_is_added_with_its_capital(run, index):
    headlines = [
        make_full_story(f"l{n}", title=f"Lantern gives concert {n}", body=unique_body(f"l{n}x"), people=())
        for n in range(2)
    ]
    body = "A farmer hung a lantern on the door, and the lantern fell on another lantern."
    index.load([*headlines, make_full_story("barn", title="A barn burns down", body=body, people=())])
    index.refresh()
    run("people", "newcomers", "Lantern", "--accept")
    assert [person.name for person in load(Config.load().people_file).lookup("Lantern")] == ["Lantern"]


def test_only_the_command_line_advises_a_command_for_an_unlisted_name(run, index):
    advice = "`aggregator people newcomers 'Odile Merrowick' --accept`"
    assert advice in run("search", "--celebrity", "Odile Merrowick").stderr
    assert advice in run("watch", "add", "one", 'about:"Odile Merrowick"', "--to", "feed").stderr
    client = make_client(make_app(index))
    for path in ("/search", "/api/v1/search"):
        text = client.get(path, params={"celebrity": "Odile Merrowick"}).text
        assert HOW_TO_ADD in text
        assert "aggregator people" not in text
