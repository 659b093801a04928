"""`aggregator export`."""

import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date, time
from itertools import chain
from pathlib import Path
from typing import Annotated, Literal, get_args

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import Celebrities, Since, Sites, Until
from aggregator.cli.arguments.selection import Selection
from aggregator.cli.terminal.output import data, doing, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.model import Story
from aggregator.pipeline import exports as exporting
from aggregator.text.days import Clock, parse_iso_datetime
from aggregator.text.files import GZIP_SUFFIX, save
from aggregator.text.spreadsheet import MAX_CELL_CHARS

Form = Literal["jsonl", "json", "csv", "tsv", "xlsx"]
FORMS: tuple[Form, ...] = get_args(Form)
ENDINGS: Mapping[str, Form] = {f".{form}": form for form in FORMS} | {".ndjson": "jsonl", ".tab": "tsv"}
TIMES = ("published", "updated", "fetched", "removed")  # columns
SEPARATORS = {"csv": ",", "tsv": "\t"}
STDOUT = Path("-")
TOLD_EVERY = 500  # stories


def export(
    since: Since = None,
    until: Until = None,
    celebrity: Celebrities = None,
    site: Sites = None,
    form: Annotated[
        Form | None, typer.Option("--format", "-f", help="Default: as the name of FILE ends, else jsonl.")
    ] = None,
    out: Annotated[
        Path | None,
        typer.Option("--out", "-o", metavar="FILE", help="File to write to; compressed if its name ends in .gz."),
    ] = None,
    excel: Annotated[
        bool, typer.Option("--excel", help="Begin a CSV with a byte order mark: Excel then shows its accents.")
    ] = False,
) -> None:
    """Write every story that fits, oldest first, for other programs; duplicates say what they are a copy of.

    `aggregator index add FILE` reads the stories back from any of the formats.

    Examples:

        aggregator export --since "2 weeks ago" --out stories.jsonl

        aggregator export --celebrity "Taylor Swift" --out swift.xlsx
    """
    out = None if out == STDOUT else out
    form = form or _by_ending(out)
    config = Config.load()
    clock, names = Clock.of(config.timezone), Names(config)
    selection = Selection(celebrity or (), site or (), since=since, until=until)
    with opened(config) as index:
        stories = Counted(index.scan(selection.node(names, clock, index)))
        if out is None:
            _print(stories, form, excel=excel)
        else:
            with doing("reading the stories") as stories.told:
                _write(stories, form, out, excel=excel)
        if out is not None:
            note(f"written {out}: {stories.count:,} {'story' if stories.count == 1 else 'stories'}")
        if not stories.count:
            for line in selection.lacking(index, config):
                note(line)


class Counted:
    """Stories that are counted while somebody goes through them."""

    told: Callable[[str], None]  # gets how many there are, now and then

    def __init__(self, stories: Iterable[Story]) -> None:
        self._stories = stories
        self.count = 0
        self.told = lambda said: None

    def __iter__(self) -> Iterator[Story]:
        for story in self._stories:
            self.count += 1
            if self.count % TOLD_EVERY == 0:
                self.told(f"{self.count:,} stories")
            yield story


def _print(stories: Counted, form: Form, *, excel: bool) -> None:
    if form != "xlsx":
        data(_pieces(stories, form, excel=excel))
    elif sys.stdout.isatty():
        raise BadInput("a workbook is no text; name a file: --out stories.xlsx")
    else:
        sys.stdout.buffer.write(_workbook(stories))


def _write(stories: Counted, form: Form, out: Path, *, excel: bool) -> None:
    if form == "xlsx":
        save(out, _workbook(stories))
    else:
        pieces = _pieces(stories, form, excel=excel)
        save(out, _watched(pieces) if form in SEPARATORS else pieces)


def _pieces(stories: Iterable[Story], form: Form, *, excel: bool) -> Iterable[str]:
    """The text of the file."""
    if separator := SEPARATORS.get(form):
        return chain("\ufeff" * excel, exporting.csv_lines(stories, separator))
    return exporting.json_list(stories) if form == "json" else exporting.json_lines(stories)


def _by_ending(out: Path | None) -> Form:
    """The format that the name of a file asks for. Raises BadInput for that of another spreadsheet."""
    ending = Path(out.name.lower().removesuffix(GZIP_SUFFIX)).suffix if out else ""
    if ending in (".xls", ".ods", ".numbers"):
        raise BadInput(f"no spreadsheet {ending} can be written; end the name in .xlsx, which every program opens")
    if ending and ending not in ENDINGS:
        note(f"no format has the ending {ending}, so the file has JSON Lines; --format chooses another")
    return ENDINGS.get(ending, "jsonl")


def _workbook(stories: Iterable[Story]) -> bytes:
    from aggregator.text.spreadsheet import build_workbook

    content, cut = build_workbook(map(_dated, exporting.table(stories)))
    if cut:
        note(f"{cut} texts were cut after the {MAX_CELL_CHARS:,} characters of a cell; JSON Lines have them whole")
    return content


def _dated(row: list[str]) -> list[str | date]:
    """A row with its times as datetimes in UTC, so that a spreadsheet can sort and format them."""
    cells: list[str | date] = [*row]
    for at, name in enumerate(exporting.STORED):
        if name in TIMES and row[at] and row[at] != name:
            moment = parse_iso_datetime(row[at]).replace(tzinfo=None, microsecond=0)
            cells[at] = moment if moment.time() > time() else moment.date()
    return cells


def _watched(rows: Iterable[str]) -> Iterator[str]:
    """The rows of a CSV. A note says how many are longer than a spreadsheet can show."""
    long = 0
    for row in rows:
        long += len(row) > MAX_CELL_CHARS
        yield row
    if long:
        note(f"{long} rows may have a text too long for a cell of Excel ({MAX_CELL_CHARS:,} characters); XLSX cuts it")
