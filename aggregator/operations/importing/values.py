"""Normalises values of imported records, as people type them and as other programs write them."""

import ast
import re
import unicodedata
import warnings
from collections.abc import Iterator, Mapping
from functools import cache
from html import unescape
from html.entities import html5
from typing import Any

from babel import Locale
from babel.core import get_global
from lxml import html

from aggregator.errors import BadInput
from aggregator.operations.importing.text_nodes import join_text_nodes
from aggregator.reading.byline.authors import parse_names
from aggregator.reading.byline.prefixes import BARE_URL, EMAIL_HANDLE_OR_SMILEY
from aggregator.reading.markup.blocks import text_blocks
from aggregator.reading.markup.brackets import escape_bracketed_words, remove_tags
from aggregator.utils.languages import language_code
from aggregator.utils.pasted_urls import clean_url
from aggregator.utils.printable import sanitize
from aggregator.utils.tables import parse_integer

MAX_LIST_CHARS = 5_000
MAX_WRITTEN_LIST_CHARS = 200_000

# How pandas, R, databases and people write an empty cell. The case matters, because Nan and Na are names.
_MISSING_VALUES = frozenset(
    ("N/A", "n/a", "NA", "#N/A", "<NA>", "nan", "NaN", "NaT", "None", "null", "NULL", "[]", "-")
)
_HTML_TAG = re.compile(
    r"</?(?:p|br|div|span|a|b|i|em|strong|ul|li|h[1-6]|img|figure|blockquote)\b[^<>]*>", re.IGNORECASE
)
_ENTITY = re.compile(r"&(?:#[0-9]{1,7};|#[xX][0-9a-fA-F]{1,6};|(?P<name>[a-zA-Z0-9]{2,31};))")
_SCHEME = re.compile(r"[a-z][a-z0-9+]*://", re.IGNORECASE)
_WEB_ADDRESS = re.compile(r"https?://[^\s,)]+", re.IGNORECASE)
_WORD = re.compile(r"[^\s_(.,;/-]+")
_UNDETERMINED_LANGUAGES = ("und", "mul", "zxx")  # ISO 639 codes that name no language


def is_missing(value: object) -> bool:
    """Return whether a value is empty, or only says that there is none, as "N/A" does."""
    if not value:
        return True
    return isinstance(value, str | float) and str(value).strip() in _MISSING_VALUES


def unwrap_value(value: Any) -> Any:
    """Reduce an object such as {"id": 1, "name": "Ada"} to its name or text, and a list of links to the first URL."""
    if isinstance(value, list):
        if value and _is_link(value[0]):
            return value[0]["href"]
        return [unwrap_value(element) for element in value]
    if isinstance(value, Mapping):
        return value.get("name") or value.get("rendered") or value.get("content")
    return value


def flatten_list(field: str | None, values: list[Any]) -> Any:
    """Return what a list means as the value of a field. Scrapy's `getall()` and `ItemLoader` give such lists.

    The parts of a text or a title are joined. Authors stay a list, and so do several URLs, because the wrong one would
    overwrite another story. Of any other values, the first is taken.
    """
    if field == "authors":
        return values
    texts = [str(value) for value in values if isinstance(value, str | int | float)]
    if field in ("body", "extra_text"):
        return "\n\n".join(join_text_nodes(texts))
    parts = [text.strip() for text in texts if text.strip()]
    distinct = list(dict.fromkeys(parts))
    if len(distinct) > 1 and field == "title":
        has_own_spaces = any(text != text.strip() for text in texts)  # as the text nodes of one element have
        return "".join(texts) if has_own_spaces else " ".join(parts)
    if len(distinct) > 1 and field == "url":
        return distinct
    return distinct[0] if distinct else None


def flatten_written_list(field: str, text: str) -> str:
    """Return a title or a body that was stored as "['One', 'Two']" as it is imported now. Any other text stays."""
    values = _parse_list(text, MAX_WRITTEN_LIST_CHARS)
    return str(flatten_list(field, values) or "") if values else text


def html_to_text(text: str) -> str:
    """Return a text without its HTML tags, if it has any. A blank line then separates the paragraphs."""
    if not _HTML_TAG.search(text):
        return text.replace("\r\n", "\n").strip()
    root = html.fromstring(f"<div>{text}</div>")
    paragraphs = [block.text for block in text_blocks(root)]
    return "\n\n".join(paragraphs)


def parse_body(text: str) -> str:
    """Return a text without tags and entities. A plain ampersand stays, as in "Q&A" or "?year=3&section=news"."""
    if not _HTML_TAG.search(escape_bracketed_words(text)):
        text = _ENTITY.sub(_decode_entity, text)  # this may bring out tags
    markup = escape_bracketed_words(text)
    if _HTML_TAG.search(markup):
        return html_to_text(markup)
    return text.replace("\r\n", "\n").strip()


def _decode_entity(entity: re.Match[str]) -> str:
    is_known = entity["name"] is None or entity["name"] in html5
    return unescape(entity[0]) if is_known else entity[0]


def parse_title(value: object) -> str:
    """Return a title as one line of plain text, without tags or entities."""
    text = sanitize(str(value or ""))
    text = escape_bracketed_words(text)
    text = html_to_text(text) if _HTML_TAG.search(text) else remove_tags(text)
    text = unescape(text)
    return " ".join(text.split())


def parse_url(text: str) -> str:
    """Return a URL, with "https://" added if it has no scheme. Raises BadInput if the text doesn't look like one."""
    text = clean_url(text)
    if "://" not in text and "." not in text:
        raise BadInput(f"url: {text[:80]!r} is not a URL; write it as https://outlet.example/story")
    if _SCHEME.match(text):
        return text
    return f"https://{text.removeprefix('//')}"


def parse_authors(value: object) -> tuple[str, ...]:
    """Return the names in a list, in a list that was written as text, or in a byline such as "By Ada Lind and Ben Ode".

    Each name is returned once. A number is left out, because it is the id of a user, and so is an address.
    """
    text = str(value or "").strip()
    candidates = value if isinstance(value, list) else _parse_list(text)
    if candidates is None:
        candidates = list(_parse_bylines(text))
    texts = [str(candidate).strip() for candidate in candidates if not is_missing(candidate)]
    names = [name for name in texts if name and parse_integer(name) is None and not _is_address(name)]
    return tuple(dict.fromkeys(names))


def _is_address(text: str) -> bool:
    """Return whether a text is only a URL, an e-mail address or a handle. A bare domain may be an outlet's name."""
    if " " in text:
        return False
    is_url = text.lower().startswith("www.") or _SCHEME.match(text) or BARE_URL.match(text)
    return bool(is_url or EMAIL_HANDLE_OR_SMILEY.fullmatch(text))


def parse_language(value: object) -> str | None:
    """Return the code of a language that is given as "EN", "en-US", "eng" or "English", or None if it is unknown."""
    text = unicodedata.normalize("NFKC", str(value or ""))
    first_word = _WORD.search(text)
    if first_word is None:
        return None
    code = language_code(first_word[0])
    if len(code) == 3:
        locale_name = get_global("language_aliases").get(code, code)  # such as "en" for "eng"
        code = locale_name.partition("_")[0]
    if code not in Locale("en").languages:  # then the word may be the name of a language
        return _codes_by_name().get(code)
    if code in _UNDETERMINED_LANGUAGES:
        return None
    return code


def _is_link(value: object) -> bool:
    """Return whether a value is an object such as {"href": "https://…"}. With a name, it may be an author instead."""
    return isinstance(value, Mapping) and "href" in value and "name" not in value


def _parse_bylines(text: str) -> Iterator[str]:
    """Yield the names in bylines that semicolons separate. A byline in which no name is recognised is yielded whole."""
    for part in text.split(";"):
        byline = _WEB_ADDRESS.sub("", part).strip()
        if not is_missing(byline):
            yield from parse_names(byline) or (byline,)


def _parse_list(text: str, max_chars: int = MAX_LIST_CHARS) -> list[object] | None:
    """Read a list as pandas writes it into a cell: ['Ada Lind', 'Ben Okoro']. Return None for any other text."""
    if not text.startswith("[") or len(text) > max_chars:
        return None
    try:
        with warnings.catch_warnings(action="ignore"):  # Python warns of a backslash that begins no escape sequence
            parsed = ast.literal_eval(text)
    except ValueError, SyntaxError, TypeError, RecursionError, MemoryError:
        return None
    if not isinstance(parsed, list):
        return None
    return [name.get("name") if isinstance(name, dict) else name for name in parsed]


@cache
def _codes_by_name() -> dict[str, str]:
    """Return the code of each language by its name in English or Spanish, the languages of the known column names."""
    codes = {}
    for locale in ("es", "en"):
        for code, name in Locale(locale).languages.items():
            if code.isalpha():  # a regional variant such as "en_US" is left out
                codes[name.lower()] = code
    return codes
