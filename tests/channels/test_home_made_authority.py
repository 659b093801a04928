"""Python rejects a certificate authority without a key usage, as a plain `openssl req -x509` makes it."""

import ssl

import pytest

from aggregator.channels.mail import MailServer
from aggregator.channels.message import MailUnavailable, NotDelivered
from aggregator.channels.webhook import WebhookClient
from aggregator.watch.bulletin_delivery import MAX_ERROR_CHARS
from tests.elasticsearch_server.security import make_security_settings
from tests.support.mail import MESSAGE, make_mail_config, run_mail_server
from tests.support.newsroom import NOON
from tests.support.webhooks import run_webhook_server


def make_tls(folder, has_key_usage):
    """Return a server's context, and the certificate of its authority."""
    for name, text in make_security_settings(folder, has_key_usage=has_key_usage).files.items():
        (folder / name).write_text(text)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "http.pem", folder / "http.key")
    return context, (folder / "authority.pem").read_bytes()


@pytest.mark.parametrize("scheme", ["smtp", "smtps"])
def test_mail_says_what_to_do(tmp_path, scheme):
    tls = make_tls(tmp_path, has_key_usage=False)
    with run_mail_server(tmp_path, implicit=scheme == "smtps", tls=tls) as mailbox:
        server = MailServer.from_config(make_mail_config(mailbox, scheme))
        with pytest.raises(MailUnavailable, match=r"keyUsage=keyCertSign.*MAIL_CA_CERTS") as raised:
            server.send(MESSAGE, "ada@example.org")
    assert len(str(raised.value)) <= MAX_ERROR_CHARS
    assert mailbox.raw == []


def test_mail_arrives_once_the_authority_has_a_key_usage(tmp_path):
    with run_mail_server(tmp_path, tls=make_tls(tmp_path, has_key_usage=True)) as mailbox:
        MailServer.from_config(make_mail_config(mailbox)).send(MESSAGE, "ada@example.org")
    assert len(mailbox.raw) == 1


def test_a_webhook_says_what_to_do(tmp_path):
    context, authority = make_tls(tmp_path, has_key_usage=False)
    with run_webhook_server(context) as hook:
        client = WebhookClient((hook.host,), ssl.create_default_context(cadata=authority.decode()))
        with pytest.raises(NotDelivered, match=r"Python requires extensions.*keyUsage=keyCertSign"):
            client.post(MESSAGE, hook.url.replace("http:", "https:"), "", NOON)
    assert hook.requests == []
