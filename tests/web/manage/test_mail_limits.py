"""Confirmation of recipients, unsubscribing, and daily limits on mail."""

from dataclasses import replace
from typing import Any

import pytest

from aggregator.channels import parse_channel
from aggregator.channels.consent import ask_for_consent
from aggregator.config import Config
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.watch import Watch, add_watch, remove_watch, update_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.store import unsubscribed_channels
from aggregator.web.manage import mail_limits
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY
from tests.support.forms import EXTERNAL_ADDRESS, FormUser, find_link_in_last_mail, get_notices, get_only_watch
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON, PEOPLE
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, get_text, make_app, make_client


def save_watch(user: FormUser, to: str = EXTERNAL_ADDRESS, status: int = 200, **fields: str) -> Any:
    return user.press(user.open("/watches/new"), "Save", status, query="title:tells", to=to, **fields)


def test_an_address_gets_only_one_confirmation_mail_across_watches_and_users(
    user: FormUser, colleague: FormUser, mailbox: Mailbox
) -> None:
    user.sign_in()
    page = user.press(save_watch(user, name="Secret plans"), "Send a test")
    assert "has not confirmed" in get_notices(page)
    user.press(page, "Delete")
    save_watch(user)
    save_watch(colleague, EXTERNAL_ADDRESS.upper())
    assert mailbox.recipients == [[EXTERNAL_ADDRESS]]
    assert b"Secret" not in mailbox.raw[0]


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("pace", ["15m", "digest", "weekly"])
def test_a_watch_sends_only_after_the_recipient_confirms(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any], pace: str
) -> None:
    def send_due(days: int) -> None:
        add_stories(user.index, [make_outlet_story(f"site{days}", NOON + (days - 1) * DAY)])
        config = Config.load().model_copy(update=settings | {"digest_to": ()})
        check_watches(user.index, config, NOON + days * DAY)
        list(send_all_due(DigestService(user.index, config, NOON + days * DAY)))

    settings["people_file"].write_text(PEOPLE, encoding="utf-8")
    user.sign_in()
    save_watch(user, people="Odalys Merrowick", pace=pace, name="My Clients")
    link = find_link_in_last_mail(mailbox, "confirm")
    page = user.open(link)
    assert user.client.post(f"{link}0", data={"action": "confirm"}).status_code == 404
    send_due(4)
    assert len(mailbox.mails) == 1
    user.press(page, "Confirm")
    send_due(5)
    assert len(mailbox.mails) == 2
    expected = "This report counts only stories about Odalys Merrowick" if pace == "weekly" else "My Clients"
    assert expected in mailbox.mails[1].get_body(("html",)).get_content()  # type: ignore[union-attr]


def test_a_confirmation_mail_that_failed_is_sent_with_the_next_test(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    mailbox.data_error = "451 Try again"
    page = save_watch(user)
    assert "confirmation mail was not sent" in get_notices(page)
    mailbox.data_error = ""
    user.press(page, "Send a test")
    assert [mail["Subject"] for mail in mailbox.mails] == ["Confirm your address for Celebrity news"]


def test_without_web_address_only_trusted_domains_are_accepted(index: Index, settings: dict[str, Any]) -> None:
    user = FormUser(make_client(make_app(index, **settings | {"web_address": ""})), index)
    user.sign_in()
    assert "WEB_ADDRESS" in get_notices(save_watch(user, "cy@not-example.org", 400))
    save_watch(user, "ada@Example.org")
    assert get_only_watch(index).unconfirmed == ()


def test_each_key_has_a_daily_limit_of_tests(user: FormUser, colleague: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    page = save_watch(user, ", ".join(f"reader{number}@example.org" for number in range(7)), shared="on")
    for _ in range(2):
        page = user.press(page, "Send a test")
    assert "20 test messages a day" in get_notices(user.press(page, "Send a test", 429))
    assert len(mailbox.mails) == 14
    colleague.press(colleague.open("/watches"), "Send a test")
    assert len(mailbox.mails) == 21


def test_each_key_has_a_daily_limit_of_confirmation_mails(
    user: FormUser, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(mail_limits, "DAILY_LIMIT", 1)
    user.sign_in()
    assert "try again tomorrow" in get_notices(save_watch(user, f"{EXTERNAL_ADDRESS}, di@elsewhere.example"))
    assert mailbox.recipients == [[EXTERNAL_ADDRESS]]


def test_a_confirmation_mail_that_the_server_refuses_is_not_counted(
    user: FormUser, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(mail_limits, "DAILY_LIMIT", 1)
    mailbox.recipient_errors[EXTERNAL_ADDRESS] = "550 no such user"
    user.sign_in()
    save_watch(user, f"{EXTERNAL_ADDRESS}, di@elsewhere.example")
    assert mailbox.recipients == [["di@elsewhere.example"]]


def test_an_unsubscribe_outlives_the_watch_until_the_recipient_confirms_again(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    page = user.press(save_watch(user, "bo@example.org"), "Send a test")
    unsubscribed = user.press(user.open(find_link_in_last_mail(mailbox, "unsubscribe")), "Unsubscribe")
    user.press(page, "Delete")
    page = user.press(save_watch(user, "bo@example.org"), "Send a test")
    assert "bo@example.org (unsubscribed)" in get_text(page)
    assert len(mailbox.mails) == 1
    user.press(user.open(unsubscribed.cssselect("a[href^='/confirm']")[0].get("href")), "Confirm")
    user.press(page, "Send a test")
    assert len(mailbox.mails) == 2


def test_an_unsubscribe_applies_to_a_new_watch_with_the_same_name(user: FormUser, mailbox: Mailbox) -> None:
    watch = Watch("harbour", "ferry", (f"mail:{EXTERNAL_ADDRESS}",), NOON)
    add_watch(user.index, watch)
    user.sign_in()
    user.press(user.open("/watches"), "Send a test")
    user.press(user.open(find_link_in_last_mail(mailbox, "unsubscribe")), "Unsubscribe")
    remove_watch(user.index, "harbour")
    add_watch(user.index, watch)
    assert unsubscribed_channels(user.index, watch) == watch.channels


def test_a_former_recipient_does_not_learn_the_new_name_of_a_watch(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    user.press(save_watch(user, "bo@example.org", name="Clients"), "Send a test")
    link = find_link_in_last_mail(mailbox, "unsubscribe")
    assert "Clients" in get_text(user.open(link))
    update_watch(
        user.index, get_only_watch(user.index).name, lambda old: replace(old, channels=("feed",), title="Crisis")
    )
    assert "Crisis" not in get_text(user.open(link))


def test_a_test_of_the_digest_goes_only_to_a_confirmed_address(user: FormUser, mailbox: Mailbox) -> None:
    add_stories(user.index, [make_outlet_story("quay")])
    user.sign_in()
    for _ in range(2):
        user.press(user.open("/editor"), "Send a test", 400, to=EXTERNAL_ADDRESS)
    assert len(mailbox.mails) == 1
    user.press(user.open(find_link_in_last_mail(mailbox, "confirm")), "Confirm")
    user.press(user.open("/editor"), "Send a test", to=EXTERNAL_ADDRESS)
    assert str(mailbox.mails[1]["Subject"]).startswith("[test]")


def test_a_lost_confirmation_mail_can_be_sent_again_on_the_next_day(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    config = Config.load().model_copy(update=settings)
    ask_for_consent(user.index, config, parse_channel(EXTERNAL_ADDRESS), "ada", NOON - 2 * DAY)
    page = save_watch(user)
    assert len(mailbox.mails) == 1
    after = user.press(page, "Send the confirmation again")
    assert f"sent again to {EXTERNAL_ADDRESS}" in get_notices(after)
    assert "Send the confirmation again" not in get_text(after)
    assert "once a day" in get_notices(user.press(page, "Send the confirmation again", 400))
    assert len(mailbox.mails) == 2
