"""Parses the address of a channel: mail:ada@example.org, https://…, file:DIR or feed."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Literal
from urllib.parse import urlsplit

import idna

from aggregator.errors import BadInput

Kind = Literal["mail", "webhook", "file", "feed"]
MAX_CHARS = 1_000
MAX_MAIL_CHARS = 254  # RFC 5321
_LOCAL_PART = re.compile(r"[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\.[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+)*")
_NAME_AND_ADDRESS = re.compile(r"(?:mail(?:to)?:)?[^<>:]+<(?P<address>[^<>\s]+@[^<>\s]+)>", re.IGNORECASE)
_HINT = "use mail:ada@example.org, https://hooks.example/path, file:DIR or feed"


@dataclass(frozen=True, slots=True)
class Channel:
    """where: a mail address, a URL or an absolute folder; empty for a feed. text: the address as it is stored."""

    kind: Kind
    where: str
    text: str

    @property
    def display_name(self) -> str:
        """The address without secrets. The path and the password of a webhook are secrets."""
        if self.kind != "webhook":
            return self.text
        return f"{self.where.split(':')[0]}://{urlsplit(self.where).netloc.rpartition('@')[2]}/…"

    @property
    def label(self) -> str:
        """The display name for web pages, where a mail address needs no prefix."""
        return self.where if self.kind == "mail" else self.display_name

    def is_same_mailbox(self, other: Channel) -> bool:
        """Return whether both channels are the same mail address, ignoring case."""
        return self.kind == other.kind == "mail" and self.where.lower() == other.where.lower()


def unique_channels(channels: Iterable[Channel]) -> list[Channel]:
    """Return the channels without repetitions. Of the spellings of one mailbox, the first stays."""
    unique: dict[str, Channel] = {}
    for channel in channels:
        unique.setdefault(channel.text.lower() if channel.kind == "mail" else channel.text, channel)
    return list(unique.values())


def parse_channel(text: str) -> Channel:
    """Parse the address of a channel, such as "mail:ada@example.org", a webhook URL, "file:DIR" or "feed".

    A mail address or an absolute folder needs no prefix. Raises BadInput if the address is invalid.
    """
    text = text.strip()
    if len(text) > MAX_CHARS or not text.isprintable():
        raise BadInput(
            f"invalid channel {_quote(text)}: it has unprintable characters or more than {MAX_CHARS:,}; {_HINT}"
        )
    if match := _NAME_AND_ADDRESS.fullmatch(text):  # "Ada Lind <ada@example.org>"
        text = match["address"]
    if "@" in text and ":" not in text:
        text = f"mail:{text}"
    elif text.startswith("/"):
        text = f"file:{text}"
    scheme, _, rest = text.partition(":")
    match scheme.lower():
        case "mail" | "mailto":
            address = _parse_mail_address(rest)
            return Channel("mail", address, f"mail:{address}")
        case "https" | "http":
            _check_webhook_url(text)
            return Channel("webhook", text, text)
        case "file":
            if not Path(rest).is_absolute():
                raise BadInput(f"'file:{rest}' is not an absolute path; use for example file:/var/lib/alerts")
            return Channel("file", rest, f"file:{rest}")
        case "feed" if not rest:
            return Channel("feed", "", "feed")
    raise BadInput(f"invalid channel {_quote(text)}; {_HINT}")


def _parse_mail_address(text: str) -> str:
    if text.count("@") > 1 and re.search(r"[,;]", text):
        raise BadInput(f"{text!r} contains several addresses; give each as a separate channel")
    local_part, _, domain = text.rpartition("@")
    try:
        host = idna.encode(domain, uts46=True).decode()
    except idna.IDNAError, UnicodeError:
        host = ""
    if not _LOCAL_PART.fullmatch(local_part) or "." not in host or len(local_part) + len(host) >= MAX_MAIL_CHARS:
        raise BadInput(f"invalid mail address {text!r}; use for example ada@example.org")
    return f"{local_part}@{host}"


def _check_webhook_url(url: str) -> None:
    try:
        parts = urlsplit(url)
        is_valid = bool(parts.hostname) and parts.port != 0 and " " not in url
    except ValueError:
        is_valid = False
    if not is_valid:
        raise BadInput(
            f"invalid webhook URL {_quote(url)}; use for example https://hooks.example/path, "
            "and percent-encode special characters in a password"
        )


def _quote(text: str) -> str:
    """Return the text quoted for an error message, cut to 80 characters and with any credentials hidden.

    An invalid URL can have anything in its password, so everything between its scheme and its last "@" is hidden.
    """
    return repr(re.sub(r"(?<=:)(/*).*@", r"\1***@", text, count=1, flags=re.DOTALL)[:80])
