"""Logs in to a mail server with a password or an OAuth 2 access token."""

import re
import shlex
import smtplib
import subprocess
from base64 import b64encode
from dataclasses import dataclass, field
from pathlib import Path

from aggregator.channels.message import MailUnavailable
from aggregator.config import project
from aggregator.errors import BadInput
from aggregator.utils.encodings import decode_text
from aggregator.utils.printable import sanitize

COMMAND_TIMEOUT_S = 30.0
MAX_TOKEN_BYTES = 16_384
_TOKEN = re.compile(r"[\w.~+/=!*$-]+", re.ASCII)  # the characters of RFC 6750, and three more that Microsoft uses
_NON_ASCII_SPACE = re.compile(r"(?![\x00-\x7f])\s")
_CONTINUE, _AUTHENTICATED = 334, 235


@dataclass(frozen=True, slots=True)
class TokenSource:
    """The setting MAIL_TOKEN_COMMAND or MAIL_TOKEN_FILE. Both are relative to the project."""

    command: str = field(default="", repr=False)
    file: str = ""

    def read(self) -> str:
        """Return the current access token, from the token command or the token file.

        Tokens expire, so call this for each login. Raises MailUnavailable.
        """
        content = self._run_command() if self.command else self._read_file()
        try:
            token = decode_text(content).strip()
        except BadInput:
            token = ""
        if len(token) > MAX_TOKEN_BYTES or not _TOKEN.fullmatch(token):
            setting = "MAIL_TOKEN_COMMAND must print" if self.command else "MAIL_TOKEN_FILE must contain"
            raise MailUnavailable(f"{setting} an access token and nothing else")
        return token

    def _read_file(self) -> bytes:
        try:
            with (project.home() / Path(self.file).expanduser()).open("rb") as file:
                return file.read(8 * MAX_TOKEN_BYTES)  # a character may take four bytes
        except OSError as error:
            raise MailUnavailable(
                f"MAIL_TOKEN_FILE: cannot read {self.file!r} ({error.strerror}); check the path and its permissions"
            ) from error

    def _run_command(self) -> bytes:
        """Run MAIL_TOKEN_COMMAND and return its output. Raises MailUnavailable if it fails.

        No error message repeats the command or its output, because either may contain a secret.
        """
        try:
            return subprocess.run(
                shlex.split(self.command),
                cwd=project.home(),
                stdin=subprocess.DEVNULL,
                capture_output=True,
                timeout=COMMAND_TIMEOUT_S,
                check=True,
            ).stdout
        except subprocess.CalledProcessError as error:
            reason = f"exited with status {error.returncode}"
        except subprocess.TimeoutExpired:
            reason = f"did not finish within {COMMAND_TIMEOUT_S:.0f} s"
        except OSError as error:
            reason = f"cannot be started ({error.strerror})"
        except ValueError as error:
            reason = f"is not a valid command line ({sanitize(str(error))})"
        raise MailUnavailable(f"MAIL_TOKEN_COMMAND {reason}; run it by hand to see why")


def log_in_with_token(connection: smtplib.SMTP, user: str, token: str) -> None:
    """Log in to the mail server with an OAuth 2 access token. Raises SMTPException or OSError."""
    _require_mechanism(connection, "XOAUTH2")
    # Gmail explains a failure in a challenge, and waits for an empty response before it gives the status.
    _authenticate(connection, "XOAUTH2", f"user={user}\1auth=Bearer {token}\1\1", "")


def log_in_with_password(connection: smtplib.SMTP, user: str, password: str) -> None:
    """Log in to the mail server with a password. Raises SMTPException or OSError.

    A no-break space, as in a pasted app password, counts as a space (RFC 4013).
    """
    password = _NON_ASCII_SPACE.sub(" ", password)
    if user.isascii() and password.isascii():
        connection.login(user, password)
    elif _require_mechanism(connection, "PLAIN", "LOGIN") == "PLAIN":  # smtplib can't send UTF-8 (RFC 4616)
        _authenticate(connection, "PLAIN", f"\0{user}\0{password}")
    else:
        _authenticate(connection, "LOGIN", user, password)


def _require_mechanism(connection: smtplib.SMTP, *mechanisms: str) -> str:
    """Return the first of these login mechanisms that the server offers. Raises SMTPNotSupportedError if none."""
    connection.ehlo_or_helo_if_needed()
    offered = connection.esmtp_features.get("auth", "").upper().split()
    for mechanism in mechanisms:
        if mechanism in offered:
            return mechanism
    raise smtplib.SMTPNotSupportedError(f"the server does not offer the login {' or '.join(mechanisms)}")


def _authenticate(connection: smtplib.SMTP, mechanism: str, *responses: str) -> None:
    first, *others = (b64encode(response.encode(errors="surrogateescape")).decode() for response in responses)
    code, reply = connection.docmd("AUTH", f"{mechanism} {first}")
    for response in others:
        if code == _CONTINUE:
            code, reply = connection.docmd(response)
    if code != _AUTHENTICATED:
        raise smtplib.SMTPAuthenticationError(code, reply)
