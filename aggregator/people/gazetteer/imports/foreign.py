"""Reads people from an external file: the result of a Wikidata query, a Pantheon CSV, or a user's own table."""

import re
import unicodedata
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any, TextIO

from aggregator.errors import BadInput
from aggregator.people.gazetteer.entry import OTHER_OCCUPATION, PRIVATE
from aggregator.people.gazetteer.imports import plain_lists
from aggregator.people.gazetteer.imports.occupations import normalize_occupations
from aggregator.people.gazetteer.imports.plain_names import is_honour
from aggregator.people.spelling.fold import key
from aggregator.utils import tables
from aggregator.utils.encodings import detect_encoding
from aggregator.utils.json_lists import BadItem, read_items
from aggregator.utils.recoding import recoded_file
from aggregator.utils.tables import Row as TableRow
from aggregator.utils.tables import parse_integer
from aggregator.utils.wordlists import read_sections

QUERY = Path(__file__).parent.parent / "wikidata.rq"  # for Wikidata's query service
CHUNK_CHARS = 1 << 16
MAX_ROW_CHARS = 1 << 20  # the longest real lists of aliases have a few thousand
LONGEST_NAME = 80  # characters; anything longer is a title, not a name
MOST_ALIASES = 50  # per person
REPLACEMENT_CHARACTER = "\ufffd"  # stands for bytes that could not be decoded
QUOTES = ' \t"“”„«»‹›'  # stripped from names: those of English, German, French, Spanish and Italian
SPREADSHEET_EPOCH = date(1899, 12, 30)
_FORBIDDEN_IN_NAMES = {*"{};", REPLACEMENT_CHARACTER}
_EMOJI_JOINERS = "\u200d\ufe0f"
_JSON_START = re.compile(r"\s*(?:\[|\{(?!\\rtf))")
_ARRAY_START = re.compile(r'\s*(?:\[|\{.*?"bindings"\s*:\s*\[)', re.DOTALL)
_WIKIDATA_ITEM = re.compile(r"(?:https?://www\.wikidata\.org/(?:entity|wiki)/)?(Q[1-9][0-9]{0,11})")
_ISO_DATE = re.compile(r"\+?([0-9]{3,4})(?:-[0-9T:.Z-]*)?")
_YEAR = re.compile(r"(?<!\d)(?:1[0-9]{3}|20[0-9]{2})(?!\d)")
_UNKNOWN_DATE = re.compile(r"t[0-9]+|_:.*|.*/genid/.*|[^0-9]*")  # Wikidata's "unknown value", or text without digits
_FOOTNOTE = re.compile(r"\[[^\[\]]{1,20}\]")  # "[1]" or "[citation needed]" in a table copied from Wikipedia
_TRAILING_NOTE = re.compile(r"(?<=\S) ?\([^()]*\)\s*$")  # "(actor)" or "(born 1994)"
_NAME_SUFFIX = re.compile(r"(?:jr|sr|ii|iii|iv|v|phd|md|obe|mbe|the\b.*)\.?", re.I)  # may follow a comma in a name
COLUMNS: Mapping[str, tuple[str, ...]] = read_sections(Path(__file__).with_name("columns.txt"))
"""The accepted headers for each field, the preferred one first. "person" holds names or Wikidata items."""


@dataclass(frozen=True, slots=True)
class PersonRow:
    """A person in an external file.

    row: counts from 1, without the header. occupations: already mapped to the gazetteer's.
    sitelinks: the number of Wikipedias with an article, or None if the file does not say.
    warning: a message about a part of the row that could not be read.
    """

    row: int
    name: str
    qid: str | None = None
    aliases: tuple[str, ...] = ()
    occupations: tuple[str, ...] = ()
    born: int | None = None
    sitelinks: int | None = None
    warning: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class InvalidRow:
    """A row that cannot be used. reason: continues "row 3 ...". line: 0 if the format has no lines."""

    row: int
    reason: str
    line: int = field(default=0, compare=False)


Row = PersonRow | InvalidRow


def read_rows(
    path: Path,
    on_warning: Callable[[str], object] = lambda message: None,
    known_names: Container[str] = (),
    encoding: str = "",
) -> Iterator[Row]:
    """Stream the rows of a file of any size. Raises BadInput if it cannot be read or has no names.

    on_warning: called with a message about each assumption, such as a guessed encoding.
    known_names: see `plain_lists.read_names`.
    encoding: see `recoded_file`.
    """
    with recoded_file(path, encoding) as path:
        try:
            with path.open("rb") as file:
                magic = file.read(4)
            is_text = magic != tables.ZIP_MAGIC and not any(map(magic.startswith, tables.UNSUPPORTED_FORMATS))
            if is_text:
                detected = detect_encoding(path)
                with path.open(encoding=detected.charset, errors=detected.errors) as text:
                    if _JSON_START.match(text.read(CHUNK_CHARS)):
                        if detected.warning:
                            on_warning(detected.warning)
                        text.seek(0)
                        yield from _read_json_rows(text, path)
                        return
        except OSError as error:
            raise BadInput(f"Could not read {str(path)!r}: {error.strerror}. Check the path") from error
        for number, row in enumerate(_read_table_or_list(path, on_warning, known_names), 1):
            yield InvalidRow(number, row.error, row.line) if row.error else _parse_person(number, row)


def _read_table_or_list(path: Path, warn: tables.Warn, known_names: Container[str]) -> Iterator[TableRow]:
    try:
        yield from tables.read_table(path, COLUMNS, ("name", "last", "person", "client"), warn)
    except tables.MissingHeader:  # raised before the first row
        if not plain_lists.is_plain_list(path):
            raise
        yield from plain_lists.read_names(path, warn, known_names)


def _read_json_rows(file: TextIO, path: Path) -> Iterator[Row]:
    for number, item in enumerate(_stream_json_array(file, path), 1):
        if isinstance(item, BadItem) and item.is_last:
            yield InvalidRow(number, "is truncated or not valid JSON; the rest of the file was skipped")
        elif isinstance(item, BadItem):
            yield InvalidRow(number, "is not valid JSON")
        elif not isinstance(item, dict) or not item:
            yield InvalidRow(number, "is empty or not a JSON object")
        else:
            fields = {name: _cell_text(value) for name, value in item.items()}
            yield _parse_person(number, TableRow(0, tables.map_fields(fields, COLUMNS), cells=fields))


def _stream_json_array(file: TextIO, path: Path) -> Iterator[Any]:
    """Yield the items of a JSON file's array of rows, reading it in chunks. A malformed item yields a `BadItem`."""
    buffer = file.read(CHUNK_CHARS)
    array_start = _ARRAY_START.match(buffer)
    if not array_start:
        raise BadInput(
            f"{str(path)!r} contains no list of rows. Use the JSON or CSV result of the query that `aggregator people "
            "import --query` prints, a Pantheon CSV, or a table with the columns name, other names, occupation and born"
        )
    return read_items(file, buffer[array_start.end() :], MAX_ROW_CHARS)


def _cell_text(value: object) -> str:
    """Return the text of a plain JSON value, of a list, or of a SPARQL binding ({type, value})."""
    if isinstance(value, list):
        return ";".join(map(str, value))
    if isinstance(value, dict):
        value = value.get("value")
    return "" if value is None else str(value)


def _parse_person(number: int, row: TableRow) -> Row:
    person, name = row.text("person"), _read_name(row)
    if _has_several_people(row, name):
        return InvalidRow(number, f"has several names: {name[:80]!r}; give each person a row", row.line)
    item = _WIKIDATA_ITEM.fullmatch(person or row.text("qid"))
    qid = item[1] if item else None
    if person and name and not qid:
        return InvalidRow(number, f"has an invalid Wikidata item {person[:80]!r}", row.line)
    if qid and name in ("", qid) and not row.text("last"):
        return InvalidRow(number, f"has no English name for {qid}", row.line)
    name = _full_name(*map(_strip_notes, (name or person, row.text("first"), row.text("last"))))
    if row.text("is_group").casefold() in ("true", "t", "1"):
        return InvalidRow(number, f"is the group {name[:80]!r}, not a person", row.line)
    if len(name) > LONGEST_NAME:
        return InvalidRow(number, f"has a name of more than {LONGEST_NAME} characters: {name[:40]!r}…", row.line)
    if not is_name(name):
        return InvalidRow(number, f"has an invalid name {name[:80]!r}", row.line)

    birth_cells = row.fields.get("born", ())
    born = next(filter(None, map(parse_year, birth_cells)), None)
    unreadable = [text for text in birth_cells if not _UNKNOWN_DATE.fullmatch(text)]
    warning = ""
    if not born and unreadable:
        warning = f"{name}: could not read a birth year in {unreadable[0][:40]!r}. Use four digits"
    aliases = dict.fromkeys(
        _strip_notes(alias) for text in row.fields.get("aliases", ()) for alias in split_names(text)
    )
    usable = tuple(alias for alias in aliases if alias != name and is_name(alias))
    if not warning and (len(usable) > MOST_ALIASES or any(len(alias) > LONGEST_NAME for alias in aliases)):
        warning = f"{name}: only {MOST_ALIASES} other names of up to {LONGEST_NAME} characters are kept"
    return PersonRow(
        row=number,
        name=name,
        qid=qid,
        aliases=usable[:MOST_ALIASES],
        occupations=_parse_occupations(row.fields.get("occupations", ())),
        born=born,
        sitelinks=parse_integer(row.text("editions")),
        warning=warning,
    )


def _read_name(row: TableRow) -> str:
    """Return the row's name, or an empty string if that is in the column "Person"."""
    person, name = row.text("person"), row.text("name")
    if not person:
        has_name = any(map(str.isalpha, name))  # a column "Persons" may hold numbers
        return name if has_name else row.text("client") or name  # beside a name, the client may be a company
    if _is_under_plural(row, name) and not _WIKIDATA_ITEM.fullmatch(person):  # "Artists" may be the person's band
        return ""
    return name


def _has_several_people(row: TableRow, name: str) -> bool:
    """Return whether the name is a list under a header such as "Artists". Elsewhere a comma follows the surnames."""
    if not plain_lists.TWO_NAMES.search(name[: 2 * LONGEST_NAME]):
        return False
    return _is_under_plural(row, name)


def _is_under_plural(row: TableRow, text: str) -> bool:
    """Return whether a cell with this text has a header in the plural."""
    return any(cell == text and tables.is_plural_header(header) for header, cell in row.cells.items())


def _parse_occupations(cells: Sequence[str]) -> tuple[str, ...]:
    """Convert the occupation cells of a row to the gazetteer's occupations.

    The word "private" counts only as a whole occupation, so a private investigator is not private.
    """
    occupations = normalize_occupations(cells)
    if PRIVATE not in (key(name) for cell in cells for name in re.split("[,;/|]", cell)):
        return occupations
    return (*(occupation for occupation in occupations if occupation != OTHER_OCCUPATION), PRIVATE)


def _strip_notes(name: str) -> str:
    return _TRAILING_NOTE.sub("", _FOOTNOTE.sub("", name)).strip()


def _full_name(name: str, first: str, last: str) -> str:
    """Combine the name columns, drop emoji, and turn "Moss, Perpetua" into "Perpetua Moss"."""
    name = "".join(
        char for char in name if unicodedata.category(char) not in ("So", "Sk") and char not in _EMOJI_JOINERS
    )
    if last and not first and name.endswith(last):
        return name
    if first or last:  # next to a first-name column, "Name" holds the surname in German and French
        return " ".join(f"{first or name} {last or name}".split())
    surname, _, given = name.partition(", ")
    if given and "," not in given and not _NAME_SUFFIX.fullmatch(given) and not all(map(is_honour, given.split())):
        return f"{given} {surname}"
    return " ".join(name.split())


def split_names(text: str) -> tuple[str, ...]:
    """Split a cell into names. The separator is the first of these that occurs: | ; newline / comma."""
    separator = next((char for char in "|;\n/," if char in text), "|")
    names: list[str] = []
    for part in text.split(separator):
        name = part.strip(QUOTES)
        if name.count('"') == 1:  # the other one was at the start or the end: "Ott" Vane
            name = name.replace('"', "")
        if separator == "," and names and _NAME_SUFFIX.fullmatch(name):
            names[-1] += f", {name}"
        elif name:
            names.append(name)
    return tuple(names)


def parse_year(text: str) -> int | None:
    """Return the year in a date of any format, including a spreadsheet's serial number, or None if it is ambiguous."""
    normalized = unicodedata.normalize("NFKC", text).strip()
    number = parse_integer(normalized)
    if number is not None and 10_000 <= number < 60_000:  # serial dates from 1927 to 2064
        return (SPREADSHEET_EPOCH + timedelta(days=number)).year
    if number is not None:
        return number if 100 <= number < 2100 else None
    if iso_date := _ISO_DATE.fullmatch(normalized):
        return int(iso_date[1])
    years = set(_YEAR.findall(normalized))
    return int(years.pop()) if len(years) == 1 else None


def is_column_name(text: str) -> bool:
    """Return whether a text is a header of a column of people's names, such as "Name" or "Artists"."""
    headers = map(tables.normalize_column_name, (*COLUMNS["name"], *COLUMNS["person"], *COLUMNS["client"]))
    return tables.is_plural_header(text) or tables.normalize_column_name(text) in headers


def is_name(text: str) -> bool:
    """Return whether the text is usable as a name: short, printable, and free of the data files' special characters."""
    has_valid_length = len(text) <= LONGEST_NAME and len(key(text)) > 1
    return has_valid_length and text.isprintable() and _FORBIDDEN_IN_NAMES.isdisjoint(text)
