"""The buttons "Send now" and "Make an item" do what the draft shows."""

from typing import Any

import pytest

from aggregator.channels import parse_channel
from aggregator.config import Config
from aggregator.digest.sending.log import DigestLog
from aggregator.operations.jobs import maintenance
from tests.support.durations import DAY, HOUR
from tests.support.forms import DRAFT_PATH, FormUser, get_notices, list_lead_outlets, parse_last_mail
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.overnight import CLAIM, NIGHT, make_report
from tests.support.watches import make_outlet_story, store_as_event
from tests.support.web import add_stories, get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")
YESTERDAY = "/editor/2026-11-19"


def run_schedule(user: FormUser, settings: dict[str, Any], days: int) -> None:
    """Send the digest of the day that is so many days after today."""
    maintenance.digest(user.index, Config.load().model_copy(update=settings), NOON + days * DAY + 18 * HOUR)


def miss_a_day(user: FormUser, settings: dict[str, Any], days_ago: int) -> None:
    """Send one digest, and leave the next day, which has a story of "pier", unsent. Today has one of "quay"."""
    add_stories(user.index, [make_outlet_story("attic", NOON - (days_ago + 1) * DAY)])
    run_schedule(user, settings, -days_ago - 1)
    add_stories(user.index, [make_outlet_story("pier", NOON - days_ago * DAY), make_outlet_story("quay")])
    user.sign_in()


def test_an_earlier_draft_must_be_sent_first(user: FormUser, mailbox: Mailbox, settings: dict[str, Any]) -> None:
    miss_a_day(user, settings, 1)
    page = user.open(DRAFT_PATH)
    assert YESTERDAY in page.xpath("//section[@class='sending']//a/@href")
    response = user.client.post(f"{DRAFT_PATH}/send", data=dict(page.get_element_by_id("draft").form_values()))
    assert response.status_code == 409
    assert len(mailbox.mails) == 1
    user.press(user.open(YESTERDAY), "Send to all")
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["pier"]
    user.press(user.open(DRAFT_PATH), "Send to all")
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["quay"]


def test_an_older_missed_day_waits_for_the_scheduler(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    miss_a_day(user, settings, 2)
    user.press(user.open(DRAFT_PATH), "Send to all")
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["quay"]
    run_schedule(user, settings, 1)
    assert list_lead_outlets(parse_last_mail(mailbox)) == ["pier"]


def test_an_editor_may_add_the_older_missed_days(user: FormUser, mailbox: Mailbox, settings: dict[str, Any]) -> None:
    miss_a_day(user, settings, 2)
    user.press(user.open(DRAFT_PATH), "Send with the missed days")
    assert sorted(list_lead_outlets(parse_last_mail(mailbox))) == ["pier", "quay"]


def test_a_later_report_becomes_the_item_of_its_event(user: FormUser, mailbox: Mailbox) -> None:
    later = make_report("port", "Odalys Merrowick arrested over the fundraiser for her ferry", NIGHT - DAY)
    store_as_event(user.index, make_report("quay", CLAIM, NOON - DAY), later)
    user.index.refresh()
    user.sign_in()
    page = user.press(user.open(YESTERDAY), f"Make an item: {later.title}")
    assert list_lead_outlets(page) == [later.title]
    assert "Since midnight" not in get_text(page)
    user.press(page, "Send to all")
    assert list_lead_outlets(parse_last_mail(mailbox)) == [later.title]


def test_a_test_is_sent_once_for_each_time_that_the_draft_is_shown(user: FormUser, mailbox: Mailbox) -> None:
    add_stories(user.index, [make_outlet_story("quay")])
    user.sign_in()
    page = user.open(DRAFT_PATH)
    user.press(page, "Send a test", to="ada@example.org")
    page = user.press(page, "Send a test", to="ada@example.org")
    assert "not repeated" in get_notices(page)
    assert len(mailbox.mails) == 1
    user.press(page, "Send a test")
    assert len(mailbox.mails) == 2


def test_a_digest_that_another_process_is_sending_is_not_called_sent(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    miss_a_day(user, settings, 1)
    draft = user.open(YESTERDAY)
    (recipient,) = Config.load().model_copy(update=settings).digest_to
    log = DigestLog(user.index, "digest", parse_channel(recipient).text)
    log.record_start(NOON.date() - DAY, "first", NOON + 12 * HOUR, resend=False, ignore_backoff=True)
    response = user.client.post(f"{YESTERDAY}/send", data=dict(draft.get_element_by_id("draft").form_values()))
    assert "may still be on its way" in response.text
    assert "another process may still be sending it" in response.text
    assert len(mailbox.mails) == 1
