import logging
import smtplib
from dataclasses import replace
from email import message_from_bytes
from email.header import decode_header, make_header
from pathlib import Path
from typing import Any

import pytest

from aggregator.channels.mail import MailServer, build_email
from aggregator.channels.message import MailUnavailable, NotDelivered
from aggregator.config import Config
from aggregator.errors import BadSetting
from tests.support.closed_port import reserve_closed_port
from tests.support.mail import MESSAGE, PASSWORD, USER, Mailbox, make_mail_config, run_mail_server
from tests.support.silent_server import SHORT_TIMEOUT_S


def test_a_mail_arrives_unchanged_over_tls(mailbox: Mailbox) -> None:
    MailServer.from_config(make_mail_config(mailbox)).send(MESSAGE, "ada@example.org")
    (mail,) = mailbox.mails
    assert mailbox.recipients == [["ada@example.org"]]
    assert mailbox.secure == [True]
    assert mail["Subject"] == "harbour: Été à Paris ☀"
    assert mail["To"] == "ada@example.org"
    assert mail["From"] == "Celebrity news <news@example.org>"
    assert mail["Message-ID"] == "<1f2e3d@example.org>"
    assert mail["Date"] == "Fri, 20 Nov 2026 12:00:00 +0000"
    assert mail["Auto-Submitted"] == "auto-generated"
    assert mail["List-Unsubscribe"] == "<mailto:news@example.org?subject=unsubscribe%20harbour>"
    text, html = mail.iter_parts()
    assert text.get_content_type() == "text/plain"
    assert _decode_part(text) == MESSAGE.text
    assert html.get_content_type() == "text/html"
    assert _decode_part(html) == MESSAGE.html


def test_a_line_that_begins_with_from_or_a_full_stop_arrives_as_it_is(mailbox: Mailbox) -> None:
    text = "From today, she bakes.\n.5 loaves are left.\nFrom tomorrow, he does.\n"
    server = MailServer.from_config(make_mail_config(mailbox))
    with server.batch:
        for recipient in ("ada@example.org", "bo@example.org"):
            server.send(replace(MESSAGE, text=text, html=text), recipient)
    assert [_decode_part(part) for mail in mailbox.mails for part in mail.iter_parts()] == [text] * 4


def _decode_part(part: Any) -> str:
    text: str = part.get_content()
    return text.replace("\r\n", "\n")


def test_the_same_message_is_sent_as_the_same_bytes(mailbox: Mailbox) -> None:
    server = MailServer.from_config(make_mail_config(mailbox))
    server.send(MESSAGE, "ada@example.org")
    server.send(MESSAGE, "ada@example.org")
    first, second = mailbox.raw
    assert first == second
    assert all(len(line) <= 998 for line in first.splitlines())


def test_implicit_tls_and_a_login_work(tmp_path: Path) -> None:
    with run_mail_server(tmp_path, implicit=True) as mailbox:
        MailServer.from_config(make_mail_config(mailbox, "smtps", mail_user=USER, mail_password=PASSWORD)).send(
            MESSAGE, "ada@example.org"
        )
        assert len(mailbox.raw) == 1
        assert mailbox.logins == [(USER, PASSWORD)]


def test_a_failed_login_does_not_reveal_the_password(mailbox: Mailbox, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    server = MailServer.from_config(make_mail_config(mailbox, mail_user=USER, mail_password="hunter2"))
    with pytest.raises(MailUnavailable, match="cannot connect or log in") as raised:
        server.send(MESSAGE, "ada@example.org")
    assert "hunter2" not in f"{raised.value} {caplog.text} {server!r}"
    assert mailbox.raw == []


def test_an_untrusted_certificate_is_rejected(mailbox: Mailbox) -> None:
    for overrides in ({"mail_ca_certs": ""}, {"mail_server": f"smtp://localhost:{mailbox.port}"}):  # wrong host
        with pytest.raises(NotDelivered, match="CERTIFICATE_VERIFY_FAILED"):
            MailServer.from_config(make_mail_config(mailbox, **overrides)).send(MESSAGE, "ada@example.org")
    assert mailbox.raw == []


def test_a_server_without_tls_needs_the_plain_scheme(tmp_path: Path) -> None:
    with run_mail_server(tmp_path, plain=True) as mailbox:
        with pytest.raises(NotDelivered, match=r"STARTTLS.*plain://"):
            MailServer.from_config(make_mail_config(mailbox)).send(MESSAGE, "ada@example.org")
        MailServer.from_config(make_mail_config(mailbox, "plain")).send(MESSAGE, "ada@example.org")
        assert len(mailbox.raw) == 1
        assert mailbox.secure == [False]


@pytest.mark.parametrize("scheme", ["smtp", "plain"])
def test_the_error_names_smtps_for_a_port_that_begins_with_tls(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, scheme: str
) -> None:
    monkeypatch.setattr("aggregator.channels.mail.TIMEOUT_S", SHORT_TIMEOUT_S)
    with run_mail_server(tmp_path, implicit=True) as mailbox:
        server = MailServer.from_config(make_mail_config(mailbox, scheme))
        with pytest.raises(MailUnavailable, match=f"to smtps://127.0.0.1:{mailbox.port}"):
            server.send(MESSAGE, "ada@example.org")


@pytest.mark.parametrize("scheme", ["smtps", "plain"])
def test_the_error_names_smtp_for_a_port_that_requires_starttls(mailbox: Mailbox, scheme: str) -> None:
    with pytest.raises(MailUnavailable, match=f"to smtp://127.0.0.1:{mailbox.port}"):
        MailServer.from_config(make_mail_config(mailbox, scheme)).send(MESSAGE, "ada@example.org")
    assert mailbox.raw == []


def test_a_rejected_mail_and_a_refused_connection_raise_errors(mailbox: Mailbox) -> None:
    mailbox.data_error = "552 too much"
    with pytest.raises(NotDelivered, match="too much"):
        MailServer.from_config(make_mail_config(mailbox)).send(MESSAGE, "ada@example.org")
    with reserve_closed_port() as port, pytest.raises(MailUnavailable, match="cannot connect or log in"):
        MailServer.from_config(make_mail_config(mailbox, mail_server=f"smtp://127.0.0.1:{port}")).send(
            MESSAGE, "ada@example.org"
        )


@pytest.mark.parametrize("line_break", ["\r\n", "\n", "\r", "\x00", "\u2028"])
def test_a_line_break_in_the_subject_adds_no_header(line_break: str) -> None:
    mail = build_email(
        replace(MESSAGE, subject=f"Title{line_break}Bcc: eve@example.org"), "news@example.org", "ada@example.org"
    )
    raw = mail.as_bytes()
    assert b"\nBcc:" not in raw.replace(b"\r", b"\n")
    assert mail.keys().count("Bcc") == 0


def test_a_subject_is_cut_at_200_characters() -> None:
    mail = build_email(replace(MESSAGE, subject="a" * 10_000), "news@example.org", "ada@example.org")
    assert len(mail["Subject"]) == 200


def test_an_oversized_mail_or_an_invalid_recipient_is_rejected() -> None:
    with pytest.raises(NotDelivered, match="larger than"):
        build_email(replace(MESSAGE, text="a" * 3_000_000), "news@example.org", "ada@example.org")
    with pytest.raises(NotDelivered, match="cannot build a mail"):
        build_email(MESSAGE, "news@example.org", "ada@example.org\r\nBcc: eve@example.org")


@pytest.mark.parametrize(
    ("overrides", "message"),
    [
        ({"mail_server": ""}, "are not set"),
        ({"mail_from": ""}, "are not set"),
        ({"mail_server": "mail.example.org"}, "invalid URL"),
        ({"mail_server": "http://mail.example.org"}, "invalid URL"),
        ({"mail_server": "smtp://mail.example.org:port"}, "invalid URL"),
        ({"mail_server": "smtp://"}, "invalid URL"),
        ({"mail_from": "A <a@x.example>, B <c@x.example>"}, "several addresses"),
        ({"mail_from": "a@x.example; B <c@x.example>"}, "several addresses"),
        ({"mail_from": "news"}, "MAIL_FROM: invalid mail address 'news'"),
        ({"mail_server": "plain://mail.example.org", "mail_user": "ada"}, "not sent without TLS"),
        ({"mail_ca_certs": "/nowhere/ca.pem"}, "MAIL_CA_CERTS"),
    ],
)
def test_invalid_mail_settings_are_rejected(overrides: dict[str, str], message: str) -> None:
    defaults = {"mail_server": "smtp://mail.example.org", "mail_from": "news@example.org"}
    with pytest.raises(BadSetting, match=message):
        MailServer.from_config(Config.load().model_copy(update={**defaults, **overrides}))


def test_a_mail_counts_as_delivered_even_if_quit_fails(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail_to_quit(server: smtplib.SMTP) -> None:
        raise smtplib.SMTPResponseException(421, b"closing")

    monkeypatch.setattr(smtplib.SMTP, "quit", fail_to_quit)
    with run_mail_server(tmp_path, plain=True) as mailbox:
        MailServer("127.0.0.1", mailbox.port, "none", "news@example.org").send(MESSAGE, "ada@example.org")
    assert len(mailbox.raw) == 1


def test_a_long_subject_ends_after_a_word() -> None:
    mail = build_email(replace(MESSAGE, subject="lantern " * 40), "news@example.org", "ada@example.org")
    assert mail["Subject"].endswith("lantern …")


@pytest.mark.parametrize(
    "subject", ["harbour: ‘It’s over’ – says a friend … " * 4, "Schifffahrtsgesellschaftsfähre" * 6, "港口" * 80]
)
def test_a_long_subject_survives_folding_and_encoding(subject: str) -> None:
    mail = build_email(replace(MESSAGE, subject=subject), "news@example.org", "ada@example.org")
    raw = mail.as_bytes()
    assert max(map(len, raw.splitlines())) <= 78
    header = message_from_bytes(raw)["Subject"]
    assert str(make_header(decode_header(header))) == mail["Subject"]


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("Harbour Media, Inc.", "Harbour Media, Inc."),
        ('"Harbour, \\"Media\\""', 'Harbour, "Media"'),
        ("news@example.org", "news@example.org"),
        ("Tea@Ten, Daily", "Tea@Ten, Daily"),
        ("Tea: Zoë, Ada; Bo (UK)", "Tea: Zoë, Ada; Bo (UK)"),
    ],
)
def test_the_name_of_the_sender_is_whatever_stands_before_the_address(written: str, name: str) -> None:
    settings = {"mail_server": "smtp://mail.example.org", "mail_from": f"{written} <news@example.org>"}
    server = MailServer.from_config(Config.load().model_copy(update=settings))
    assert (server.name, server.sender) == (name, "news@example.org")
