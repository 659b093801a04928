"""Two editors work on one draft, each on a page that doesn't show the other's latest change."""

from datetime import date
from typing import Any

import pytest
from lxml import html

from aggregator.digest.edits import MAX_NOTE_CHARS, DigestEdits, load_edits
from aggregator.store.change_log import load_changes
from tests.channels.conftest import Mailbox
from tests.newsroom import NOON
from tests.watch.conftest import HOUR, MINUTE, together, told
from tests.web.conftest import HOSTILE, client_of, fill, text
from tests.web.manage.conftest import User, messages
from tests.web.manage.test_editor import TODAY, mailed

pytestmark = pytest.mark.usefixtures("small_gazetteer")
QUAY, PORT, JETTY, PIER, DOCK = (told(site).id for site in ("quay", "port", "jetty", "pier", "dock"))
NOTE, HEADLINE = f"note-{QUAY}", f"story-{QUAY}"


@pytest.fixture
def ada(user: User) -> User:
    together(user.index, told("quay"), told("port", NOON + MINUTE), told("jetty", NOON + 2 * MINUTE))
    fill(user.index, [told("pier", NOON + HOUR), told("dock")])
    user.sign_in("review")
    return user


@pytest.fixture
def bo(ada: User) -> User:
    colleague = User(client_of(ada.client.app), ada.index)  # type: ignore[arg-type]
    colleague.sign_in("review", name="bo")
    return colleague


def stored(user: User) -> DigestEdits:
    return load_edits(user.index, date(2026, 11, 20)) or DigestEdits()


def submit(
    user: User, page: html.HtmlElement, label: str, fields: dict[str, Any], status: int = 200
) -> html.HtmlElement:
    return user.press(page, label, status, **fields)


def test_choosing_a_headline_keeps_a_colleagues_note_and_introduction(ada: User, bo: User) -> None:
    page = ada.open(TODAY)
    submit(bo, bo.open(TODAY), "Save: quay", {NOTE: "Checked", "intro": "Good morning"})
    submit(ada, page, "Save: quay", {HEADLINE: PORT})
    assert stored(ada) == DigestEdits(headlines={QUAY: PORT}, notes={QUAY: "Checked"}, intro="Good morning")


@pytest.mark.parametrize("button", ["Up: dock", "Drop: dock", "Pin: dock", "Send a test", "Send to all"])
def test_every_button_saves_what_was_typed(ada: User, button: str) -> None:
    submit(ada, ada.open(TODAY), button, {"intro": "Good morning", NOTE: "Checked", "to": "readers@example.org"})
    assert stored(ada).intro == "Good morning"
    assert stored(ada).notes == {QUAY: "Checked"}


def test_an_emptied_field_removes_the_note(ada: User) -> None:
    page = submit(ada, ada.open(TODAY), "Save: quay", {NOTE: "Checked"})
    submit(ada, page, "Save: quay", {NOTE: ""})
    assert stored(ada).notes == {}


@pytest.mark.parametrize(
    ("field", "theirs", "mine"), [("intro", HOSTILE, "Mine"), (NOTE, "Theirs", HOSTILE), (HEADLINE, PORT, JETTY)]
)
def test_a_conflict_saves_nothing_until_the_form_is_sent_again(
    ada: User, bo: User, field: str, theirs: str, mine: str
) -> None:
    page = ada.open(TODAY)
    submit(bo, bo.open(TODAY), "Save the line", {field: theirs})
    before = stored(bo)
    page = submit(ada, page, "Drop: dock", {field: mine, f"note-{PIER}": "Also mine"}, 409)
    assert stored(ada) == before
    assert (theirs if field != HEADLINE else "chose the first headline") in messages(page)
    ada.press(page, "Save the line")
    edits = stored(ada)
    assert mine in (edits.intro, edits.notes.get(QUAY), edits.headlines.get(QUAY))
    assert edits.notes[PIER] == "Also mine"


def test_the_same_change_by_both_is_no_conflict(ada: User, bo: User) -> None:
    page = ada.open(TODAY)
    submit(bo, bo.open(TODAY), "Save the line", {"intro": "Hello"})
    assert messages(submit(ada, page, "Save the line", {"intro": "Hello"})) == ""


def test_a_refused_form_keeps_what_was_typed(ada: User) -> None:
    page = submit(ada, ada.open(TODAY), "Up: dock", {"intro": "a" * (MAX_NOTE_CHARS + 1), NOTE: "Checked"}, 400)
    assert page.get_element_by_id(f"{NOTE}-field").value == "Checked"


def test_a_refused_note_for_an_item_that_was_dropped_is_shown(ada: User, bo: User) -> None:
    page = ada.open(TODAY)
    submit(bo, bo.open(TODAY), "Drop: quay", {NOTE: "Theirs"})
    assert "“Mine”" in messages(submit(ada, page, "Save: quay", {NOTE: "Mine"}, 409))


@pytest.mark.parametrize("button", ["Save the line", "Send to all"])
def test_text_typed_into_a_digest_that_has_gone_out_is_shown(ada: User, bo: User, button: str) -> None:
    page = ada.open(TODAY)
    bo.press(bo.open(TODAY), "Send to all")
    assert "“Too late”" in messages(submit(ada, page, button, {"intro": "Too late"}, 409))


def test_sending_twice_mails_the_typed_introduction_once(ada: User, mailbox: Mailbox) -> None:
    page = ada.open(TODAY)
    submit(ada, page, "Send to all", {"intro": "Good morning"})
    assert "sent before" in messages(submit(ada, page, "Send to all", {"intro": "Good morning"}))
    assert "Good morning" in text(mailed(mailbox))


def test_starting_again_does_not_discard_changes_that_the_page_did_not_show(ada: User, bo: User) -> None:
    page = ada.open(TODAY)
    submit(bo, bo.open(TODAY), "Save: quay", {NOTE: "Checked"})
    page = ada.press(page, "Discard all", 409)
    assert stored(ada).notes == {QUAY: "Checked"}
    ada.press(page, "Discard all")
    assert stored(ada) == DigestEdits()


def test_long_notes_in_another_script_fit_into_the_form(ada: User) -> None:
    fields = dict.fromkeys(("intro", NOTE, f"note-{PIER}", f"note-{DOCK}"), "語" * MAX_NOTE_CHARS)
    page = submit(ada, ada.open(TODAY), "Save the line", fields)
    ada.press(page, "Pin: dock")
    assert stored(ada).pinned == (DOCK,)


def test_a_form_of_the_last_release_still_saves(ada: User) -> None:
    token = ada.open(TODAY).cssselect("[name=csrf_token]")[0].value
    for fields in (
        {"action": "intro", "note": "Hello"},
        {"action": "save", "event": QUAY, "note": "Checked", "story": PORT, "shown_story": QUAY},
        {"action": "drop", "event": DOCK},
    ):
        ada.client.post(TODAY, data={"csrf_token": token, **fields})
    assert stored(ada) == DigestEdits(dropped=(DOCK,), headlines={QUAY: PORT}, notes={QUAY: "Checked"}, intro="Hello")


def test_each_change_is_logged_with_its_editor(ada: User, bo: User) -> None:
    submit(ada, ada.open(TODAY), "Drop: dock", {"intro": "Hello"})
    bo.client.post("/reader", data={"clips": f"+{PIER}"})
    bo.press(bo.open(TODAY), "Save the line")  # changes nothing
    bo.press(bo.open(TODAY), "Send to all")
    assert sorted((change.by, change.text) for change in load_changes(ada.index)) == [
        ("ada", "Changed the line at the top of the digest of 2026-11-20"),
        ("ada", "Dropped an item from the digest of 2026-11-20"),
        ("bo", "Clipped an event for the next digest"),
        ("bo", "Sent the digest of 2026-11-20"),
    ]
