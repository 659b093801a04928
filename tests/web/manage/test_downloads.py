"""Downloading a digest and the draft."""

import json
from pathlib import Path
from typing import Any

import pytest
from lxml.html import HtmlElement

from aggregator.config import Config
from aggregator.digest import file_name, render
from aggregator.digest.formats import FILE_FORMATS, Format
from aggregator.digest.service import DigestService
from aggregator.index import Index
from tests.support.durations import DAY, HOUR
from tests.support.forms import DRAFT_PATH, FormUser, list_lead_outlets
from tests.support.newsroom import NOON
from tests.support.own_templates import BROKEN, FOOTER, write_template
from tests.support.watches import make_outlet_story
from tests.support.web import NOW, add_stories, get_text, make_app, make_client

TODAY, YESTERDAY = "/digests/2026-11-20", "/digests/2026-11-19"
INTRO = "Good morning from the café"

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture(autouse=True)
def stories(user: FormUser) -> None:
    times = {"mole": NOON - DAY, "quay": NOON - HOUR, "port": NOON}
    add_stories(user.index, [make_outlet_story(site, at) for site, at in times.items()])


def download(user: FormUser, page: HtmlElement, form: Format) -> Any:
    """Follow the link to a format in the page's menu."""
    (link,) = [link for link in page.cssselect("a[download]") if get_text(link) == FILE_FORMATS[form].title]
    response = user.client.get(link.get("href"), follow_redirects=True)
    assert response.status_code == 200
    return response


def edit_draft(user: FormUser) -> HtmlElement:
    user.sign_in("review")
    return user.press(user.open(DRAFT_PATH), "Drop: port", intro=INTRO)


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_anybody_gets_the_file_that_the_command_writes(user: FormUser, settings: dict[str, Any], form: Format) -> None:
    config = Config.load().model_copy(update=settings)
    edition = DigestService(user.index, config, NOW.now).get_digest(NOON.date() - DAY).edition
    response = download(user, user.open(YESTERDAY), form)
    assert response.text == render(edition, form, web=config.web_address, name=config.web_name)
    assert response.headers["content-disposition"] == f'attachment; filename="{file_name(edition, form)}"'
    assert response.headers["content-type"].startswith(FILE_FORMATS[form].media_type)


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_the_file_of_the_draft_has_the_editors_changes(user: FormUser, form: Format) -> None:
    response = download(user, edit_draft(user), form)
    text = json.dumps(response.json(), ensure_ascii=False) if form == "json" else response.text
    assert [part in text for part in (INTRO, "quay tells", "port tells")] == [True, True, False]
    assert response.headers["cache-control"] == "no-store"


def test_the_public_file_has_the_changes_once_its_page_has_them(user: FormUser) -> None:
    draft = edit_draft(user)
    assert INTRO not in download(user, user.open(TODAY), "text").text
    user.press(draft, "Send to all")
    page = user.open(TODAY)
    assert list_lead_outlets(page) == ["quay"]
    for source in (page, draft):  # the link of a draft that has gone out still works
        fields = download(user, source, "json").json()
        assert fields["editor_note"] == INTRO
        assert [event["lead"]["title"] for event in fields["events"]] == ["quay tells"]
        assert "port tells" not in json.dumps(fields)


def test_downloading_stores_nothing_and_leaves_the_draft_open(user: FormUser, settings: dict[str, Any]) -> None:
    user.sign_in()
    user.open("/editor")
    kinds = user.index.entry_kinds()
    for path in (YESTERDAY, "/editor/2026-11-19"):
        download(user, user.open(path), "html")
    assert not settings["digest_dir"].exists()
    assert user.index.entry_kinds() == kinds


def test_the_file_of_several_days_has_all_of_them(user: FormUser) -> None:
    response = download(user, user.open(f"{TODAY}?since=thursday"), "markdown")
    assert [f"{site} tells" in response.text for site in ("mole", "quay", "port")] == [True] * 3
    assert "2026-11-19" in response.headers["content-disposition"]


def test_the_draft_needs_a_key_that_may_review(user: FormUser) -> None:
    user.sign_in("watch")
    assert user.client.get(f"{DRAFT_PATH}/download").headers["location"].startswith("/sign-in")


@pytest.mark.parametrize(
    ("path", "status", "advice"),
    [
        (f"{TODAY}/download?format=pdf", 422, "markdown"),
        ("/digests/2026-13-01/download", 422, "2026-11-05"),
        ("/digests/0001-01-01/download", 400, "out of range"),
        (f"{TODAY}/download?since=soon", 400, "soon"),
    ],
)
def test_a_wrong_day_or_format_is_explained(user: FormUser, path: str, status: int, advice: str) -> None:
    response = user.client.get(path)
    assert response.status_code == status
    assert advice in response.text


def test_a_download_has_the_template_unless_it_is_broken_and_the_page_never_has(
    index: Index, settings: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.config.project.home", lambda: tmp_path)
    client = make_client(make_app(index, **settings))
    write_template(tmp_path, "html")
    assert FOOTER in client.get(f"{TODAY}/download").text
    assert FOOTER not in client.get(TODAY).text
    write_template(tmp_path, "html", BROKEN)
    assert "quay tells" in client.get(f"{TODAY}/download").text


def test_pages_and_downloads_have_the_chosen_number_of_events(index: Index, settings: dict[str, Any]) -> None:
    client = make_client(make_app(index, **settings, digest_events=1))
    for path in (TODAY, f"{TODAY}?since=2026-11-19", f"{TODAY}/download?format=csv"):
        text = client.get(path).text
        assert sum(f"{site} tells" in text for site in ("mole", "quay", "port")) == 1
