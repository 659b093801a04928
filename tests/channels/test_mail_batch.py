"""Several mails over one connection, their date, and whose fault a refusal is."""

import socket
from contextlib import suppress
from typing import Any

import pytest

from aggregator.channels import Sender, parse_channel
from aggregator.channels.message import MailRejected, MailTooLarge, MailUnavailable, NotDelivered
from tests.support.durations import HOUR
from tests.support.mail import MESSAGE, PASSWORD, USER, Mailbox, make_mail_config
from tests.support.newsroom import NOON


@pytest.fixture
def sender(mailbox: Mailbox) -> Sender:
    return Sender(make_mail_config(mailbox, mail_user=USER, mail_password=PASSWORD))


def send(sender: Sender, name: str) -> None:
    sender.send(MESSAGE, parse_channel(f"{name}@example.org"), "", NOON - 3 * HOUR)


def test_a_mail_is_dated_when_it_is_sent(sender: Sender, mailbox: Mailbox) -> None:
    send(sender, "ada")
    assert mailbox.mails[0]["Date"] == "Fri, 20 Nov 2026 09:00:00 +0000"


def test_a_batch_logs_in_once_even_if_a_recipient_is_refused(sender: Sender, mailbox: Mailbox) -> None:
    mailbox.recipient_errors = {"bo@example.org": "550 5.1.1 No such user"}
    with sender.batch:
        for name in ("ada", "bo", "cy"):
            with sender.batch, suppress(NotDelivered):
                send(sender, name)
    assert mailbox.recipients == [["ada@example.org"], ["cy@example.org"]]
    assert len(mailbox.logins) == 1
    assert sender.batch.connection is None


def test_a_batch_reconnects_after_the_connection_has_ended(sender: Sender, mailbox: Mailbox) -> None:
    with sender.batch:
        send(sender, "ada")
        connection: Any = sender.batch.connection
        connection.sock.shutdown(socket.SHUT_RDWR)
        send(sender, "bo")
    assert mailbox.recipients == [["ada@example.org"], ["bo@example.org"]]


@pytest.mark.parametrize("reply", ["421 4.4.2 Closing", "451 Too many messages in this session"])
def test_a_batch_reconnects_when_a_connection_takes_no_more_mails(
    sender: Sender, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch, reply: str
) -> None:
    # The server takes one mail for each login.
    monkeypatch.setattr(Mailbox, "data_error", property(lambda box: reply * (len(box.raw) == len(box.logins))))
    with sender.batch:
        send(sender, "ada")
        send(sender, "bo")
    assert mailbox.recipients == [["ada@example.org"], ["bo@example.org"]]


@pytest.mark.parametrize(
    ("reply", "expected"),
    [
        ("550 5.4.5 Daily user sending limit exceeded", MailUnavailable),
        ("554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", MailUnavailable),
        ("432 4.3.2 Concurrent connections limit exceeded", MailUnavailable),
        ("554 5.2.2 mailbox full", MailRejected),
        ("451 Try later", MailRejected),
        ("550 No such user", NotDelivered),
        ("552 5.3.4 Message size exceeds the limit", MailTooLarge),
    ],
)
def test_a_refusal_of_the_whole_mail_is_rarely_the_fault_of_the_recipient(
    sender: Sender, mailbox: Mailbox, reply: str, expected: type[NotDelivered]
) -> None:
    mailbox.data_error = reply
    with pytest.raises(NotDelivered) as raised:
        send(sender, "ada")
    assert raised.type is expected


@pytest.mark.parametrize(
    ("reply", "expected"),
    [("452 4.2.2 Mailbox full, over quota", NotDelivered), ("550 Too many mails per hour", MailUnavailable)],
)
def test_a_refused_address_counts_against_the_recipient_unless_the_sender_is_over_a_limit(
    sender: Sender, mailbox: Mailbox, reply: str, expected: type[NotDelivered]
) -> None:
    mailbox.recipient_errors = {"ada@example.org": reply}
    with pytest.raises(NotDelivered) as raised:
        send(sender, "ada")
    assert raised.type is expected


@pytest.mark.parametrize(
    ("reply", "advice"),
    [
        ("451 4.3.0 <ada@example.org>: Temporary lookup failure", "tell its administrator"),
        ("450 4.7.1 Error: too much mail from 127.0.0.1", "tell its administrator"),
        ("451 Temporary local problem", "tell its administrator"),
        ("450 4.1.8 Sender address rejected: Domain not found", "check MAIL_FROM"),
        ("454 4.7.1 Relay access denied", "check MAIL_FROM"),
    ],
)
def test_a_server_in_trouble_is_not_the_fault_of_the_recipient(
    sender: Sender, mailbox: Mailbox, reply: str, advice: str
) -> None:
    mailbox.recipient_errors = {"ada@example.org": reply}
    with pytest.raises(MailRejected, match=advice):
        send(sender, "ada")
    send(sender, "bo")
    assert mailbox.recipients == [["bo@example.org"]]


def test_a_server_with_a_full_disk_is_not_the_fault_of_the_sender(
    sender: Sender, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("smtplib.SMTP.mail", lambda *_: (452, b"4.3.1 Insufficient system storage"))
    with pytest.raises(MailUnavailable, match=r"takes no mail for now .* tell its administrator"):
        send(sender, "ada")
