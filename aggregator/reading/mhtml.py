"""Reads MHTML, the single-file format in which browsers save a page (RFC 2557)."""

import re
from dataclasses import dataclass
from email import message_from_bytes

_HEADERS = re.compile(rb"(?:[\w-]+:[^\n]*\n(?:[ \t][^\n]*\n)*)+")
_MULTIPART_RELATED = re.compile(rb"^content-type:\s*multipart/related\b", re.IGNORECASE | re.MULTILINE)


@dataclass(frozen=True, slots=True)
class MhtmlPage:
    """The HTML part of an MHTML file. url: where the page was saved from; may be empty."""

    body: bytes
    content_type: str
    url: str


def parse_mhtml(file: bytes) -> MhtmlPage | None:
    """Return the first HTML part of an MHTML file, or None if the file is not MHTML or has no such part."""
    headers = _HEADERS.match(file[:8192].lstrip())
    if not headers or not _MULTIPART_RELATED.search(headers[0]):
        return None
    message = message_from_bytes(file)
    part = next((part for part in message.walk() if part.get_content_type() == "text/html"), None)
    if part is None:
        return None
    body = part.get_payload(decode=True)
    url = message["Snapshot-Content-Location"] or part["Content-Location"] or ""
    return MhtmlPage(body if isinstance(body, bytes) else b"", str(part["Content-Type"]), str(url).strip())
