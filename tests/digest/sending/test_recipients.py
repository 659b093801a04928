"""Who gets the general digest when editors have added recipients, and from which day."""

from dataclasses import replace
from datetime import date
from random import Random

import pytest

from aggregator.channels import parse_channel
from aggregator.digest.sending.recipients import (
    MAX_RECIPIENTS,
    add_recipients,
    load_recipients,
    remove_recipient,
    set_first_day,
)
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.watch.skipping import skip_news
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY, HOUR
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, make_outlet_story

FRIDAY = date(2026, 11, 20)
BOSS = parse_channel("mail:boss@example.org")
SITES = ("quay", "port", "pier", "dock")  # one has a story on each day from Friday on


@pytest.fixture(autouse=True)
def stories(subscriber: Subscriber) -> None:
    subscriber.index.put([make_outlet_story(site, NOON + days * DAY) for days, site in enumerate(SITES)])


def add(index: Index, first_day: date, address: str = BOSS.where) -> None:
    add_recipients(index, [parse_channel(address)], "ada")
    set_first_day(index, parse_channel(address), first_day)


def send(subscriber: Subscriber, mailbox: Mailbox, days: int, *digest_to: str) -> list[tuple[str, list[str]]]:
    """Run the job for the digest of Friday plus some days. Return each new mail's recipient and sites."""
    before = len(mailbox.raw)
    list(send_all_due(make_digest_service(subscriber, NEXT_MORNING + days * DAY, mailbox, digest_to=digest_to)))
    return [(mail["To"], [site for site in SITES if f"{site} tells" in str(mail)]) for mail in mailbox.mails[before:]]


def test_a_recipient_gets_each_digest_once_from_its_first_day(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY + DAY)
    assert send(subscriber, mailbox, 0, "mail:ada@example.org") == [("ada@example.org", ["quay"])]
    assert send(subscriber, mailbox, 1) == [(BOSS.where, ["port"])]
    assert send(subscriber, mailbox, 1) == []


def test_an_address_without_a_first_day_gets_nothing(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add_recipients(subscriber.index, [BOSS], "ada")
    assert send(subscriber, mailbox, 0) == []


def test_an_address_that_is_also_in_digest_to_gets_one_copy(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY)
    assert send(subscriber, mailbox, 0, "mail:Boss@example.org") == [("Boss@example.org", ["quay"])]


def test_a_recipient_who_is_added_again_does_not_get_the_days_between(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY)
    send(subscriber, mailbox, 0)
    mailbox.data_error = "451 Try again"
    send(subscriber, mailbox, 1)
    mailbox.data_error = ""
    remove_recipient(subscriber.index, BOSS)
    add(subscriber.index, FRIDAY + 2 * DAY)
    assert send(subscriber, mailbox, 2) == [(BOSS.where, ["pier"])]


def test_a_recipient_gets_the_days_on_which_the_job_did_not_run(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY)
    send(subscriber, mailbox, 0)
    assert send(subscriber, mailbox, 2) == [(BOSS.where, ["port", "pier"])]


def test_a_first_recipient_does_not_reopen_a_digest_that_was_written_on_any_machine(subscriber: Subscriber) -> None:
    digests = make_digest_service(subscriber, digest_to=())
    other_machine = make_digest_service(subscriber, digest_to=(), digest_dir=subscriber.folder / "other")
    digests.get_digest(FRIDAY)
    add(subscriber.index, FRIDAY + DAY)
    assert (digests.is_open(FRIDAY), other_machine.is_open(FRIDAY)) == (False, False)
    assert other_machine.is_open(FRIDAY + DAY)


def test_two_machines_send_one_copy(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY)
    assert send(subscriber, mailbox, 0) == [(BOSS.where, ["quay"])]
    assert send(replace(subscriber, folder=subscriber.folder / "other"), mailbox, 0) == []


def test_skipping_after_a_restore_covers_added_recipients(subscriber: Subscriber, mailbox: Mailbox) -> None:
    add(subscriber.index, FRIDAY)
    config = make_digest_service(subscriber, digest_to=()).config
    skip_news(subscriber.index, config, NEXT_MORNING + HOUR, NEXT_MORNING + HOUR)
    assert send(subscriber, mailbox, 1) == [(BOSS.where, ["port"])]


def test_too_many_recipients_are_refused_together(index: Index) -> None:
    channels = [parse_channel(f"reader{number}@example.org") for number in range(MAX_RECIPIENTS + 1)]
    add_recipients(index, channels[2:], "ada")
    with pytest.raises(BadInput, match="mailing list"):
        add_recipients(index, channels[:2], "ada")
    assert len(load_recipients(index)) == MAX_RECIPIENTS - 1


def test_adding_and_removing_changes_no_other_recipient(index: Index, rng: Random) -> None:
    expected: dict[str, str] = {}
    for step in range(60):
        channel = parse_channel(f"{rng.choice('abcABC')}@example.org")
        if rng.random() < 0.6:
            add_recipients(index, [channel, channel], f"key{step}")
            expected.setdefault(channel.where.lower(), f"key{step}")
        else:
            remove_recipient(index, channel)
            expected.pop(channel.where.lower(), None)
        stored = [(recipient.address.lower(), recipient.added_by) for recipient in load_recipients(index)]
        assert stored == list(expected.items())
