"""Parses HTML, and repairs the common mistakes in the XML of feeds and sitemaps."""

import re
from html.entities import html5
from typing import Any

from lxml import html

from aggregator.fetch.transfer.truncation import has_feed_end_tag
from aggregator.reading.charset import decode

_UP_TO_LAST_ENTRY = re.compile(rb".*</(?:[\w-]+:)?(?:item|entry|url|sitemap)\s*>", re.IGNORECASE | re.DOTALL)
_XML_ENTITIES = frozenset((b"amp", b"lt", b"gt", b"quot", b"apos"))
_CDATA_OR_AMPERSAND = re.compile(
    rb"<!\[CDATA\[.*?\]\]>|&(?:([a-zA-Z][a-zA-Z0-9]{1,31});|(?!#(?:\d{1,7}|[xX][0-9a-fA-F]{1,6});))", re.DOTALL
)


def parse_html(body: bytes, content_type: str = "", url: str = "") -> Any:
    """Parse a web page and return its root element, even if it has an XML declaration.

    Raises ParserError if the page is empty.
    """
    text = decode(body, {"content-type": content_type}, url).replace("\0", "")
    return html.document_fromstring(text.encode("utf-8", "replace"), parser=html.HTMLParser(encoding="utf-8"))


def drop_truncated_entry(body: bytes) -> bytes:
    """Remove an incomplete last entry, because its URL may be cut off."""
    if has_feed_end_tag(body):
        return body
    match = _UP_TO_LAST_ENTRY.match(body)
    return match[0] if match else body


def fix_entities(body: bytes) -> bytes:
    """Escape bare ampersands, and replace HTML's named entities by numeric ones."""
    return _CDATA_OR_AMPERSAND.sub(_fix_entity, body) if b"&" in body else body


def _fix_entity(match: re.Match[bytes]) -> bytes:
    name = match[1]
    is_cdata = match[0].startswith(b"<")
    if is_cdata or name in _XML_ENTITIES:
        return match[0]
    characters = html5.get(f"{name.decode()};") if name else None
    if not characters:
        return b"&amp;" + match[0][1:]
    return "".join(f"&#{ord(character)};" for character in characters).encode()
