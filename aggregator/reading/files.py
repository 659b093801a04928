"""Loads pages from local files, singly or from a manifest."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, BinaryIO

from aggregator.errors import AggregatorError, BadInput
from aggregator.fetch.transfer.decompress import inflate
from aggregator.model import Page
from aggregator.reading.markup.paragraphs import text_to_html
from aggregator.reading.mhtml import parse_mhtml
from aggregator.utils import encodings, jsonlines, urls
from aggregator.utils.files import GZIP_MAGIC

_SAVED_FROM = re.compile(rb"<!-- saved from url=\(\d{4}\)([!-~]+) -->")  # browsers add it when they save a page


@dataclass(frozen=True, slots=True)
class PageInput:
    """A page to extract. id: the caller's name for it. page: None if it could not be loaded; `error` says why."""

    id: object
    url: str
    page: Page | None
    error: str = ""


def page_from_bytes(body: bytes, url: str, fetched: datetime, headers: Mapping[str, str] | None = None) -> Page:
    """Build a page from HTML or MHTML. If *url* is only a file name, the URL that the browser saved is used."""
    comment = _SAVED_FROM.search(body[:4096])
    saved_url = comment[1].decode("ascii") if comment else ""
    if mhtml := parse_mhtml(body):
        body, saved_url = mhtml.body, mhtml.url
        headers = {**(headers or {}), "content-type": mhtml.content_type}
    if not urls.find_domain(url) and urls.find_domain(saved_url):
        url = saved_url
    return Page(url=url, body=body, site=urls.find_domain(url), fetched=fetched, headers=headers or {})


def text_page(text: bytes, url: str, fetched: datetime, warn: Callable[[str], object] = lambda message: None) -> Page:
    """Build a page from plain text, in which nothing is treated as markup.

    Raises BadInput if the text can't be decoded.
    warn: is called with a note if the text is not Unicode.
    """
    decoded = encodings.decode_text(
        text, repr(url), lambda note: warn(f"{url}: {note}"), advice=encodings.ADVICE_FOR_OTHER_FILES
    )
    markup = text_to_html(decoded)
    return page_from_bytes(
        markup.encode("utf-8", "replace"), url, fetched, {"content-type": "text/html; charset=utf-8"}
    )


def read_page_file(path: Path, limit: int) -> bytes:
    """Return the decompressed content of a file.

    Raises BadInput if it can't be read or has more than *limit* bytes.
    """
    try:
        with path.open("rb") as file:
            return read_and_inflate(file, limit, str(path))
    except OSError as error:
        advice = "give an .html or .html.gz file, or a URL that starts with https://"
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); {advice}") from error
    except ValueError:  # the path has a null character
        raise BadInput(f"{str(path)!r} is not a valid path; give an .html or .html.gz file") from None


def read_and_inflate(file: BinaryIO, limit: int, name: str) -> bytes:
    """Return the content of an open file, decompressed if it is gzip.

    Raises BadInput if it has more than *limit* bytes.
    """
    content = file.read(limit + 1)
    if len(content) > limit:
        raise BadInput(f"{name!r} has more than {limit} bytes; see DOWNLOAD_MAXSIZE")
    return inflate(content, limit) if content.startswith(GZIP_MAGIC) else content


def read_manifest(file: BinaryIO, folder: Path, limit: int, now: datetime) -> Iterator[PageInput]:
    """Yield the pages that a JSON Lines manifest lists. For a bad line, yield an input with an error.

    A relative path is looked up in *folder* first, then in the working directory.
    """
    for line in jsonlines.load(file):
        if line.fields is None:
            yield PageInput(None, "", None, line.error)
            continue
        page_id, url = line.fields.get("id"), line.fields.get("url")
        url = url if isinstance(url, str) else ""
        try:
            yield PageInput(page_id, url, _load_entry(line.fields, folder, limit, now))
        except AggregatorError as error:
            yield PageInput(page_id, url, None, f"line {line.number}: {error}")


def _load_entry(fields: Mapping[str, Any], folder: Path, limit: int, now: datetime) -> Page:
    path = jsonlines.get_text(fields, "path")
    if not path:
        raise BadInput("path is missing; write {id, url, path}")
    headers = fields.get("headers") or {}
    if not isinstance(headers, Mapping) or not all(isinstance(value, str) for value in headers.values()):
        raise BadInput('headers must be an object of strings, for example {"content-type": "text/html"}')
    file = folder / path
    return page_from_bytes(
        read_page_file(file if file.exists() else Path(path), limit),
        jsonlines.get_text(fields, "url") or path,
        jsonlines.get_datetime(fields, "fetched") or now,
        {name.lower(): value for name, value in headers.items()},
    )
