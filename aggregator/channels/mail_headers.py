"""Encodes the values of mail headers, so that text stays text.

Python decodes RFC 2047 encoded words in a value that is assigned to a header, and some versions write the line breaks
that they contain into the mail. So values from outside are encoded here, and `POLICY` writes them as they are.
"""

from email.header import Header
from email.headerregistry import Address
from email.policy import EmailPolicy
from email.utils import formataddr
from typing import Any

from aggregator.utils.printable import sanitize

_ENCODED_WORD_START = "=?"


class EncodedValue(str):
    """The value of a header as it is sent: ASCII, and already folded."""


class _EncodedValuePolicy(EmailPolicy):
    def header_store_parse(self, name: str, value: Any) -> tuple[str, Any]:
        if isinstance(value, EncodedValue):
            return name, value
        return super().header_store_parse(name, value)


POLICY = _EncodedValuePolicy(linesep="\r\n", refold_source="none")


def text_header(name: str, text: str) -> EncodedValue:
    """Encode any text as the value of a mail header, on one line, so that a mail client shows it literally.

    name: the name of the header.
    """
    text = sanitize(text)
    charset = "us-ascii" if _is_literal(text) else "utf-8"
    return EncodedValue(Header(text, charset, header_name=name).encode())


def mailbox_header(address: str, display_name: str = "") -> EncodedValue:
    """Encode one mail address, with an optional display name, as the value of a header.

    Raises ValueError, IndexError or MessageError if the address is invalid.
    """
    address = Address(addr_spec=literal_header(address)).addr_spec
    display_name = sanitize(display_name)
    if _is_literal(display_name):
        return EncodedValue(formataddr((display_name, address)))
    return EncodedValue(f"{text_header('From', display_name)} <{address}>")


def literal_header(value: str) -> EncodedValue:
    """Return an id, address or URL unchanged as a header value, since these can be neither encoded nor folded.

    Raises ValueError if the value would need encoding.
    """
    if not _is_literal(value):
        raise ValueError(f"{value[:80]!r} cannot be written in a mail header")
    return EncodedValue(value)


def _is_literal(text: str) -> bool:
    return text.isascii() and text.isprintable() and _ENCODED_WORD_START not in text
