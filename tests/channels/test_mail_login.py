import shlex
from contextlib import suppress
from pathlib import Path

import pytest

from aggregator.channels.mail import MailServer
from aggregator.channels.mail_login import TokenSource
from aggregator.channels.message import MailUnavailable
from aggregator.errors import BadSetting
from tests.support.mail import MESSAGE, TOKEN, USER, Mailbox, make_mail_config, run_mail_server


def send(mailbox: Mailbox, **settings: str) -> None:
    MailServer.from_config(make_mail_config(mailbox, mail_user=USER, **settings)).send(MESSAGE, "ada@example.org")


def test_a_no_break_space_in_a_password_counts_as_a_space(mailbox: Mailbox) -> None:
    send(mailbox, mail_password="correct\N{NO-BREAK SPACE}horse")
    assert len(mailbox.raw) == 1


@pytest.mark.parametrize("without", ["PLAIN", "LOGIN"])
def test_a_password_outside_ascii_is_sent_as_utf8(tmp_path: Path, without: str) -> None:
    with run_mail_server(tmp_path, without=[without]) as mailbox, suppress(MailUnavailable):
        send(mailbox, mail_password="Käse€")
    assert mailbox.logins == [(USER, "Käse€")]


def test_a_rejected_password_outside_ascii_is_explained(mailbox: Mailbox) -> None:
    with pytest.raises(MailUnavailable, match="MAIL_PASSWORD has a character outside ASCII"):
        send(mailbox, mail_password="Käse€")


def test_a_token_from_a_command_logs_in(mailbox: Mailbox) -> None:
    send(mailbox, mail_token_command=f"echo {TOKEN}")
    assert len(mailbox.raw) == 1


def test_a_token_file_is_read_again_for_each_mail(mailbox: Mailbox, tmp_path: Path) -> None:
    path = tmp_path / "token"
    server = MailServer.from_config(make_mail_config(mailbox, mail_user=USER, mail_token_file=str(path)))
    path.write_text("expired\n")
    with pytest.raises(MailUnavailable, match=r"535.*that the token is current"):
        server.send(MESSAGE, "ada@example.org")
    path.write_text(f"{TOKEN}\n")
    server.send(MESSAGE, "ada@example.org")
    assert len(mailbox.raw) == 1


def test_a_server_without_oauth_gets_no_token(tmp_path: Path) -> None:
    with (
        run_mail_server(tmp_path, without=["XOAUTH2"]) as mailbox,
        pytest.raises(MailUnavailable, match="does not offer"),
    ):
        send(mailbox, mail_token_command=f"echo {TOKEN}")


@pytest.mark.parametrize(
    ("source", "message"),
    [
        (TokenSource(command="false hunter2"), "exited with status 1"),
        (TokenSource(command="/nowhere/token hunter2"), "cannot be started"),
        (TokenSource(command="echo 'hunter2"), "not a valid command line"),
        (TokenSource(command="true"), "must print an access token"),
        (TokenSource(command=shlex.join(["echo", '{"access_token": "hunter2"}'])), "must print an access token"),
        (TokenSource(file="/nowhere/token"), "MAIL_TOKEN_FILE: cannot read"),
    ],
)
def test_a_missing_token_is_explained_without_secrets(source: TokenSource, message: str) -> None:
    with pytest.raises(MailUnavailable, match=message) as raised:
        source.read()
    assert "hunter2" not in str(raised.value)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"mail_token_command": "true"}, "both set"),
        ({"mail_server": "plain://mail.example.org"}, "not sent without TLS"),
    ],
)
def test_invalid_token_settings_are_rejected(settings: dict[str, str], message: str) -> None:
    with pytest.raises(BadSetting, match=message):
        MailServer.from_config(make_mail_config(Mailbox(587, Path()), mail_token_file="token", **settings))


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_token_file_may_be_saved_by_notepad_or_powershell(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "token.txt"
    file.write_bytes(f"{TOKEN}\r\n".encode(encoding))
    assert TokenSource(file=str(file)).read() == TOKEN
