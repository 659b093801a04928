"""A mail server, a token or a chat service costs a limited time and size."""

from pathlib import Path

import pytest

from aggregator.channels import mail, mail_login
from aggregator.channels.mail import MailServer
from aggregator.channels.mail_login import MAX_TOKEN_BYTES, TokenSource
from aggregator.channels.message import MailUnavailable, NotDelivered
from aggregator.config import Config
from tests.support.mail import MESSAGE
from tests.support.memory import allocating_less_than
from tests.support.silent_server import SHORT_TIMEOUT_S, run_silent_server


@pytest.mark.parametrize("scheme", ["smtp", "smtps"])
def test_a_mail_server_that_never_answers_is_given_up(monkeypatch: pytest.MonkeyPatch, scheme: str) -> None:
    monkeypatch.setattr(mail, "TIMEOUT_S", SHORT_TIMEOUT_S)
    with run_silent_server() as address:
        settings = {"mail_server": f"{scheme}://{address}", "mail_from": "news@example.org"}
        server = MailServer.from_config(Config.load().model_copy(update=settings))
        with pytest.raises(NotDelivered, match="timed out"):
            server.send(MESSAGE, "ada@example.org")


def test_an_oversized_token_file_is_refused_without_being_read_to_its_end(tmp_path: Path) -> None:
    path = tmp_path / "token"
    path.write_text("a")
    TokenSource(file=str(path)).read()  # the first call imports ftfy
    path.write_text("a" * 200 * MAX_TOKEN_BYTES)
    with allocating_less_than(100 * MAX_TOKEN_BYTES), pytest.raises(MailUnavailable, match="must contain"):
        TokenSource(file=str(path)).read()


def test_a_token_command_that_never_ends_is_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(mail_login, "COMMAND_TIMEOUT_S", SHORT_TIMEOUT_S)
    with pytest.raises(MailUnavailable, match="did not finish"):
        TokenSource(command="tail -f /dev/null").read()
