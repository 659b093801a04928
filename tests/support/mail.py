"""An SMTP server on loopback that records the mail it receives."""

import socket
from base64 import b64decode
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session

from aggregator.channels.message import Message
from aggregator.config import Config
from tests.support.certificates import make_tls_context
from tests.support.newsroom import NOON

USER, PASSWORD = "ada", "correct horse"
TOKEN = "eyJ0.eXAi-Oi_J"
MESSAGE = Message(
    "1f2e3d", NOON, "harbour", "harbour: Été à Paris ☀", "Text with a .\n.\nand Ünïcode\n", "<p>Été</p>\n", {"a": 1}
)


@dataclass
class Mailbox:
    """An aiosmtpd handler that records mails and logins.

    To make the server reject a mail, set `data_error`, `sender_error` or `recipient_errors` to an SMTP reply.
    """

    port: int
    ca: Path
    raw: list[bytes] = field(default_factory=list)
    recipients: list[list[str]] = field(default_factory=list)
    secure: list[bool] = field(default_factory=list)
    logins: list[tuple[str, str]] = field(default_factory=list)
    data_error: str = ""
    sender_error: str = ""
    recipient_errors: dict[str, str] = field(default_factory=dict)
    sender_attempts: int = 0
    max_bytes: int | None = None
    size_error: str = "552 5.3.4 Message too big for system"

    @property
    def mails(self) -> list[EmailMessage]:
        """The received mails, parsed."""
        return [message_from_bytes(content, policy=default) for content in self.raw]

    async def handle_MAIL(self, server: SMTP, session: Session, envelope: Envelope, address: str, _: Any) -> str:
        self.sender_attempts += 1
        envelope.mail_from = address
        return self.sender_error or "250 OK"

    async def handle_RCPT(self, server: SMTP, session: Session, envelope: Envelope, address: str, _: Any) -> str:
        envelope.rcpt_tos.append(address)
        return self.recipient_errors.get(address, "250 OK")

    async def auth_XOAUTH2(self, server: SMTP, arguments: list[str]) -> AuthResult:
        """Check the token. Like Gmail, report a failure in a challenge."""
        is_valid = b64decode(arguments[1]) == f"user={USER}\1auth=Bearer {TOKEN}\1\1".encode()
        if not is_valid:
            await server.challenge_auth('{"status":"401"}')
        return AuthResult(success=is_valid, handled=False)

    async def handle_DATA(self, server: SMTP, session: Session, envelope: Envelope) -> str:
        if self.data_error:
            return self.data_error
        if self.max_bytes and len(envelope.original_content or b"") > self.max_bytes:
            return self.size_error
        self.raw.append(envelope.original_content or b"")
        self.recipients.append(envelope.rcpt_tos)
        self.secure.append(session.ssl is not None or getattr(server.transport, "_ssl_protocol", None) is not None)
        return "250 OK"

    def authenticate(self, _: SMTP, __: Session, ___: Envelope, mechanism: str, data: Any) -> AuthResult:
        assert isinstance(data, LoginPassword)
        self.logins.append((data.login.decode(), data.password.decode()))
        return AuthResult(success=self.logins[-1] == (USER, PASSWORD), handled=False)


@contextmanager
def run_mail_server(
    folder: Path, *, implicit: bool = False, plain: bool = False, without: Sequence[str] = (), tls=None
) -> Iterator[Mailbox]:
    """Run a server with a self-signed certificate, which requires STARTTLS by default.

    implicit: use TLS from the first byte. plain: offer no TLS. without: login mechanisms to disable.
    tls: another server context, and the certificate of its authority.
    """
    context, certificate = tls or make_tls_context()
    ca = folder / "ca.pem"
    ca.write_bytes(certificate)
    mailbox = Mailbox(_find_free_port(), ca)
    starttls: dict[str, Any] = {} if plain or implicit else {"tls_context": context, "require_starttls": True}
    controller = Controller(
        mailbox,
        hostname="127.0.0.1",
        port=mailbox.port,
        ssl_context=context if implicit else None,
        authenticator=mailbox.authenticate,
        auth_exclude_mechanism=without,
        auth_require_tls=not implicit,
        **starttls,
    )
    controller.start()
    try:
        yield mailbox
    finally:
        controller.stop()


def _find_free_port() -> int:
    """Choose the port in advance, because aiosmtpd doesn't report the one it gets for port 0."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port: int = probe.getsockname()[1]
        return port


@pytest.fixture
def mailbox(tmp_path: Path) -> Iterator[Mailbox]:
    with run_mail_server(tmp_path) as mailbox:
        yield mailbox


def make_mail_config(mailbox: Mailbox, scheme: str = "smtp", **overrides: Any) -> Config:
    """Return settings that send mail to the mailbox's server."""
    settings = {
        "mail_server": f"{scheme}://127.0.0.1:{mailbox.port}",
        "mail_from": "news@example.org",
        "mail_ca_certs": str(mailbox.ca),
    }
    return Config.load().model_copy(update=settings | overrides)
