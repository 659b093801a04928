from typing import Any

import pytest

from aggregator.config import Config
from aggregator.digest import drafts
from aggregator.operations.jobs import maintenance
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.forms import DRAFT_PATH, FormUser, get_notices, list_lead_outlets, parse_last_mail
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event
from tests.support.web import HOSTILE, add_stories, get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")
NEXT_MORNING = NOON + 18 * HOUR
QUAY = make_outlet_story("quay").id


@pytest.fixture(autouse=True)
def stories(user: FormUser) -> None:
    store_as_event(user.index, make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE))
    add_stories(
        user.index,
        [make_outlet_story("pier", NOON + HOUR), make_outlet_story("dock"), make_outlet_story("attic", NOON - 3 * DAY)],
    )


def run_schedule(user: FormUser, settings: dict[str, Any], days: int = 0) -> None:
    maintenance.digest(user.index, Config.load().model_copy(update=settings), NEXT_MORNING + days * DAY)


def test_the_scheduled_digest_has_the_edits_and_escapes_notes(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in("review")
    page = user.open("/editor")
    assert list_lead_outlets(page) == ["quay", "pier", "dock"]
    page = user.press(user.press(page, "Pin: dock"), "Drop: pier")
    page = user.press(
        page, "Save: quay", 200, **{f"story-{QUAY}": make_outlet_story("port").id, f"note-{QUAY}": HOSTILE}
    )
    page = user.press(page, "Save the line", intro=f"Hello {HOSTILE}")
    assert list_lead_outlets(page) == ["dock", "port"]
    assert list_lead_outlets(user.open("/digests/2026-11-20")) == ["quay", "pier", "dock"]  # a draft is not public
    assert "A test was sent" in get_notices(user.press(page, "Send a test", to="readers@example.org"))
    run_schedule(user, settings)
    assert [mail["Subject"] for mail in mailbox.mails] == ["[test] dock tells", "dock tells"]
    mail = parse_last_mail(mailbox)
    assert list_lead_outlets(mail) == ["dock", "port"]
    assert get_text(mail).count(HOSTILE) == 2
    assert mail.cssselect("script, img") == []
    assert mailbox.mails[-1]["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"


def test_a_digest_sent_early_is_sent_once_and_later_stories_go_into_the_next(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    page = user.press(user.open(DRAFT_PATH), "Down: quay")
    assert "Sent to readers@example.org" in get_notices(user.press(page, "Send to all"))
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["pier", "quay", "dock"]
    assert list_lead_outlets(user.open(DRAFT_PATH)) == ["pier", "quay", "dock"]
    assert "sent before" in get_notices(user.press(page, "Send to all"))
    user.press(page, "Pin: dock", 409)
    add_stories(user.index, [make_outlet_story("late", NOON + 9 * HOUR)])
    assert list_lead_outlets(user.open("/editor")) == ["late"]
    run_schedule(user, settings)
    run_schedule(user, settings, days=1)
    assert len(mailbox.mails) == 2
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["late"]
    assert (settings["digest_dir"] / "digest-2026-11-20.html").exists()


@pytest.mark.parametrize("typed", [{}, {"intro": "Good morning"}])
def test_a_second_click_on_send_says_that_the_digest_is_being_sent(
    user: FormUser, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch, typed: dict[str, str]
) -> None:
    user.sign_in()
    page = user.open(DRAFT_PATH)
    send_draft, answers = drafts.send_draft, []

    def send_between_clicks(*arguments: Any, **options: Any) -> Any:
        answers.append(user.press(page, "Send to all", **typed))
        outcomes = send_draft(*arguments, **options)
        answers.append(user.press(page, "Send to all", **typed))
        return outcomes

    monkeypatch.setattr(drafts, "send_draft", send_between_clicks)
    assert "Sent to readers@example.org" in get_notices(user.press(page, "Send to all", **typed))
    assert [get_text(answer.find(".//h1")).endswith("is being sent") for answer in answers] == [True, True]
    assert len(mailbox.mails) == 1


def test_enter_keeps_the_address_for_a_test_and_sends_nothing(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    page = user.press(user.open(DRAFT_PATH), "Save the line", action="", intro="Good morning", to="ada@example.org")
    assert "choose “Send a test”" in get_notices(page)
    assert page.get_element_by_id("to").value == "ada@example.org"
    assert "Good morning" in get_text(user.open(DRAFT_PATH))
    assert mailbox.mails == []


def test_a_draft_that_has_changed_or_failed_to_send_stays_open(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    page = user.open(DRAFT_PATH)
    add_stories(user.index, [make_outlet_story("mole", NOON + 2 * HOUR)])
    page = user.press(page, "Send to all", 409)
    mailbox.data_error = "451 Try later"
    assert "Not sent to readers@example.org" in get_notices(user.press(page, "Send to all"))
    mailbox.data_error = ""
    add_stories(user.index, [make_outlet_story("late", NOON + 9 * HOUR)])
    run_schedule(user, settings)
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["quay", "late", "mole", "pier", "dock"]


def test_only_the_clips_of_an_editor_are_in_the_draft(user: FormUser) -> None:
    def clip(change: str) -> None:
        assert user.change_lists(clips=change) == 303

    attic, cellar = make_outlet_story("attic"), make_outlet_story("cellar", NOON - 30 * DAY)
    add_stories(user.index, [cellar])
    clip(f"+{attic.id}")
    clip(f"+{cellar.id}")
    user.sign_in("watch", name="bo")
    clip(f"+{attic.id}")
    assert user.index.list_entries("draft") == ()
    user.sign_in("review")
    assert user.index.list_entries("draft") == ()
    clip(f"+{attic.id}")
    clip(f"+{cellar.id}")
    clip(f"-{attic.id}")
    assert list_lead_outlets(user.open(DRAFT_PATH))[3:] == ["cellar"]


def test_bad_input_changes_nothing(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    page = user.open(DRAFT_PATH)
    assert "no longer in the index" in get_notices(user.press(page, "Pin: dock", 400, action="pin unknown"))
    unrelated_headline = {f"story-{QUAY}": make_outlet_story("dock").id}
    assert "another headline" in get_notices(user.press(page, "Save: quay", 400, **unrelated_headline))
    assert "shorten" in get_notices(user.press(page, "Save the line", 400, intro="a" * 501))
    assert "invalid mail address" in get_notices(user.press(page, "Send a test", 400, to="https://hooks.example/x"))
    assert user.index.list_entries("draft") == ()
    assert mailbox.mails == []


def test_an_unknown_action_is_rejected(user: FormUser) -> None:
    user.sign_in()
    page = user.press(user.open(DRAFT_PATH), "Pin: dock", 400, action=f"explode {QUAY}")
    assert "unknown action 'explode'" in get_notices(page).lower()
    assert user.index.list_entries("draft") == ()


def test_a_recipient_of_the_digest_can_unsubscribe(user: FormUser, mailbox: Mailbox, settings: dict[str, Any]) -> None:
    run_schedule(user, settings)
    user.press(user.open(parse_last_mail(mailbox).xpath("//a[.='Unsubscribe']/@href")[0]), "Unsubscribe")
    add_stories(user.index, [make_outlet_story("next", NOON + DAY)])
    run_schedule(user, settings, days=1)
    assert len(mailbox.mails) == 1


def test_an_external_address_gets_a_single_confirmation_mail_and_no_test(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    for _ in range(2):
        page = user.press(user.open(DRAFT_PATH), "Send a test", 400, to="new@stranger.example")
        assert "must confirm" in get_notices(page)
    (mail,) = mailbox.mails
    assert "[test]" not in mail["Subject"]
