"""Removing a person from a whole event, and telling namesakes apart, through the pages and the API."""

from pathlib import Path

import pytest
from lxml import html

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Exact
from aggregator.people import load
from aggregator.people.gazetteer.journal import Journal
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys
from tests.support.forms import FormUser, get_notices
from tests.support.lawsuit_story import load_story
from tests.support.namesakes import EVENT, LATER, TOUR
from tests.support.newsroom import NOON, ODALYS, PEOPLE
from tests.support.web import API, HOSTILE, NOW, add_stories, get_text, make_app_from_context, make_client

pytestmark = pytest.mark.usefixtures("empty_gazetteer")
EVENT_FORM = f"/clusters/{EVENT[0].id}/correct"
NAMESAKE_BUTTON = "This is another person with that name"


@pytest.fixture
def editor(index: Index, tmp_path: Path) -> FormUser:
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    add_stories(index, [TOUR, *EVENT])
    settings = {"web_rate": 100_000.0, "people_file": people_file, "digest_dir": tmp_path / "digests"}
    context = AppContext(Config.load().model_copy(update=settings), index, load(people_file), lambda: NOW)
    user = FormUser(make_client(make_app_from_context(context)), index)
    user.sign_in()
    return user


def count_tagged(editor: FormUser) -> int:
    return len(list(editor.index.scan(Exact("celebrity", ODALYS.id))))


def list_covered(page: html.HtmlElement) -> set[str]:
    return {get_text(link) for link in page.xpath("//h2[.='What it covers']/following-sibling::ul[1]//a")}


def test_the_editor_sees_what_a_removal_covers_and_undoes_it_from_a_later_story(editor: FormUser) -> None:
    form = editor.open(EVENT_FORM)
    assert "Odalys Merrowick, the singer born in 1991 in 3 stories" in get_text(form)
    assert list_covered(editor.press(form, "Not this person")) == {story.title for story in EVENT}
    add_stories(editor.index, [LATER])
    history = editor.open(f"/stories/{LATER.id}/correct")
    (path,) = history.xpath("//a[.='What it covers']/@href")
    assert list_covered(editor.open(path)) == {story.title for story in (*EVENT, LATER)}
    assert list_covered(editor.press(history, "Undo")) == set()
    assert count_tagged(editor) == 5


def test_a_person_is_removed_in_two_clicks_from_the_front_page(editor: FormUser) -> None:
    assert editor.open("/").cssselect(f'a[href="{EVENT_FORM}"]')
    editor.press(editor.open(EVENT_FORM), "Not this person")
    assert count_tagged(editor) == 1


def test_a_person_can_be_removed_from_one_story_only(editor: FormUser) -> None:
    editor.press(editor.open(f"/stories/{EVENT[0].id}/correct"), "Not in this story")
    assert count_tagged(editor) == 3


@pytest.mark.parametrize("path", ["/search", f"{API}/search", "/feeds/search.atom", "/search.csv"])
def test_a_search_for_the_person_does_not_list_corrected_stories(editor: FormUser, path: str) -> None:
    def search(query: str) -> str:
        return editor.client.get(path, params={"q": query}).raise_for_status().text

    assert "murder" in search(ODALYS.name)
    editor.press(editor.open(EVENT_FORM), "Not this person")
    assert "winter tour" in search(ODALYS.name)
    assert "murder" not in search(ODALYS.name)
    assert "murder" in search(f'"{ODALYS.name}"')


def test_the_occupation_of_a_namesake_is_logged_as_text(editor: FormUser) -> None:
    page = editor.press(editor.open(EVENT_FORM), NAMESAKE_BUTTON, occupation=HOSTILE[:60])
    assert "from 3 stories: this is another person with that name (" in get_notices(page)
    assert page.cssselect("main script, main img") == []


def test_a_known_name_with_another_occupation_leads_to_its_stories_and_adds_nobody(editor: FormUser) -> None:
    form = editor.open("/corrections/people")
    page = editor.press(form, "Add the person", name="odalys merrowick", occupation="lawyer")
    assert "Which stories are about the other Odalys Merrowick (lawyer)?" in get_text(page)
    page = editor.press(page, f"{NAMESAKE_BUTTON}: {EVENT[0].title}")
    assert "Which stories are about the other" in get_text(page)
    assert count_tagged(editor) == 1
    assert load_story(editor.index, EVENT[2].id).corrections[0].occupation == "lawyer"
    people = editor.client.get(f"{API}/celebrities", params={"name": ODALYS.name}).json()
    assert [person["id"] for person in people] == [ODALYS.id]


@pytest.mark.parametrize("occupation", ["", "Singer"])
def test_a_known_name_needs_an_occupation_that_tells_the_two_apart(editor: FormUser, occupation: str) -> None:
    form = editor.open("/corrections/people")
    page = editor.press(form, "Add the person", 400, name=ODALYS.name, occupation=occupation)
    assert "We already know Odalys Merrowick, the singer born in 1991. If you mean another" in get_notices(page)


def test_undoing_a_person_whom_the_operator_has_removed_updates_the_log(editor: FormUser, tmp_path: Path) -> None:
    page = editor.press(editor.open("/corrections/people"), "Add the person", name="Mara Quill")
    Journal(tmp_path / "people.toml").undo()
    assert "Undone: Added the person Mara Quill" in get_notices(editor.press(page, "Undo"))


def test_the_api_removes_a_namesake_from_the_event_or_from_one_story(editor: FormUser) -> None:
    client, path = editor.client, f"{API}/corrections"
    client.headers["Authorization"] = f"Bearer {api_keys.add(editor.index, 'bot', ['review'], NOON.date())}"
    request = {"action": "remove-person", "target": EVENT[0].id, "value": ODALYS.id}
    assert client.post(path, json=request | {"only_story": True}).json()["is_event_wide"] is False
    change = client.post(path, json=request | {"target": EVENT[1].id, "occupation": "lawyer"}).json()
    assert change["is_event_wide"] is True
    assert change["text"] == "Removed Odalys Merrowick from 2 stories: this is another person with that name (lawyer)"
    assert client.post(path, json=request | {"action": "hide", "occupation": "lawyer"}).status_code == 400
