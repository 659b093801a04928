"""Corrections through the pages and the API, and where they take effect."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.audit_log import load_changes, log_change
from aggregator.model import UnlinkedName
from aggregator.operations.corrections.corrector import Corrector
from aggregator.people import load
from aggregator.web.context import AppContext
from aggregator.web.manage.new_people import MAX_NAME_CHARS
from aggregator.web.requests import api_keys
from tests.support.forms import FormUser, get_notices
from tests.support.lawsuit_story import LAWSUIT, UNRELATED_STORIES, load_story
from tests.support.newsroom import NOON, ODALYS, PEOPLE, make_full_story
from tests.support.stories import unique_body
from tests.support.web import (
    API,
    HOSTILE,
    NOW,
    add_stories,
    get_text,
    make_app,
    make_app_from_context,
    make_client,
    make_web_gazetteer,
)

pytestmark = pytest.mark.usefixtures("empty_gazetteer")
FORM_PATH = f"/stories/{LAWSUIT.id}/correct"
PUBLIC_PATHS = (
    "/",
    "/search?q=landlord",
    f"/celebrities/{ODALYS.id}",
    f"/feeds/celebrities/{ODALYS.id}.atom",
    "/digests/2026-11-20",
    f"/report?celebrity={ODALYS.id}&since=2026-11-01",
    f"{API}/search?q=landlord",
    f"/stories/{LAWSUIT.id}",
    f"{API}/stories/{LAWSUIT.id}",
    f"/clusters/{LAWSUIT.id}",
)


@pytest.fixture
def editor(index: Index, settings: dict[str, Any]) -> FormUser:
    add_stories(index, [LAWSUIT, *UNRELATED_STORIES])
    user = FormUser(make_client(make_app(index, **settings)), index)
    user.sign_in()
    return user


def paths_that_show_the_story(user: FormUser) -> list[str]:
    return [path for path in PUBLIC_PATHS if "sued by her" in user.client.get(path, follow_redirects=True).text]


def test_a_story_hidden_by_another_process_disappears_from_all_pages_immediately(
    editor: FormUser, settings: dict[str, Any]
) -> None:
    assert paths_that_show_the_story(editor) == list(PUBLIC_PATHS)
    Corrector(Config.load().model_copy(update=settings), editor.index, make_web_gazetteer, "root", NOON).correct(
        "hide", LAWSUIT.id
    )
    assert paths_that_show_the_story(editor) == []
    assert "sued by her" not in editor.client.get("/search?q=is:hidden").text
    editor.press(editor.open(FORM_PATH), "Show again")
    assert paths_that_show_the_story(editor) == list(PUBLIC_PATHS)


@pytest.mark.parametrize(
    ("button", "fields", "message"),
    [
        ("Not this person: Odalys", {}, "Removed Odalys Merrowick from a story."),
        ("Not this person: Bo", {}, "Removed Bo Reed from a story."),
        ("Only mentioned", {}, "Added Odalys Merrowick to a story, as a mention."),
        ("Add as a main subject", {"value": "Tavi B"}, "Added Tavian Brightwater to a story, as a main subject."),
        ("Wrong topic", {}, "Removed the topic"),
        ("Remove the label", {}, "Removed the label “Reportedly”."),
        ("Mark as a promotion", {}, "Marked a story as a promotion."),
        ("Hide", {}, "Hid a story."),
    ],
)
def test_each_button_corrects_the_story_and_the_log_undoes_it(
    editor: FormUser, button: str, fields: dict[str, Any], message: str
) -> None:
    before = load_story(editor.index)
    assert message in get_notices(editor.press(editor.open(FORM_PATH), button, **fields))
    assert load_story(editor.index) != before
    assert "undone by ada" in get_text(editor.press(editor.open("/corrections"), "Undo"))
    assert load_story(editor.index) == before


def test_the_pages_work_when_a_copy_of_a_hidden_story_arrives(editor: FormUser) -> None:
    editor.press(editor.open(FORM_PATH), "Hide")
    copy = make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))
    add_stories(editor.index, [copy])
    assert load_story(editor.index, copy.id).duplicate_of == LAWSUIT.id
    paths = (*PUBLIC_PATHS, f"/stories/{copy.id}", f"{API}/clusters/{LAWSUIT.id}", f"/clusters/{LAWSUIT.id}/correct")
    responses = {path: editor.client.get(path, follow_redirects=True) for path in paths}
    assert [path for path, page in responses.items() if page.status_code >= 500 or "sued by" in page.text] == []


def test_an_unknown_name_is_rejected_and_stays_in_the_form(editor: FormUser) -> None:
    page = editor.press(editor.open(FORM_PATH), "Add as mentioned", 400, value="Tavian <Brightwatr>")
    assert "did you mean Tavian Brightwater?" in get_notices(page)
    assert page.get_element_by_id("person").value == "Tavian <Brightwatr>"


def test_a_correction_cannot_be_applied_twice(editor: FormUser) -> None:
    page = editor.open(FORM_PATH)
    editor.press(page, "Hide")
    assert "already hidden" in get_notices(editor.press(page, "Hide", 400))
    assert len(load_changes(editor.index)) == 1


def test_a_story_can_be_removed_from_the_page_of_a_person(editor: FormUser) -> None:
    page = editor.press(editor.open(f"/celebrities/{ODALYS.id}/correct"), "Not this person")
    assert "No story is tagged with this person" in get_text(page)
    assert "sued by her" not in editor.client.get(f"/celebrities/{ODALYS.id}").text


def test_events_can_be_merged_by_url_and_split_again(editor: FormUser) -> None:
    pier, dock = UNRELATED_STORIES
    url = f"https://news.example/clusters/{pier.id}?from=top"
    page = editor.press(editor.open(f"/clusters/{dock.id}/correct"), "Merge", value=url)
    assert load_story(editor.index, dock.id).event_id == pier.id
    editor.press(page, "Take out: dock")
    assert load_story(editor.index, dock.id).event_id == dock.id


def test_events_and_threads_about_the_same_person_are_offered_for_a_merge(editor: FormUser) -> None:
    second_story = make_full_story("rent", title=HOSTILE, body=unique_body("rent"), published=NOON - timedelta(days=2))
    add_stories(editor.index, [second_story])
    mover = Corrector(Config.load(), editor.index, make_web_gazetteer, "root", NOON)
    first, second = (mover.move_event(event.id, "new") for event in (LAWSUIT, second_story))
    refusal = editor.press(editor.open(f"/threads/{first}/correct"), "Merge", 400, value="nowhere")
    assert "copy the address of its page" in get_notices(refusal)
    page = editor.press(editor.open(f"/threads/{first}/correct"), "Same thread")
    assert load_story(editor.index).thread == second
    assert page.cssselect("main script, main img") == []
    editor.press(editor.open(f"/clusters/{LAWSUIT.id}/correct"), "Same event")
    assert load_story(editor.index).event_id == second_story.id


def test_the_log_shows_only_the_entries_that_the_key_may_see(editor: FormUser) -> None:
    log_change(editor.index, NOON, "bo", "watch", "Added a private watch", owner="bo")
    log_change(editor.index, NOON, "bo", "watch", "Added a shared watch")
    editor.press(editor.open(FORM_PATH), "Hide")

    def list_entries() -> list[str]:
        return sorted(
            get_text(entry) for entry in editor.open("/corrections").cssselect(".corrections li p:first-child")
        )

    assert list_entries() == ["Added a shared watch", "Hid a story"]
    editor.sign_in("watch", name="bo")
    assert list_entries() == ["Added a private watch", "Added a shared watch"]
    assert editor.client.get(FORM_PATH).status_code == 303


def test_the_api_corrects_lists_and_undoes(editor: FormUser) -> None:
    client, path = editor.client, f"{API}/corrections"
    request = {"action": "remove-person", "target": LAWSUIT.id, "value": "The Merrow"}
    assert client.post(path, json=request).status_code == 401
    for scope, status in (("watch", 403), ("review", 200)):
        client.headers["Authorization"] = f"Bearer {api_keys.add(editor.index, scope, [scope], NOON.date())}"
        assert client.post(path, json=request).status_code == status
    assert load_story(editor.index).people == ()
    assert client.post(path, json=request).status_code == 200
    assert client.post(path, json=request | {"value": "Nobody"}).status_code == 400
    (change,) = client.get(path, params={"story": LAWSUIT.id}).json()
    assert change["by"] == "review"
    assert change["headline"] == LAWSUIT.title
    assert change["can_undo"] is True
    assert client.get(path, params={"before": change["id"]}).json() == []
    assert client.post(f"{path}/{change['id']}/undo").json()["undone_by"] == "review"
    assert client.post(f"{path}/{change['id']}/undo").status_code == 400
    assert load_story(editor.index).people == (ODALYS,)


@pytest.fixture
def people_editor(index: Index, tmp_path: Path) -> FormUser:
    """An editor of a project in which three outlets name Ida Umber."""
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    names = (UnlinkedName("Ida Umber", "about", 0.8),)
    stories = [
        make_full_story(
            slug, site=slug, body=f"It rained. Ida Umber sang of the {slug}.", published=NOON - timedelta(days=days)
        )
        for days, slug in enumerate(("pier", "dock", "ferry"))
    ]
    add_stories(index, [replace(story, names=names) for story in stories])
    config = Config.load().model_copy(update={"web_rate": 100_000.0, "people_file": people_file})
    user = FormUser(
        make_client(make_app_from_context(AppContext(config, index, load(people_file), lambda: NOW))), index
    )
    user.sign_in()
    return user


def test_the_results_for_an_unlisted_person_lead_to_the_filled_form(people_editor: FormUser) -> None:
    (link,) = people_editor.open("/search?celebrity=Ida+Umber").xpath("//a[.='Add this person']/@href")
    page = people_editor.press(people_editor.open(link), "Add the person")
    assert people_editor.client.get("/celebrities/ida-umber").status_code == 200
    assert not page.get_element_by_id("name").value


def test_a_person_is_added_and_that_can_be_undone(people_editor: FormUser) -> None:
    form = people_editor.open("/corrections/people")
    page = people_editor.press(form, "Add the person", name="Mara  Quill", aliases="The Quill,", occupation="Singer")
    assert people_editor.client.get(f"{API}/celebrities?name=The Quill").json()[0]["id"] == "mara-quill"
    people_editor.press(page, "Undo")
    assert people_editor.client.get("/celebrities/mara-quill").status_code == 404


def test_a_pasted_column_adds_one_person_a_line_and_one_undo_removes_all(people_editor: FormUser) -> None:
    lines = "Mara Quill\r\n\r\n2. Corwin  Tealby,\r\nmara quill\r\nPetra Fenn\r\n"
    paths = [f"/celebrities/{slug}" for slug in ("mara-quill", "corwin-tealby", "petra-fenn")]
    page = people_editor.press(people_editor.open("/corrections/people"), "Add the person", name=lines)
    assert "Added 3 people: Mara Quill, Corwin Tealby, Petra Fenn." in get_notices(page)
    assert [people_editor.client.get(path).status_code for path in paths] == [200, 200, 200]
    people_editor.press(page, "Undo")
    assert [people_editor.client.get(path).status_code for path in paths] == [404, 404, 404]


@pytest.mark.parametrize(
    ("line", "aliases", "message"),
    [
        ("Odalys Merrowick", "", "Line 2: We already know"),
        ("Petra Fenn\tsinger", "", "Line 2: 'Petra Fenn singer' comes from several columns"),
        ("Names", "", "Line 2: 'Names' is the header"),
        ("Petra {\nPetra Fenn and Corwin Tealby", "", "Line 3: 'Petra Fenn and Corwin Tealby' is a list"),
        ("Petra Fenn", "The Quill", "other names belong to one person"),
        ("Petra Fenn\n" * 100 + "Al Fenn", "", "at most 100"),
    ],
)
def test_one_bad_line_adds_nobody(people_editor: FormUser, line: str, aliases: str, message: str) -> None:
    form = people_editor.open("/corrections/people")
    page = people_editor.press(form, "Add the person", 400, name=f"Mara Quill\n{line}", aliases=aliases)
    assert message in get_notices(page)
    assert page.get_element_by_id("name").value == f"Mara Quill\n{line}"
    assert people_editor.client.get("/celebrities/mara-quill").status_code == 404


@pytest.mark.parametrize("name", ["Odalys Merrowick", "", "!!!", "Mara {", "x" * 201])
def test_an_invalid_person_is_rejected_and_stays_in_the_form(people_editor: FormUser, name: str) -> None:
    page = people_editor.press(
        people_editor.open("/corrections/people"), "Add the person", 400, name=name, aliases="Q B"
    )
    assert page.get_element_by_id("aliases").value == "Q B"
    assert load_changes(people_editor.index) == []


@pytest.mark.parametrize(("button", "status"), [("Accept", 200), ("Reject", 404)])
def test_a_newcomer_is_accepted_or_rejected(people_editor: FormUser, button: str, status: int) -> None:
    page = people_editor.press(people_editor.open("/corrections/people"), button)
    assert "No unknown name" in get_text(page)
    assert people_editor.client.get("/celebrities/ida-umber").status_code == status
    assert "Accept: Ida Umber" in get_text(people_editor.press(page, "Undo"))


@pytest.mark.parametrize(
    ("name", "aliases", "message"),
    [
        ("Mara Quill, Ida Umber", "", "is a list of several people"),
        ("Mara Quill and Ida Umber", "", "is a list of several people"),
        ("Mara Quill; Ida Umber; & Odalys", "", "is a list of several people"),
        ("Mara Quill", "Q B, the", "'the' can't be another name"),
        ("Mara Quill", "She", "'She' can't be another name"),
    ],
)
def test_a_list_of_people_and_a_small_word_as_another_name_are_rejected(
    people_editor: FormUser, name: str, aliases: str, message: str
) -> None:
    page = people_editor.press(
        people_editor.open("/corrections/people"), "Add the person", 400, name=name, aliases=aliases
    )
    assert message in get_notices(page)
    assert load_changes(people_editor.index) == []


@pytest.mark.parametrize("name", ["Hale & Vance", "Mara Quill and the Salt Miners", "Mara Quill, Jr."])
def test_a_name_that_only_looks_like_a_list_is_added(people_editor: FormUser, name: str) -> None:
    people_editor.press(people_editor.open("/corrections/people"), "Add the person", name=name)
    assert len(load_changes(people_editor.index)) == 1


def test_a_person_with_too_many_other_names_is_rejected(people_editor: FormUser) -> None:
    aliases = ", ".join(f"Mara Quill{letter}" for letter in "abcdefghijklmnopqrstu")
    form = people_editor.open("/corrections/people")
    page = people_editor.press(form, "Add the person", 400, name="Mara Quill", aliases=aliases)
    assert "can have 20 other names" in page.text_content()


def test_a_decision_on_an_overlong_name_is_rejected(people_editor: FormUser) -> None:
    form = people_editor.open("/corrections/people")
    page = people_editor.press(form, "Reject", 400, name="Ida ".ljust(MAX_NAME_CHARS + 1, "x"))
    assert "no known decision" in get_notices(page)
    assert load_changes(people_editor.index) == []


def test_an_overlong_cursor_of_the_log_is_rejected(people_editor: FormUser) -> None:
    response = people_editor.client.get("/corrections", params={"before": "1" * 501})
    assert response.is_client_error
    assert "at most 500" in response.text


def test_the_page_sets_an_author_and_a_date_and_readers_are_told(editor: FormUser) -> None:
    def read_story_page() -> str:
        return get_text(editor.open(f"/stories/{LAWSUIT.id}"))

    assert "set by an editor" not in read_story_page()
    page = editor.press(editor.open(FORM_PATH), "Set the author", value="Ida <b>Lund; Bo Ek")
    assert "by Ida <b>Lund" in read_story_page()
    assert "Bo Ek (author set by an editor)" in read_story_page()
    refused = editor.press(page, "Set the date", 400, value="2026-11-25")
    assert "first seen on 2026-11-20" in get_text(refused)
    assert refused.xpath("//input[@value='2026-11-25']/@id") == ["published"]
    page = editor.press(page, "Set the date", value="2026-11-18 14:30")
    assert page.get_element_by_id("published").value == "2026-11-18 14:30"
    assert "(author and date set by an editor)" in read_story_page()


def test_the_api_removes_the_authors_only_for_an_empty_value(editor: FormUser) -> None:
    key = api_keys.add(editor.index, "bot", ["review"], NOON.date())

    def post(**fields: str) -> int:
        body, headers = {"target": LAWSUIT.id, **fields}, {"Authorization": f"Bearer {key}"}
        return editor.client.post(f"{API}/corrections", json=body, headers=headers).status_code

    assert post(action="published", value="2026-11-18") == post(action="author", value="Ida Lund") == 200
    assert post(action="author") == 400
    assert post(action="author", value="") == 200
    story = load_story(editor.index)
    assert (story.authors, story.published_precision) == ((), "day")
