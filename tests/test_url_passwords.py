"""No message, list or log shows a password that is part of a URL."""

import random
from base64 import b64encode

import pytest

from aggregator.channels import parse_channel
from aggregator.channels.mail import MailServer
from aggregator.channels.webhook import WebhookClient
from aggregator.cli.terminal.log_formatters import redact_secrets
from aggregator.cli.terminal.output import print_message
from aggregator.config import Config
from aggregator.errors import AggregatorError, BadInput, BadSetting, hide_url_passwords
from aggregator.index.open import without_credentials
from tests.support.mail import MESSAGE
from tests.support.newsroom import NOON
from tests.support.webhooks import run_webhook_server


def test_errors_logs_and_messages_hide_any_password(capsys: pytest.CaptureFixture[str], rng: random.Random) -> None:
    for _ in range(200):
        user, marks = rng.choice(["ada", "ada@example.org", ""]), "".join(rng.choices("@:/?#%'é1", k=3))
        text = f"cannot reach https://{user}:tide{marks}tide@host.example/feed today"
        print_message(text)
        outputs = {str(AggregatorError(text)), redact_secrets(text), capsys.readouterr().err.strip()}
        assert outputs == {"cannot reach https://***@host.example/feed today"}


@pytest.mark.parametrize(
    "text",
    ["https://social.example/@ada", "http://[::1]:80/@ada", "http://a.example:81/@b", "https://USER:PASSWORD@HOST"],
)
def test_a_url_without_a_password_is_unchanged(text: str) -> None:
    assert hide_url_passwords(text) == text


@pytest.mark.parametrize(
    "text", ["https://ada:low tide@h.example/", "https://ada:low/tide@h.example", f"ftp://ada:{'tide' * 300}@h.example"]
)
def test_an_invalid_channel_is_quoted_without_its_password(text: str) -> None:
    with pytest.raises(BadInput) as raised:
        parse_channel(text)
    assert "tide" not in str(raised.value)


def test_a_password_in_mail_server_is_rejected_without_showing_it() -> None:
    settings = {"mail_server": "smtp://ada:low tide@mail.example", "mail_from": "news@example.org"}
    with pytest.raises(BadSetting, match="MAIL_PASSWORD") as raised:
        MailServer.from_config(Config.load().model_copy(update=settings))
    assert "tide" not in str(raised.value)


def test_an_index_without_a_scheme_is_shown_without_its_password() -> None:
    assert without_credentials("ada:tide@search.example:9200") == "search.example:9200"


def test_a_webhook_gets_its_password_as_basic_authentication() -> None:
    with run_webhook_server() as hook:
        WebhookClient({hook.host}).post(MESSAGE, f"http://ada:low%40tide@{hook.host}/hook", "", NOON)
    assert hook.requests[0][0]["authorization"] == f"Basic {b64encode(b'ada:low@tide').decode()}"
