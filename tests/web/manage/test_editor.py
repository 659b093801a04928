from typing import Any

import pytest
from lxml import html

from aggregator.config import Config
from aggregator.schedule.work.digests import write_and_send
from tests.channels.conftest import Mailbox
from tests.newsroom import NOON
from tests.watch.conftest import DAY, HOUR, MINUTE, together, told
from tests.web.conftest import HOSTILE, fill, text
from tests.web.manage.conftest import User, messages

pytestmark = pytest.mark.usefixtures("small_gazetteer")
TODAY, MORNING = "/editor/2026-11-20", NOON + 18 * HOUR
QUAY = told("quay").id


@pytest.fixture(autouse=True)
def stories(user: User) -> None:
    together(user.index, told("quay"), told("port", NOON + MINUTE))
    fill(user.index, [told("pier", NOON + HOUR), told("dock"), told("attic", NOON - 3 * DAY)])


def titles(page: html.HtmlElement) -> list[str]:
    return [text(heading).removesuffix(" tells") for heading in page.cssselect("article h2")]


def mailed(mailbox: Mailbox) -> html.HtmlElement:
    body: Any = mailbox.mails[-1].get_body(("html",))
    return html.fromstring(body.get_content())


def run_schedule(user: User, settings: dict[str, Any], days: int = 0) -> None:
    write_and_send(user.index, Config.load().model_copy(update=settings), MORNING + days * DAY)


def test_the_scheduled_digest_has_the_changes_and_notes_stay_text(
    user: User, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in("review")
    page = user.open("/editor")
    assert titles(page) == ["quay", "pier", "dock"]
    page = user.press(user.press(page, "Pin: dock"), "Drop: pier")
    page = user.press(page, "Save: quay", 200, **{f"story-{QUAY}": told("port").id, f"note-{QUAY}": HOSTILE})
    page = user.press(page, "Save the line", intro=f"Hello {HOSTILE}")
    assert titles(page) == ["dock", "port"]
    assert titles(user.open("/digests/2026-11-20")) == ["quay", "pier", "dock"]  # a draft is not public
    assert "A test was sent" in messages(user.press(page, "Send a test", to="readers@example.org"))
    run_schedule(user, settings)
    assert [mail["Subject"] for mail in mailbox.mails] == ["[test] dock tells", "dock tells"]
    mail = mailed(mailbox)
    assert titles(mail) == ["dock", "port"]
    assert text(mail).count(HOSTILE) == 2
    assert mail.cssselect("script, img") == []
    assert mailbox.mails[-1]["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"


def test_a_digest_sent_early_is_sent_once_and_later_stories_go_into_the_next(
    user: User, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    page = user.press(user.open(TODAY), "Down: quay")
    assert "Sent to readers@example.org" in messages(user.press(page, "Send to all"))
    assert titles(mailed(mailbox)) == titles(user.open(TODAY)) == ["pier", "quay", "dock"]
    assert "sent before" in messages(user.press(page, "Send to all"))
    user.press(page, "Pin: dock", 409)
    fill(user.index, [told("late", NOON + 9 * HOUR)])
    assert titles(user.open("/editor")) == ["late"]
    run_schedule(user, settings)
    run_schedule(user, settings, days=1)
    assert len(mailbox.mails) == 2
    assert titles(mailed(mailbox)) == ["late"]
    assert (settings["digest_dir"] / "digest-2026-11-20.html").exists()


def test_a_draft_that_has_changed_or_failed_to_send_stays_open(
    user: User, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    page = user.open(TODAY)
    fill(user.index, [told("mole", NOON + 2 * HOUR)])
    page = user.press(page, "Send to all", 409)
    mailbox.refusing = "451 Try later"
    assert "Not sent to readers@example.org" in messages(user.press(page, "Send to all"))
    mailbox.refusing = ""
    fill(user.index, [told("late", NOON + 9 * HOUR)])
    run_schedule(user, settings)
    assert titles(mailed(mailbox)) == ["quay", "late", "mole", "pier", "dock"]


def test_only_the_clips_of_an_editor_are_in_the_draft(user: User) -> None:
    def clip(change: str) -> None:
        assert user.client.post("/reader", data={"clips": change}).status_code == 303

    attic, cellar = told("attic"), told("cellar", NOON - 30 * DAY)
    fill(user.index, [cellar])
    clip(f"+{attic.id}")
    clip(f"+{cellar.id}")
    user.sign_in("watch", name="bo")
    clip(f"+{attic.id}")
    assert user.index.list_entries("draft") == ()
    user.sign_in("review")
    assert titles(user.open(TODAY))[3:] == ["attic"]  # the other clip is too old to be meant for this issue
    clip(f"+{cellar.id}")
    clip(f"-{attic.id}")
    assert titles(user.open(TODAY))[3:] == ["cellar"]


def test_bad_input_changes_nothing(user: User, mailbox: Mailbox) -> None:
    user.sign_in()
    page = user.open(TODAY)
    assert "no longer in the index" in messages(user.press(page, "Pin: dock", 400, action="pin unknown"))
    assert "another headline" in messages(user.press(page, "Save: quay", 400, **{f"story-{QUAY}": told("dock").id}))
    assert "shorten" in messages(user.press(page, "Save the line", 400, intro="a" * 501))
    assert "invalid mail address" in messages(user.press(page, "Send a test", 400, to="https://hooks.example/x"))
    assert user.index.list_entries("draft") == ()
    assert mailbox.mails == []


def test_a_recipient_of_the_digest_can_unsubscribe(user: User, mailbox: Mailbox, settings: dict[str, Any]) -> None:
    run_schedule(user, settings)
    user.press(user.open(mailed(mailbox).xpath("//a[.='Unsubscribe']/@href")[0]), "Unsubscribe")
    fill(user.index, [told("next", NOON + DAY)])
    run_schedule(user, settings, days=1)
    assert len(mailbox.mails) == 1


def test_a_stranger_gets_one_confirmation_mail_and_no_test(user: User, mailbox: Mailbox) -> None:
    user.sign_in()
    for _ in range(2):
        assert "must confirm" in messages(user.press(user.open(TODAY), "Send a test", 400, to="new@stranger.example"))
    assert ["[test]" in mail["Subject"] for mail in mailbox.mails] == [False]
