"""People of a list: the result of a Wikidata query (JSON or a table), Pantheon's, or a table that somebody keeps."""

import json
import re
import unicodedata
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any, TextIO

from aggregator.errors import BadInput
from aggregator.people.gazetteer.imports.columns import COLUMNS
from aggregator.people.gazetteer.imports.occupations import ours
from aggregator.people.spelling.fold import key
from aggregator.text import tables
from aggregator.text.encodings import detect_encoding
from aggregator.text.files import readable_file
from aggregator.text.tables import Row as TableRow
from aggregator.text.tables import parse_integer

QUERY = Path(__file__).parent.parent / "wikidata.rq"  # for Wikidata's query service
CHUNK = 1 << 16  # characters read at once
LONGEST_ROW = 1 << 20  # characters; the longest lists of aliases have some thousands
LONGEST_NAME = 80  # characters; longer ones are titles, not names
MOST_ALIASES = 50  # of one person
UNDECODED = "\ufffd"  # in the place of what is not in the file's charset
_NOT_IN_NAMES = {*"{};", UNDECODED}
_JSON = re.compile(r"\s*(?:\[|\{(?!\\rtf))")
_HEAD = re.compile(r'\s*(?:\[|\{.*?"bindings"\s*:\s*\[)', re.DOTALL)
_BETWEEN = re.compile(r"[ \t\r\n,]*")
_NEXT_ROW = re.compile(r"\}\s*,\s*\{")
_ITEM = re.compile(r"(?:https?://www\.wikidata\.org/(?:entity|wiki)/)?(Q[1-9][0-9]{0,11})")
_ANCIENT = re.compile(r"\+?([0-9]{3,4})(?:-[0-9T:.Z-]*)?")
_YEAR = re.compile(r"(?<!\d)(?:1[0-9]{3}|20[0-9]{2})(?!\d)")
_UNKNOWN = re.compile(r"t[0-9]+|_:.*|.*/genid/.*|[^0-9]*")  # how Wikidata and people write that nobody knows it
_SUFFIX = re.compile(
    r"(?:jr|sr|ii|iii|iv|v|phd|md|obe|mbe|the\b.*)\.?", re.I
)  # what a comma may stand before in a name
QUOTES = ' \t"“”„«»‹›'  # around a name: those of English, German, French, Spanish and Italian
_JOINERS = "\u200d\ufe0f"  # within emoji
FIRST_DAY = date(1899, 12, 30)  # of the days that spreadsheets count


@dataclass(frozen=True, slots=True)
class Found:
    """A person of another catalogue.

    row: from 1, the header not counted. occupations: in the gazetteer's words. editions: Wikipedias that have an
    article; None if the catalogue does not say.
    """

    row: int
    name: str
    qid: str | None = None
    aliases: tuple[str, ...] = ()
    occupations: tuple[str, ...] = ()
    born: int | None = None
    editions: int | None = None
    left_out: str = field(default="", compare=False)  # what of the row could not be read


@dataclass(frozen=True, slots=True)
class Unread:
    """A row that cannot be read, and why. line: in the file, if it has lines."""

    row: int
    why: str
    line: int = field(default=0, compare=False)


Row = Found | Unread


def read(path: Path, told: Callable[[str], object] = lambda said: None) -> Iterator[Row]:
    """The rows of a file, one after the other; it may be of any length.

    told: is given a sentence about each thing that was assumed. Raises BadInput if it cannot be read, or names nobody.
    """
    with readable_file(path) as path:
        try:
            with path.open("rb") as file:
                start = file.read(4)
            found = (
                None
                if start == tables.ZIP_MAGIC or any(map(start.startswith, tables.UNSUPPORTED_FORMATS))
                else detect_encoding(path)
            )
            if found is not None:
                with path.open(encoding=found.charset, errors=found.errors) as text:
                    if _JSON.match(text.read(CHUNK)):
                        text.seek(0)
                        yield from _json(text, path)
                        return
        except OSError as error:
            raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); name a file") from error
        for number, row in enumerate(tables.read_table(path, COLUMNS, ("name", "last", "person"), told), 1):
            yield Unread(number, row.error, row.line) if row.error else _person(number, row)


def _json(file: TextIO, path: Path) -> Iterator[Row]:
    for number, item in enumerate(_items(file, path), 1):
        if isinstance(item, Unread):
            yield Unread(number, item.why)
        elif not isinstance(item, dict) or not item:
            yield Unread(number, "is no object")
        else:
            fields = {name: _text(value) for name, value in item.items()}
            yield _person(number, TableRow(0, tables.map_fields(fields, COLUMNS)))


def _items(file: TextIO, path: Path) -> Iterator[Any]:
    """The values of the array of rows, read piece by piece."""
    decoder, text = json.JSONDecoder(), file.read(CHUNK)
    head = _HEAD.match(text)
    if not head:
        raise BadInput(f"{str(path)!r} has no list of rows; {_KNOWN}")
    at, is_at_end = head.end(), False
    while True:
        blank = _BETWEEN.match(text, at)
        at = blank.end() if blank else at
        if text.startswith("]", at):
            return
        try:
            item, at = decoder.raw_decode(text, at)
        except (ValueError, RecursionError) as error:
            broken = error.pos if isinstance(error, json.JSONDecodeError) else at
            follows = _NEXT_ROW.search(text, broken)
            if follows:
                at = follows.end() - 1
                yield Unread(0, f"is no JSON ({error})")
            elif is_at_end or len(text) - at > LONGEST_ROW:
                yield Unread(0, "is no JSON, or the file ends in it; what follows is not read")
                return
            else:
                more = file.read(CHUNK)
                text, at, is_at_end = text[at:] + more, 0, not more
            continue
        yield item


def _text(value: object) -> str:
    """A cell: text, or {type, value} as the query service's protocol has it."""
    if isinstance(value, dict):
        value = value.get("value")
    return value if isinstance(value, str) else "" if value is None else str(value)


_KNOWN = (
    "give the result of the query that `aggregator people import --query` prints, as JSON or CSV, a CSV of Pantheon, "
    "or a table with the columns name, other names, occupation and born"
)


def _person(number: int, row: TableRow) -> Row:
    person, name = row.text("person"), row.text("name")
    item = _ITEM.fullmatch(person or row.text("qid"))
    if person and name and not item:
        return Unread(number, f"person {person[:80]!r} is no item of Wikidata", row.line)
    if item and name in ("", item[1]) and not row.text("last"):
        return Unread(number, f"{item[1]} has no name in English", row.line)
    name = _name(name or person, row.text("first"), row.text("last"))
    if row.text("is_group").casefold() in ("true", "t", "1"):
        return Unread(number, f"{name[:80]!r} is a group", row.line)
    if not is_name(name):
        return Unread(number, f"name {name[:80]!r} is no name", row.line)
    born = [made for text in row.fields.get("born", ()) if (made := year(text))]
    unread = next((text for text in row.fields.get("born", ()) if not born and not _UNKNOWN.fullmatch(text)), "")
    others = dict.fromkeys(part for text in row.fields.get("aliases", ()) for part in parted(text))
    return Found(
        number,
        name,
        item[1] if item else None,
        tuple(other for other in others if other != name and is_name(other))[:MOST_ALIASES],
        ours(row.fields.get("occupations", ())),
        born[0] if born else None,
        parse_integer(row.text("editions")),
        f"{name}: no year of birth can be read in {unread[:40]!r}; write four digits" if unread else "",
    )


def _name(name: str, first: str, last: str) -> str:
    """The whole name, however it is divided into columns; "Moss, Perpetua" is turned round."""
    name = "".join(one for one in name if unicodedata.category(one) not in ("So", "Sk") and one not in _JOINERS)
    if first or last:  # beside a column for first names, "Name" has the surname in German and French
        return " ".join(f"{first or name} {last or name}".split()) if first or not name.endswith(last) else name
    surname, _, given = name.partition(", ")
    if given and "," not in given and not _SUFFIX.fullmatch(given):
        return f"{given} {surname}"
    return " ".join(name.split())


def parted(text: str) -> tuple[str, ...]:
    """The names in one cell. Between them is the strongest of | ; a line's end, / and a comma that is there."""
    mark = next((mark for mark in "|;\n/," if mark in text), "|")
    parts: list[str] = []
    for part in (one.strip(QUOTES) for one in text.split(mark)):
        if mark == "," and parts and _SUFFIX.fullmatch(part):
            parts[-1] += f", {part}"
        elif part:
            parts.append(part)
    return tuple(parts)


def year(text: str) -> int | None:
    """The year in a date of any country, or in a number as spreadsheets write it. None if it is not certain."""
    plain = unicodedata.normalize("NFKC", text).strip()
    number = parse_integer(plain)
    if number is not None and 10_000 <= number < 60_000:  # the days of a spreadsheet, from 1927 to 2064
        return (FIRST_DAY + timedelta(days=number)).year
    if number is not None:
        return number if 100 <= number < 2100 else None
    if ancient := _ANCIENT.fullmatch(plain):
        return int(ancient[1])
    found = {*_YEAR.findall(plain)}
    return int(found.pop()) if len(found) == 1 else None


def is_name(text: str) -> bool:
    """Whether the gazetteer can have it as a name: some words, and nothing that its files would read otherwise."""
    return len(text) <= LONGEST_NAME and len(key(text)) > 1 and text.isprintable() and not set(text) & _NOT_IN_NAMES
