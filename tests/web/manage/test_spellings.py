"""The page on which an editor restricts a person's spellings."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
import time_machine
from playwright.sync_api import expect

from aggregator.config import Config
from aggregator.index import Index
from aggregator.people.gazetteer.changes.operations import Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.web.manage import spellings
from tests.support import inline_crawl
from tests.support.browser import KeyboardUser
from tests.support.changing_outlet import ChangingOutlet
from tests.support.forms import FormUser, get_notices
from tests.support.newsroom import ODALYS, PEOPLE
from tests.support.web import HOSTILE, NOW, add_stories, get_text
from tests.support.wrong_page import NICKNAME, SINGER_TITLES, add_wrong_page, list_titles, make_tagged_story, run_retag

pytestmark = pytest.mark.usefixtures("empty_gazetteer")
PATH = f"/celebrities/{ODALYS.id}/spellings"


@pytest.fixture
def settings(settings: dict[str, Any]) -> dict[str, Any]:
    settings["people_file"].write_text(PEOPLE, encoding="utf-8")
    return settings


@pytest.fixture
def config(settings: dict[str, Any], tmp_path: Path) -> Config:
    own = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive", "spider_modules": ()}
    return Config.load().model_copy(update=settings | own)


@pytest.fixture
def editor(user: FormUser, config: Config) -> FormUser:
    add_wrong_page(user.index, config)
    user.sign_in()
    return user


@pytest.fixture
def fixed_clock() -> Iterator[None]:
    with time_machine.travel(NOW.now):
        yield


def crawl(config: Config, outlet: ChangingOutlet) -> None:
    """Crawl in another thread, because Playwright has an event loop in this one."""
    with inline_crawl.inline_workers(config), ThreadPoolExecutor(1) as executor:
        executor.submit(inline_crawl.crawl, config, outlet).result()


@pytest.mark.usefixtures("fixed_clock")
def test_an_editor_clears_a_wrong_page_a_crawl_does_not_refill_it_and_undo_restores_it(
    keyboard: KeyboardUser, site: str, index: Index, config: Config
) -> None:
    outlet = ChangingOutlet()
    first = outlet.publish(NICKNAME)
    crawl(config, outlet)
    page, person_url = keyboard.page, f"{site}/celebrities/{ODALYS.id}"
    wrong_headlines = page.get_by_role("heading", name=NICKNAME)
    page.goto(f"{site}/sign-in")
    keyboard.sign_in(index)
    page.goto(person_url)
    expect(wrong_headlines).to_have_count(1)
    keyboard.press("link", "Spellings")
    page.get_by_role("group", name=NICKNAME).get_by_label("Never counts").press("Space")
    keyboard.press("button", "Preview the change")
    expect(page.get_by_role("heading", name="This removes 1 of")).to_be_visible()
    keyboard.snapshot()
    keyboard.press("button", "Save the change")
    expect(page.get_by_role("status")).to_contain_text("“Merry Odalys” is switched off")
    keyboard.snapshot()
    run_retag(index, config)
    page.goto(person_url)
    expect(wrong_headlines).to_have_count(0)

    outlet.retitle(first)
    second = outlet.publish(NICKNAME)
    crawl(config, outlet)
    page.reload()
    expect(wrong_headlines).to_have_count(0)

    keyboard.press("link", "Corrections")
    keyboard.press("button", "Undo")
    run_retag(index, config)
    page.goto(person_url)
    expect(wrong_headlines.first).to_be_visible()
    assert {first.title, second.title} <= list_titles(index)


def test_a_preview_saves_nothing_and_saving_stores_what_was_previewed(editor: FormUser, config: Config) -> None:
    preview = editor.press(editor.open(PATH), "Preview", **{"use-1": "not-alone"})
    assert get_text(preview.get_element_by_id("preview")) == "This removes 2 of 4 stories"
    assert Journal(config.people_file).read().entries == ()
    saved = editor.press(preview, "Save")
    assert "are being tagged again" in get_notices(saved)
    run_retag(editor.index, config)
    assert list_titles(editor.index) == SINGER_TITLES
    assert get_notices(editor.open(PATH)) == ""
    assert "Nothing would change" in get_notices(editor.press(preview, "Save", status=400))


def test_the_page_says_when_it_has_not_read_all_stories(editor: FormUser, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(spellings, "MAX_READ_STORIES", 1)
    text = get_text(editor.press(editor.open(PATH), "Preview", **{"use-1": "off"}))
    assert "This removes at least 1 of 4 stories" in text
    assert "Up to 2 more may be removed" in text
    assert "What matched in the newest 1 of 4 stories" in text


@pytest.mark.parametrize("fields", [{"use-1": "maybe"}, {"spelling": "?!", "use-1": "off", "save": "1"}, {}])
def test_a_bad_form_is_refused(editor: FormUser, config: Config, fields: dict[str, str]) -> None:
    assert get_notices(editor.press(editor.open(PATH), "Preview", status=400, **fields))
    assert Journal(config.people_file).read().entries == ()


def test_a_retired_person_has_no_form(editor: FormUser, config: Config) -> None:
    form = editor.open(PATH)
    Journal(config.people_file).write(Retire(ODALYS.id))
    assert not editor.open(PATH).cssselect(".spellings")
    assert "is retired" in get_notices(editor.press(form, "Preview", status=400, **{"use-1": "off"}))


def test_an_example_stays_text(editor: FormUser, config: Config) -> None:
    add_stories(editor.index, [make_tagged_story(config, -1, "A tour", f"We saw The Merrow {HOSTILE}")])
    assert f"We saw The Merrow {HOSTILE[:20]}" in get_text(editor.open(PATH))


def test_the_page_and_its_link_need_the_permission_review(user: FormUser) -> None:
    user.sign_in("watch")
    assert user.client.get(PATH).status_code == 303
    assert user.client.post(PATH, data={"spelling": NICKNAME, "use-1": "off", "save": "1"}).status_code == 403
    assert not user.open(f"/celebrities/{ODALYS.id}").cssselect(f'a[href="{PATH}"]')
