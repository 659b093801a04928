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
from tests.support.mail import MESSAGE, PASSWORD, USER, Mailbox, make_mail_config, run_mail_server


def test_a_mail_arrives_over_tls_as_it_was_written(mailbox: Mailbox) -> None:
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
    assert _lines(text) == MESSAGE.text
    assert html.get_content_type() == "text/html"
    assert _lines(html) == MESSAGE.html


def _lines(part: Any) -> str:
    text: str = part.get_content()
    return text.replace("\r\n", "\n")


def test_the_same_message_is_the_same_bytes(mailbox: Mailbox) -> None:
    office = MailServer.from_config(make_mail_config(mailbox))
    office.send(MESSAGE, "ada@example.org")
    office.send(MESSAGE, "ada@example.org")
    first, second = mailbox.raw
    assert first == second
    assert all(len(line) <= 998 for line in first.splitlines())


def test_implicit_tls_and_a_login_work(tmp_path: Path) -> None:
    with run_mail_server(tmp_path, implicit=True) as box:
        MailServer.from_config(make_mail_config(box, "smtps", mail_user=USER, mail_password=PASSWORD)).send(
            MESSAGE, "ada@example.org"
        )
        assert len(box.raw) == 1
        assert box.logins == [(USER, PASSWORD)]


def test_a_wrong_password_is_told_without_it(mailbox: Mailbox, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    office = MailServer.from_config(make_mail_config(mailbox, mail_user=USER, mail_password="hunter2"))
    with pytest.raises(MailUnavailable, match="cannot connect or log in") as told:
        office.send(MESSAGE, "ada@example.org")
    assert "hunter2" not in f"{told.value} {caplog.text} {office!r}"
    assert mailbox.raw == []


def test_a_certificate_that_nobody_vouches_for_is_refused(mailbox: Mailbox) -> None:
    for changes in ({"mail_ca_certs": ""}, {"mail_server": f"smtp://localhost:{mailbox.port}"}):  # another name
        with pytest.raises(NotDelivered, match="CERTIFICATE_VERIFY_FAILED"):
            MailServer.from_config(make_mail_config(mailbox, **changes)).send(MESSAGE, "ada@example.org")
    assert mailbox.raw == []


def test_a_server_without_tls_gets_no_mail_unless_that_is_said(tmp_path: Path) -> None:
    with run_mail_server(tmp_path, plain=True) as box:
        with pytest.raises(NotDelivered, match="STARTTLS"):
            MailServer.from_config(make_mail_config(box)).send(MESSAGE, "ada@example.org")
        MailServer.from_config(make_mail_config(box, "plain")).send(MESSAGE, "ada@example.org")
        assert len(box.raw) == 1
        assert box.secure == [False]


def test_what_a_server_refuses_is_not_delivered(mailbox: Mailbox) -> None:
    mailbox.refusing = "552 too much"
    with pytest.raises(NotDelivered, match="too much"):
        MailServer.from_config(make_mail_config(mailbox)).send(MESSAGE, "ada@example.org")
    with pytest.raises(MailUnavailable, match="cannot connect or log in"):
        MailServer.from_config(make_mail_config(mailbox, mail_server="smtp://127.0.0.1:1")).send(
            MESSAGE, "ada@example.org"
        )


@pytest.mark.parametrize("end", ["\r\n", "\n", "\r", "\x00", "\u2028"])
def test_no_title_adds_a_header(end: str) -> None:
    mail = build_email(
        replace(MESSAGE, subject=f"Title{end}Bcc: eve@example.org"), "news@example.org", "ada@example.org"
    )
    raw = mail.as_bytes()
    assert b"\nBcc:" not in raw.replace(b"\r", b"\n")
    assert mail.keys().count("Bcc") == 0


def test_a_subject_is_not_endless() -> None:
    mail = build_email(replace(MESSAGE, subject="a" * 10_000), "news@example.org", "ada@example.org")
    assert len(mail["Subject"]) == 200


def test_a_mail_that_is_too_long_or_to_nobody_is_not_delivered() -> None:
    with pytest.raises(NotDelivered, match="larger than"):
        build_email(replace(MESSAGE, text="a" * 3_000_000), "news@example.org", "ada@example.org")
    with pytest.raises(NotDelivered, match="cannot build a mail"):
        build_email(MESSAGE, "news@example.org", "ada@example.org\r\nBcc: eve@example.org")


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ({"mail_server": ""}, "are not set"),
        ({"mail_from": ""}, "are not set"),
        ({"mail_server": "mail.example.org"}, "invalid URL"),
        ({"mail_server": "http://mail.example.org"}, "invalid URL"),
        ({"mail_server": "smtp://mail.example.org:port"}, "invalid URL"),
        ({"mail_server": "smtp://"}, "invalid URL"),
        ({"mail_from": "news"}, "MAIL_FROM: invalid mail address 'news'"),
        ({"mail_server": "plain://mail.example.org", "mail_user": "ada"}, "not sent without TLS"),
        ({"mail_ca_certs": "/nowhere/ca.pem"}, "MAIL_CA_CERTS"),
    ],
)
def test_settings_that_cannot_work_are_told(changes: dict[str, str], told: str) -> None:
    given = {"mail_server": "smtp://mail.example.org", "mail_from": "news@example.org"}
    with pytest.raises(BadSetting, match=told):
        MailServer.from_config(Config.load().model_copy(update={**given, **changes}))


def test_a_server_that_says_no_goodbye_has_the_mail_and_gets_it_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refused(server: smtplib.SMTP) -> None:
        raise smtplib.SMTPResponseException(421, b"closing")

    monkeypatch.setattr(smtplib.SMTP, "quit", refused)
    with run_mail_server(tmp_path, plain=True) as box:
        MailServer("127.0.0.1", box.port, "none", "news@example.org").send(MESSAGE, "ada@example.org")
    assert len(box.raw) == 1


def test_a_long_subject_ends_after_a_word() -> None:
    mail = build_email(replace(MESSAGE, subject="lantern " * 40), "news@example.org", "ada@example.org")
    assert mail["Subject"].endswith("lantern …")


@pytest.mark.parametrize(
    "subject", ["harbour: ‘It’s over’ – says a friend … " * 4, "Schifffahrtsgesellschaftsfähre" * 6, "港口" * 80]
)
def test_a_long_subject_comes_back_letter_by_letter(subject: str) -> None:
    mail = build_email(replace(MESSAGE, subject=subject), "news@example.org", "ada@example.org")
    raw = mail.as_bytes()
    assert max(map(len, raw.splitlines())) <= 78
    read = message_from_bytes(raw)["Subject"]
    assert str(make_header(decode_header(read))) == mail["Subject"]
