"""A recipient's way from a mail to its page, and what that page says."""

from typing import Any

import pytest

from aggregator.channels.subscriptions import get_subscription
from aggregator.config import Config
from aggregator.operations.jobs import maintenance
from aggregator.watch import Watch, add_watch
from tests.support.durations import DAY, HOUR
from tests.support.forms import FormUser
from tests.support.mail import PASSWORD, USER, Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, get_text


@pytest.mark.usefixtures("small_gazetteer")
def test_a_digest_goes_out_with_starttls_and_a_login_until_one_click_stops_it(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    config = Config.load().model_copy(update=settings | {"mail_user": USER, "mail_password": PASSWORD})
    add_stories(user.index, [make_outlet_story("quay"), make_outlet_story("pier", NOON + DAY)])
    maintenance.digest(user.index, config, NOON + 18 * HOUR)
    assert mailbox.secure == [True]
    assert mailbox.logins == [(USER, PASSWORD)]
    (mail,) = mailbox.mails
    url = mail["List-Unsubscribe"].strip("<> ")
    assert "mailto:" not in url
    field, value = mail["List-Unsubscribe-Post"].split("=")
    assert user.client.post(url, data={field: value}).status_code == 200
    maintenance.digest(user.index, config, NOON + DAY + 18 * HOUR)
    assert len(mailbox.mails) == 1


@pytest.mark.parametrize(
    ("series", "address", "is_recipient"),
    [
        ("digest", "Readers@example.org", True),
        ("digest", "ada@example.org", False),
        ("harbour", "Ada@example.org", True),
        ("harbour", "readers@example.org", False),
        ("health", "ada@example.org", False),
    ],
)
def test_only_a_present_recipient_is_told_that_she_receives_mail(
    user: FormUser, series: str, address: str, is_recipient: bool
) -> None:
    add_watch(user.index, Watch("harbour", "ferry", ("mail:ada@example.org",), NOON))
    page = user.open(get_subscription(user.index, series, address).path)
    page = user.press(user.press(page, "Unsubscribe"), "Subscribe again")
    assert (f"{address} receives" in get_text(page)) == is_recipient


def test_the_page_of_a_link_names_only_its_site_as_referrer(user: FormUser) -> None:
    path = get_subscription(user.index, "digest", "ada@example.org").path
    assert user.client.get(path).headers["Referrer-Policy"] == "strict-origin"
    answer = user.client.post(path, headers={"Origin": "http://testserver", "Referer": "http://testserver/"})
    assert "You are unsubscribed" in answer.text
    assert answer.headers["Referrer-Policy"] == "strict-origin"


@pytest.mark.parametrize("path", ["/unsubscribe/a/b", "/confirm/a/b", "/feeds/watches/a.atom", "/news/confirm/a/b"])
def test_the_error_page_of_a_link_keeps_its_secret_too(user: FormUser, path: str) -> None:
    assert user.client.get(path).headers["Referrer-Policy"] == "strict-origin"
