"""Digests on the web and in the editor's draft, when news has arrived after their day."""

import pytest

from tests.support.durations import DAY
from tests.support.forms import FormUser
from tests.support.newsroom import NOON
from tests.support.overnight import ARREST, CLAIM, DENIAL, NIGHT, make_report
from tests.support.watches import store_as_event
from tests.support.web import get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")
THURSDAY = "2026-11-19"


@pytest.fixture(autouse=True)
def stories(user: FormUser) -> None:
    """It is Friday, so the night is the one after Thursday."""
    store_as_event(user.index, make_report("quay", CLAIM, NOON - DAY), make_report("port", DENIAL, NIGHT - DAY))
    store_as_event(user.index, make_report("pier", ARREST, NIGHT - DAY))
    store_as_event(user.index, make_report("attic", "Tavian Brightwater buys a lighthouse", NOON - 3 * DAY))
    user.index.refresh()


@pytest.mark.parametrize("path", [f"/digests/{THURSDAY}", f"/editor/{THURSDAY}", "/digests/yesterday?since=tuesday"])
def test_a_page_has_the_denial_and_the_news_since_midnight(user: FormUser, path: str) -> None:
    user.sign_in("review")
    page = user.open(path)
    assert [DENIAL in quote.text_content() for quote in page.cssselect(".evidence.denial")] == [True]
    assert ARREST in get_text(page).partition("Since midnight")[2]


def test_a_denied_headline_stands_alone_neither_in_a_link_preview_nor_on_the_front_page(user: FormUser) -> None:
    previews = user.open(f"/digests/{THURSDAY}").cssselect("meta[content]")
    assert [tag.get("property") for tag in previews if CLAIM in tag.get("content")] == []
    assert CLAIM not in get_text(user.open("/").cssselect("[aria-labelledby=yesterday]")[0])


def test_an_editor_drops_a_headline_since_midnight(user: FormUser) -> None:
    user.sign_in("review")
    page = user.press(user.open(f"/editor/{THURSDAY}"), f"Drop: {ARREST}")
    assert "Since midnight" not in get_text(page)


def test_the_form_of_the_archive_leads_to_a_digest_of_several_days(user: FormUser) -> None:
    text = get_text(user.open(f"/digests?since=2026-11-17&until={THURSDAY}"))
    assert "Tuesday, 17 November 2026 to Thursday, 19 November 2026" in text
    assert "buys a lighthouse" in text


def test_a_digest_of_several_days_does_not_publish_a_draft(user: FormUser) -> None:
    user.sign_in("review")
    user.press(user.open(f"/editor/{THURSDAY}"), "Save the line", intro="Not yet public")
    assert "Not yet public" not in get_text(user.open("/digests/2026-11-20?since=tuesday"))


@pytest.mark.parametrize("path", [f"/digests/{THURSDAY}", f"/editor/{THURSDAY}"])
def test_a_page_has_a_later_headline(user: FormUser, path: str) -> None:
    first = make_report("dock", "Tavian Brightwater plans a concert", NOON - DAY)
    later = make_report("mole", "Tavian Brightwater will rest, <b>not</b> sing", NIGHT - DAY)
    store_as_event(user.index, first, later)
    user.index.refresh()
    user.sign_in("review")
    assert f"Later headline “{later.title}”" in get_text(user.open(path))
