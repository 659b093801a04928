"""Reads the gazetteer's CSV files. A *source* is the file name and line number of a row, as in "film.csv:12"."""

import csv
import io
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer.entry import Couple, Entry, Group, Provenance
from aggregator.people.gazetteer.notation import parse_alias, parse_link

COLUMNS = ("id", "name", "aliases", "occupations", "born", "qid", "fame", "links")
GROUP_COLUMNS = ("id", "name", "aliases", "kind", "members")
PRESS_FILE = "press.csv"  # extra aliases for people in the other files, as used by the press in other languages
WIKIDATA_FILE = "wikidata.csv"  # what Wikidata says about people in the other files
WIKIDATA_COLUMNS = ("id", "qid", "born", "died", "links")
SHIPPED_ITEMS = Provenance("wikidata", "2025-02")  # the oldest of the extracts that the ids and years of life come from
SHIPPED_MARRIAGES = Provenance("wikidata", "2026-01")


def read_people(*paths: Path) -> Iterator[Entry]:
    """Yield the people in these CSV files. Raises BadGazetteer at the first row that cannot be read."""
    return (parse_person_line(line, source) for source, line in read_person_lines(paths))


def read_person_lines(paths: Iterable[Path]) -> Iterator[tuple[str, str]]:
    """Yield the source and CSV line of each person, with the aliases from `PRESS_FILE` merged in.

    If the person has a row in `WIKIDATA_FILE`, it follows after a tab.
    """
    files = []
    press_aliases: dict[str, str] = {}
    wikidata_lines: dict[str, str] = {}
    for path in paths:
        if path.name == PRESS_FILE:
            press_aliases = {slug: aliases for _, (slug, aliases) in read_rows(path, ("id", "aliases"))}
        elif path.name == WIKIDATA_FILE:
            wikidata_lines = {line[: line.index(",")]: line for _, line in read_lines(path, WIKIDATA_COLUMNS)}
        else:
            files.append(read_lines(path, COLUMNS))
    for source, line in chain.from_iterable(files):
        slug = line[: line.index(",")]
        if slug in press_aliases:
            row = parse_csv_line(line)
            row[2] = _merge_alias_cells(row[2], press_aliases.pop(slug))
            line = format_csv_line(row)
        if slug in wikidata_lines:
            line = f"{line}\t{wikidata_lines.pop(slug)}"
        yield source, line
    for file_name, unused in ((PRESS_FILE, press_aliases), (WIKIDATA_FILE, wikidata_lines)):
        for slug in unused:
            raise BadGazetteer(f"{file_name}: unknown person id {slug!r}. Use an id from one of the other files")


def parse_person_line(line: str, source: str) -> Entry:
    """Parse a line from `read_person_lines` into a person's entry. Raises BadGazetteer.

    Wikidata's birth year and links only confirm or date those of the list, so the name tables don't depend on them.
    """
    line, _, wikidata_line = line.partition("\t")
    entry = parse_entry(parse_csv_line(line), source)
    if not wikidata_line:
        return entry
    _, qid, born, died, link_cell = parse_csv_line(wikidata_line)
    links = (replace(parse_link(text, WIKIDATA_FILE), origin=SHIPPED_MARRIAGES) for text in split_cell(link_cell))
    stated = {"qid": qid, "born": born == str(entry.person.born), "died": died}
    return replace(
        entry,
        person=replace(entry.person, qid=qid or entry.person.qid),
        links=(*entry.links, *links),
        died=_parse_number(died, "died", WIKIDATA_FILE),
        origins={fact: SHIPPED_ITEMS for fact, value in stated.items() if value},
    )


def _merge_alias_cells(aliases: str, extra_aliases: str) -> str:
    """Merge two cells of aliases into one.

    An alias that is in both cells gets the conditions of both, unless it has none in the first.
    """
    conditions_by_name = dict(map(_split_conditions, split_cell(aliases)))
    for alias in split_cell(extra_aliases):
        name, conditions = _split_conditions(alias)
        existing = conditions_by_name.get(name)
        if existing != "":
            conditions_by_name[name] = ", ".join(filter(None, (existing, conditions)))
    return "; ".join(
        f"{name} {{{conditions}}}" if conditions else name for name, conditions in conditions_by_name.items()
    )


def _split_conditions(alias: str) -> tuple[str, str]:
    name, _, conditions = alias.partition("{")
    return name.strip(), conditions.rstrip("} ")


def parse_entry(cells: Sequence[str], source: str) -> Entry:
    """Parse a row of `COLUMNS` into a person's entry. Raises BadGazetteer."""
    slug, name, aliases, occupations, born, qid, fame, links = cells
    return Entry.of(
        slug,
        name,
        tuple(parse_alias(text, source) for text in split_cell(aliases)),
        occupations=split_cell(occupations),
        born=_parse_number(born, "born", source),
        qid=qid or None,
        links=tuple(parse_link(text, source) for text in split_cell(links)),
        fame=_parse_number(fame, "fame", source) or 1,
        source=source,
    )


def read_couples(path: Path) -> Iterator[Couple]:
    """Yield the couples in a CSV file. A couple is a name that refers to several people."""
    for source, (name, people) in read_rows(path, ("name", "people")):
        yield Couple(name, split_cell(people), source)


def read_merged_ids(path: Path) -> dict[str, str]:
    """Return the current id for each id of an earlier release, or an empty dict if the file does not exist."""
    if not path.exists():
        return {}
    return {old_id: slug for _, (old_id, slug) in read_rows(path, ("old_id", "id"))}


def read_groups(path: Path) -> Iterator[Group]:
    """Yield the bands, casts and families in a CSV file. Raises BadGazetteer at the first row that cannot be read."""
    for source, (slug, name, alias_cell, kind, members) in read_rows(path, GROUP_COLUMNS):
        aliases = tuple(parse_alias(text, source) for text in split_cell(alias_cell))
        yield Group.of(slug, name, aliases, kind, split_cell(members), source)


def read_phrases(path: Path) -> tuple[str, ...]:
    """Read the names of works, places and characters that contain a person's name but do not refer to the person."""
    return tuple(name for _, (name, _) in read_rows(path, ("name", "kind")))


def read_rows(path: Path, columns: tuple[str, ...]) -> Iterator[tuple[str, list[str]]]:
    """Yield the source (file name and line number) and the cells of each row of a CSV file. Raises BadGazetteer."""
    return ((source, parse_csv_line(line)) for source, line in read_lines(path, columns))


def read_lines(path: Path, columns: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    """Yield the source (file name and line number) and the text of each row of a CSV file.

    Raises BadGazetteer if the header or the number of cells is wrong.
    """
    with path.open(encoding="utf-8") as file:
        header = parse_csv_line(next(file, "").rstrip("\n"))
        if tuple(header) != columns:
            raise BadGazetteer(f"{path}: unexpected header {header!r}. Use {','.join(columns)}")
        expected_commas = len(columns) - 1
        for number, text in enumerate(file, 2):
            line = text.rstrip("\n")
            if not line:
                continue
            if line.count(",") != expected_commas and len(parse_csv_line(line)) != len(columns):
                raise BadGazetteer(
                    f"{path.name}:{number}: expected {len(columns)} columns. Quote any value that contains a comma"
                )
            yield f"{path.name}:{number}", line


def parse_csv_line(line: str) -> list[str]:
    """Split a CSV line into its cells.

    Most lines have no quotes, and splitting those at commas is faster than the csv module.
    """
    return next(csv.reader([line]), []) if '"' in line else line.split(",")


def format_csv_line(row: Iterable[object]) -> str:
    """Format a row as a CSV line without a line terminator."""
    buffer = io.StringIO()
    csv.writer(buffer, lineterminator="").writerow(row)
    return buffer.getvalue()


def split_cell(text: str) -> tuple[str, ...]:
    """Split a cell into its values, which are separated by semicolons."""
    if not text:
        return ()
    return tuple(part for part in map(str.strip, text.split(";")) if part)


def _parse_number(text: str, column: str, source: str) -> int | None:
    if not text:
        return None
    if not text.isdecimal():
        raise BadGazetteer(f"{source}: {column} must be a number or empty, not {text!r}")
    return int(text)
