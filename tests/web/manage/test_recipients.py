"""Adding and removing the recipients of the digest in the browser."""

from typing import Any

import pytest
from lxml.html import HtmlElement

from aggregator.config import Config
from aggregator.digest.sending.recipients import load_recipients
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.index.audit_log import load_changes
from aggregator.web.manage import mail_limits
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY, HOUR
from tests.support.forms import DRAFT_PATH, EXTERNAL_ADDRESS, FormUser, find_link_in_last_mail, get_notices
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, make_outlet_story
from tests.support.web import HOSTILE, add_stories, get_text, make_app, make_client

PATH = "/editor/recipients"
BOSS = "boss@example.org"  # in MAIL_TRUSTED_DOMAINS
READERS = "readers@example.org"  # in DIGEST_TO

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def add(user: FormUser, to: str, status: int = 200) -> HtmlElement:
    return user.press(user.open(PATH), "Add", status, to=to)


def describe(page: HtmlElement, address: str) -> str:
    return next(get_text(row) for row in page.cssselect("article") if get_text(row).startswith(address))


def send_due(index: Index, settings: dict[str, Any], mailbox: Mailbox, days: int = 0) -> list[str]:
    """Add a story to a day from today on, and run the job on the morning after it. Return who got a mail."""
    before = len(mailbox.recipients)
    add_stories(index, [make_outlet_story(f"day{days}", NOON + days * DAY)])
    list(send_all_due(DigestService(index, Config.load().model_copy(update=settings), NEXT_MORNING + days * DAY)))
    return [address for (address,) in mailbox.recipients[before:]]


def sign_in_with_settings(index: Index, settings: dict[str, Any], name: str = "ada") -> FormUser:
    user = FormUser(make_client(make_app(index, **settings)), index)
    user.sign_in(name=name)
    return user


def test_an_address_gets_the_digest_from_its_confirmation_until_it_is_removed(
    user: FormUser, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    user.sign_in("review")
    assert "until it confirms" in describe(add(user, EXTERNAL_ADDRESS), EXTERNAL_ADDRESS)
    confirmation = user.open(find_link_in_last_mail(mailbox, "confirm"))
    assert send_due(user.index, settings, mailbox, -1) == [READERS]
    user.press(confirmation, "Confirm")
    assert "the news of Friday, 20 November 2026" in describe(user.open(PATH), EXTERNAL_ADDRESS)
    assert send_due(user.index, settings, mailbox, -1) == []
    assert send_due(user.index, settings, mailbox) == [READERS, EXTERNAL_ADDRESS]
    user.press(user.open(PATH), "Remove")
    assert send_due(user.index, settings, mailbox, 1) == [READERS]
    assert [(change.by, change.text) for change in load_changes(user.index)] == [
        ("ada", f"Removed {EXTERNAL_ADDRESS} from the recipients of the digest"),
        ("ada", f"Added {EXTERNAL_ADDRESS} to the recipients of the digest"),
    ]


def test_a_recipient_misses_no_day_if_the_job_first_runs_days_later(
    user: FormUser, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    add_stories(user.index, [make_outlet_story("quay"), make_outlet_story("port", NOON - 2 * DAY)])
    user.sign_in()
    add(user, BOSS)
    assert send_due(user.index, settings | {"digest_to": ()}, mailbox, 1) == [BOSS]
    assert [f"{site} tells" in str(mailbox.mails[0]) for site in ("port", "quay", "day1")] == [False, True, True]


def test_without_digest_to_an_editor_adds_a_recipient_and_sends_the_open_draft(
    index: Index, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    add_stories(index, [make_outlet_story("quay", NOON - DAY)])
    user = sign_in_with_settings(index, settings | {"digest_to": ()})
    add(user, BOSS)
    assert f"Sent to {BOSS}" in get_notices(user.press(user.open("/editor"), "Send to all"))
    assert mailbox.mails[0]["Subject"] == "quay tells"
    user.press(user.open(PATH), "Remove")
    assert user.client.get("/editor").headers["location"] == DRAFT_PATH


def test_a_recipient_who_is_added_after_an_early_send_starts_with_the_next_day(
    user: FormUser, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    add_stories(user.index, [make_outlet_story("quay", NOON - HOUR)])
    user.sign_in()
    user.press(user.open(DRAFT_PATH), "Send to all")
    add(user, BOSS)
    assert send_due(user.index, settings, mailbox) == []
    assert send_due(user.index, settings, mailbox, 1) == [READERS, BOSS]


def test_only_the_recipient_can_undo_unsubscribing(user: FormUser, settings: dict[str, Any], mailbox: Mailbox) -> None:
    user.sign_in()
    add(user, BOSS)
    send_due(user.index, settings, mailbox)
    unsubscribed = user.press(user.open(find_link_in_last_mail(mailbox, "unsubscribe")), "Unsubscribe")
    assert "has unsubscribed" in describe(user.open(PATH), BOSS)
    user.press(user.open(PATH), "Remove")
    assert "has unsubscribed" in get_notices(add(user, BOSS.upper(), 400))
    assert send_due(user.index, settings, mailbox, 1) == [READERS]
    user.press(unsubscribed, "Subscribe again")
    add(user, BOSS)
    assert BOSS in send_due(user.index, settings, mailbox, 2)


def test_a_recipient_who_subscribes_again_starts_with_the_next_digest(
    user: FormUser, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    add_stories(user.index, [make_outlet_story("quay", NOON - DAY)])
    user.sign_in()
    add(user, BOSS)
    assert send_due(user.index, settings, mailbox, -1) == [READERS, BOSS]
    unsubscribed = user.press(user.open(find_link_in_last_mail(mailbox, "unsubscribe")), "Unsubscribe")
    assert send_due(user.index, settings, mailbox) == [READERS]
    user.press(unsubscribed, "Subscribe again")
    assert send_due(user.index, settings, mailbox, 1) == [READERS, BOSS]
    assert "day0 tells" not in str(mailbox.mails[-1])


def test_an_entry_of_digest_to_is_shown_but_can_be_neither_added_nor_removed(user: FormUser) -> None:
    user.sign_in()
    assert describe(user.open(PATH), READERS) == f"{READERS} It gets the digest."
    assert "DIGEST_TO" in get_notices(add(user, READERS.title(), 400))
    assert "still gets the digest" in get_notices(user.press(add(user, BOSS), "Remove", 409, address=READERS))


def test_the_secret_of_a_webhook_in_digest_to_is_not_shown(index: Index, settings: dict[str, Any]) -> None:
    user = sign_in_with_settings(index, settings | {"digest_to": ("https://hooks.example/t0ken",)})
    page = user.client.get(PATH).text
    assert "hooks.example" in page
    assert "t0ken" not in page


@pytest.mark.parametrize(
    "typed", ["", "boss", "https://ada@hooks.example/x", "file:/srv/a@b.example", "feed", "a@b@example.org", HOSTILE]
)
def test_a_list_with_anything_but_mail_addresses_adds_nobody_and_stays_in_the_field(user: FormUser, typed: str) -> None:
    user.sign_in()
    text = f"{BOSS}\n{typed}" if typed else ""
    page = add(user, text, 400)
    assert "Nobody was added" in get_notices(page)
    assert page.cssselect("textarea")[0].value == text
    assert load_recipients(user.index) == []


def test_a_pasted_list_adds_each_address_once_and_asks_once(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    for _ in range(2):
        add(user, f"Bo Boss <{BOSS}>; {EXTERNAL_ADDRESS},{BOSS.upper()}\r\n")
    assert [recipient.address for recipient in load_recipients(user.index)] == [BOSS, EXTERNAL_ADDRESS]
    assert mailbox.recipients == [[EXTERNAL_ADDRESS]]


def test_an_address_beyond_the_daily_limit_waits_and_can_be_asked_by_a_colleague(
    user: FormUser, colleague: FormUser, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(mail_limits, "DAILY_LIMIT", 1)
    user.sign_in()
    page = add(user, f"{EXTERNAL_ADDRESS}\ndi@elsewhere.example")
    assert "try again tomorrow" in get_notices(page)
    user.press(page, "Send the confirmation", 400)
    stale_page = colleague.open(PATH)
    colleague.press(stale_page, "Send the confirmation")
    assert "once a day" in get_notices(colleague.press(stale_page, "Send the confirmation", 400))
    assert mailbox.recipients == [[EXTERNAL_ADDRESS], ["di@elsewhere.example"]]


def test_a_waiting_address_can_be_started_once_its_domain_is_trusted(
    user: FormUser, settings: dict[str, Any], mailbox: Mailbox
) -> None:
    user.sign_in()
    add(user, EXTERNAL_ADDRESS)
    later = sign_in_with_settings(user.index, settings | {"mail_trusted_domains": ("elsewhere.example",)}, "bo")
    later.press(later.open(PATH), "Start sending")
    assert EXTERNAL_ADDRESS in send_due(user.index, settings, mailbox)


@pytest.mark.parametrize("setting", ["web_address", "mail_server"])
def test_a_missing_setting_is_named(index: Index, settings: dict[str, Any], setting: str) -> None:
    user = sign_in_with_settings(index, settings | {setting: ""})
    assert setting.upper() in get_notices(add(user, EXTERNAL_ADDRESS, 400))
    assert load_recipients(index) == []


@pytest.mark.parametrize("action", ["", "/start", "/remove"])
def test_only_a_key_that_may_review_sees_or_changes_the_list(user: FormUser, colleague: FormUser, action: str) -> None:
    add(colleague, BOSS)
    user.sign_in("watch")
    token = user.open("/watches/new").cssselect("[name=csrf_token]")[0].value
    fields = {"to": EXTERNAL_ADDRESS, "address": BOSS, "csrf_token": token}
    assert user.client.get(PATH).headers["location"].startswith("/sign-in")
    assert user.client.post(PATH + action, data=fields).status_code == 403
    assert colleague.client.post(PATH + action, data=fields).status_code == 403  # the token of another session
    assert [recipient.address for recipient in load_recipients(user.index)] == [BOSS]
