"""Takes in stories that were exported, or that another program has read."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from html import unescape
from itertools import islice
from pathlib import Path
from typing import Any

from lxml import html

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Story
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import LANGUAGES
from aggregator.pipeline.read_stages import Line
from aggregator.reading.markup.blocks import blocks
from aggregator.text import documents, tables
from aggregator.text.date_parsing import Moment, moment_of
from aggregator.text.files import unpacked
from aggregator.text.printable import plain
from aggregator.text.urls import BadUrl, canonical, site_of, story_id

BATCH = 200  # stories in one write
NAMES: Mapping[str, tuple[str, ...]] = {  # of a field: how other programs call it
    "url": ("canonical_url", "url", "link", "address", "web_url"),
    "title": ("title", "headline", "web_title", "name"),
    "body": (
        "body",
        "text",
        "full_text",
        "content",
        "content_text",
        "content_html",
        "article",
        "maintext",
        "description",
        "summary",
    ),
    "published": (
        "published",
        "published_at",
        "date_published",
        "date_publish",
        "publish_date",
        "published_date",
        "web_publication_date",
        "date",
        "datetime",
        "pub_date",
    ),
    "authors": ("authors", "author", "byline"),
    "site": ("site", "source", "outlet", "publisher", "domain"),
    "language": ("language", "lang"),
    "image": ("image", "image_url", "urltoimage", "thumbnail", "picture"),
    "section": ("section", "category"),
    "kind": ("kind",),
    "extra_text": ("extra_text",),
}
SAMPLE = 2_000  # characters by which the language is recognised
SURE = 0.3  # least share of words such as "the"; most texts have 0.4, and up to 0.3 in a related language
NEEDED = ("url", "title")
_TAG = re.compile(r"</?(?:p|br|div|span|a|b|i|em|strong|ul|li|h[1-6]|img|figure|blockquote)\b[^<>]*>", re.IGNORECASE)
_SERIAL = re.compile(r"[3-6][0-9]{4}(?:\.[0-9]+)?")  # dates as days since 1899, from 1982 to 2091
_FIRST_DAY = datetime(1899, 12, 30, tzinfo=UTC)
SLASHED = re.compile(r"\s*([0-9]{1,2})[/-]([0-9]{1,2})[/-](?:[0-9]{4}|[0-9]{2})\b")  # the day or the month comes first


@dataclass(frozen=True, slots=True)
class Added:
    """What became of some records. stories: how many were stored. fault: why one was not, if that is told.

    said: what was assumed about a file.
    """

    stories: int = 0
    fault: str = ""
    said: str = ""


def add(index: Index, config: Config, files: Iterable[Path], site: str = "") -> Iterator[Added]:
    """Store the stories of files, with their people, credits and events. site: of records that name none.

    Raises BadInput if a file cannot be read, BadSetting, IndexUnavailable.
    """
    line = Line.of(config)
    for given in files:
        yield from _added(index, given, line, site)
    index.refresh()


def _added(index: Index, given: Path, line: Line, site: str) -> Iterator[Added]:
    said: list[str] = []
    with unpacked(given) as path:
        stories = _stories(path, line, site, said.append)
        while batch := tuple(islice(stories, BATCH)):
            found = [one for one in batch if isinstance(one, Story)]
            yield from (Added(said=one) for one in said)
            said.clear()
            yield Added(len(index.put(found)))
            yield from (Added(fault=f"{given}: {one}") for one in batch if isinstance(one, str))


def _stories(path: Path, line: Line, site: str, told: tables.Told) -> Iterator[Story | str]:
    """Each record as a story, or the reason why it is none."""
    now = datetime.now(UTC)
    is_table = _is_table(path)
    order = _day_first(path) if is_table else None
    for number, fields in _rows(path, told) if is_table else _lines(path):
        try:
            if isinstance(fields, str):
                raise BadInput(fields)
            yield line.told(story(fields, site, now, is_day_first=order))
        except (BadInput, BadUrl, Drop) as error:
            yield f"{'line' if is_table else 'record'} {number}: {error}"


def _is_table(path: Path) -> bool:
    """Whether the file is a table. A file that begins with a bracket is JSON, whatever its name is."""
    try:
        with path.open("rb") as file:
            start = file.read(1024).replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n")
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); give JSON Lines or a table") from error
    return bool(start) and not start.startswith((b"{", b"[")) and path.suffix.lower() not in (".jsonl", ".ndjson")


def _rows(path: Path, told: tables.Told) -> Iterator[tuple[int, Mapping[str, Any] | str]]:
    """The rows of a table by their line, or what is wrong with one."""
    for row in tables.read(path, NAMES, NEEDED, told):
        yield row.line, row.fault or {field: texts[0] for field, texts in row.fields.items()}


def _lines(path: Path) -> Iterator[tuple[int, Mapping[str, Any] | str]]:
    """The number of each record of a JSON file, and its values or what is wrong with it."""
    for line in documents.records(path, lambda fields: all(_found(fields)[name] for name in NEEDED)):
        yield line.number, line.error if line.fields is None else line.fields


def _day_first(path: Path) -> bool | None:
    """Whether the dates of a table have the day before the month, as one that allows no other reading shows."""
    for row in tables.read(path, NAMES, NEEDED):
        if found := SLASHED.match(row.text("published")):
            first, second = int(found[1]), int(found[2])
            if first > 12 or second > 12:
                return first > 12
    return None


def story(fields: Mapping[str, Any], site: str, now: datetime, *, is_day_first: bool | None = None) -> Story:
    """The story that a record tells of. site: its site if the record names none. is_day_first: in 05/11/2026.

    Raises BadInput, BadUrl.
    """
    found = _found(fields)
    title = " ".join(unescape(_body(plain(str(found["title"] or "")))).split())
    url = plain(str(found["url"] or ""))
    if not title or not url:
        raise BadInput(f"it has no {'title' if url else 'url'}; a story needs both")
    if "://" not in url and "." not in url:
        raise BadInput(f"url: {url[:80]!r} is no address; write it as https://outlet.example/story")
    address = canonical(url if "://" in url else f"https://{url}")
    published = _moment(str(found["published"]), now, is_day_first) if found["published"] else None
    if found["published"] and published is None:
        raise BadInput(f"published: {str(found['published'])[:80]!r} is no date; write it as 2026-11-05T10:00:00Z")
    read = Story(
        id=story_id(address),
        url=url,
        canonical_url=address,
        site=str(found["site"] or site or site_of(address)).strip().lower(),
        fetched=now,
        first_seen=now,
        title=title,
        authors=_listed(found["authors"]),
        body=_body(str(found["body"] or "")),
        extra_text=_text(found["extra_text"]) or "",
        section=_text(found["section"]),
        image=_text(found["image"]),
        language=_text(found["language"]) or written_in(f"{title}\n{found['body'] or ''}"),
        kind=str(found["kind"] or "story"),
    )
    if published is None:
        return read
    precision = "minute" if published.has_time else "day"
    return replace(
        read,
        published=published.when,
        published_source="record",
        published_confidence=0.9,
        published_precision=precision,  # type: ignore[arg-type]  # one of both
    )


def _found(fields: Mapping[str, Any]) -> dict[str, Any]:
    """The values of a record by the names in NAMES. Of an object such as {"id": 1, "name": "Ada"} it is the name."""
    said = {tables.folded(str(name)): _named(value) for name, value in fields.items() if value}
    keys = {name: [*filter(said.__contains__, map(tables.folded, others))] for name, others in NAMES.items()}
    return {name: said[known[0]] if known else None for name, known in keys.items()}


def _named(value: Any) -> Any:
    if isinstance(value, list):
        return [*map(_named, value)]
    return value.get("name") or value.get("rendered") if isinstance(value, Mapping) else value


def _body(text: str) -> str:
    """The text, without tags if it is HTML. A blank line parts its paragraphs."""
    if _TAG.search(text):
        return "\n\n".join(block.text for block in blocks(html.fromstring(f"<div>{text}</div>")))
    return text.replace("\r\n", "\n").strip()


def written_in(text: str) -> str | None:
    """The language of a text, by common words such as "the" at its beginning. None if they are too few to be sure."""
    spelt = key(text[:SAMPLE]).split()
    shares = {code: sum(map(rules.FUNCTION_WORDS.__contains__, spelt)) for code, rules in LANGUAGES.items()}
    best = max(shares, key=lambda code: shares[code])
    return best if shares[best] > SURE * len(spelt) else None


def _moment(text: str, now: datetime, is_day_first: bool | None) -> Moment | None:
    """Raises BadInput if the day may be the month, and the other way round."""
    if _SERIAL.fullmatch(text):
        return Moment(_FIRST_DAY + timedelta(days=float(text)), "." in text, False)
    slashed = SLASHED.match(text)
    if slashed and is_day_first is None and slashed[1].lstrip("0") != slashed[2].lstrip("0"):
        if int(slashed[1]) <= 12 and int(slashed[2]) <= 12:
            raise BadInput(f"published: {text[:80]!r} may be one of two days; write it as 2026-11-05")
        is_day_first = int(slashed[1]) > 12
    return moment_of(text, now, is_day_first=is_day_first)


def _text(value: object) -> str | None:
    return str(value).strip() or None if value else None


def _listed(value: object) -> tuple[str, ...]:
    """Names in a list, or in one text with semicolons between them."""
    names = value if isinstance(value, list) else str(value or "").split(";")
    return tuple(name for one in names if (name := str(one).strip()))
