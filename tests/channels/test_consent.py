"""How often an address is asked to confirm."""

import pytest

from aggregator.channels import parse_channel
from aggregator.channels.consent import KIND, Answer, ask_for_consent, may_ask_again, set_answer
from aggregator.channels.message import NotDelivered
from aggregator.index import Index
from tests.support.durations import DAY, HOUR
from tests.support.forms import find_link_in_last_mail
from tests.support.mail import Mailbox, make_mail_config
from tests.support.newsroom import NOON

CHANNEL = parse_channel("cy@elsewhere.example")


def ask(index: Index, mailbox: Mailbox, hours: int) -> None:
    config = make_mail_config(mailbox, web_address="https://news.example")
    ask_for_consent(index, config, CHANNEL, "ada", NOON + hours * HOUR)


def test_an_address_is_asked_once_a_day_and_three_times_in_all_with_one_link(index: Index, mailbox: Mailbox) -> None:
    counts, links = [], set()
    for hours in (0, 23, 24, 47, 48, 500):
        ask(index, mailbox, hours)
        counts.append(len(mailbox.raw))
        links.add(find_link_in_last_mail(mailbox, "confirm"))
    assert counts == [1, 1, 2, 2, 3, 3]
    assert len(links) == 1


@pytest.mark.parametrize("answer", ["confirmed", "declined"])
def test_an_address_that_has_answered_is_not_asked_again(index: Index, mailbox: Mailbox, answer: Answer) -> None:
    ask(index, mailbox, 0)
    set_answer(index, CHANNEL.where, answer)
    ask(index, mailbox, 48)
    assert len(mailbox.raw) == 1


def test_a_repetition_that_fails_does_not_count(index: Index, mailbox: Mailbox) -> None:
    ask(index, mailbox, 0)
    (before,) = index.list_entries(KIND)
    mailbox.data_error = "451 Try later"
    with pytest.raises(NotDelivered):
        ask(index, mailbox, 24)
    assert index.list_entries(KIND)[0].value == before.value


def test_an_address_that_an_earlier_release_asked_may_be_asked_again(index: Index, mailbox: Mailbox) -> None:
    ask(index, mailbox, 0)
    (entry,) = index.list_entries(KIND)
    index.put_entry(KIND, entry.key, {"address": CHANNEL.where, "secret": "ab", "answer": "asked"}, entry.version)
    assert may_ask_again(index, CHANNEL, NOON + DAY)


def test_the_mail_is_in_the_language_of_the_digest_and_names_the_english_button(index: Index, mailbox: Mailbox) -> None:
    config = make_mail_config(mailbox, web_address="https://news.example", digest_language="de")
    ask_for_consent(index, config, CHANNEL, "ada", NOON)
    (mail,) = mailbox.mails
    assert mail["Subject"] == "Bestätigen Sie Ihre Adresse für Promi-News"
    assert "wählen Sie „Confirm“" in mail.get_content()
