"""Stores people as CSV lines and parses them on demand, because one run needs only a few of them."""

import json
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import notation, table
from aggregator.people.gazetteer.entry import BAND, FROM_USER, Entry, find_origin
from aggregator.serialization import from_dict, to_dict

_FAME = {"1": 1, "2": 2, "3": 3}


class Outline(NamedTuple):
    """The fields that the name tables are built from. Much cheaper to create than an `Entry`.

    born: 0 if unknown. names: all spellings, the canonical name first. links: the kind and id of each.
    is_band: if true, the name must not be split into a first name and a surname.
    """

    slug: str
    fame: int
    born: int
    names: tuple[str, ...]
    links: tuple[tuple[str, str], ...] = ()
    is_band: bool = False


class Rows(Mapping[str, Entry]):
    """People by id. Each line is parsed and validated on first access."""

    def __init__(self, paths: Iterable[Path] = ()) -> None:
        """Read CSV files. Of rows with the same id, the first wins. Raises BadGazetteer for wrong columns."""
        lines: dict[str, str] = {}
        for source, line in table.read_person_lines(paths):
            lines.setdefault(line[: line.index(",")], f"{source}\t{line}")
        self._lines: Mapping[str, str] = lines  # id → "SOURCE<tab>LINE"
        self._parsed: dict[str, Entry] = {}

    @classmethod
    def of(cls, lines: Mapping[str, str]) -> Rows:
        """Create a `Rows` from lines that are already in memory.

        lines: "SOURCE<tab>LINE" by id, where LINE is as in `table.read_person_lines`, or an entry as JSON.
        """
        rows = cls()
        rows._lines = lines
        return rows

    def __getitem__(self, slug: str) -> Entry:
        if slug not in self._parsed:
            self._parsed[slug] = self.get_uncached(slug)
        return self._parsed[slug]

    def get_uncached(self, slug: str) -> Entry:
        """Get an entry without caching it. Caching all of them takes 60 MB."""
        if slug in self._parsed:
            return self._parsed[slug]
        source, _, line = self._lines[slug].partition("\t")
        if line.startswith("{"):
            return from_dict(Entry, json.loads(line))
        return table.parse_person_line(line, source)

    def __iter__(self) -> Iterator[str]:
        return iter(self._lines)

    def __len__(self) -> int:
        return len(self._lines)

    def __contains__(self, slug: object) -> bool:
        return slug in self._parsed or slug in self._lines

    def raw_lines(self) -> Mapping[str, str]:
        """Return the unparsed lines by id, in the form that `of` takes."""
        return self._lines

    def iter_links(self) -> Iterator[tuple[str, str]]:
        """Yield, for each link, the id of the person who declares it and the id of the other person."""
        for slug, text in self._lines.items():
            line = text.split("\t")[1]
            if line.startswith("{"):
                yield from ((slug, link.person) for link in self[slug].links)
            elif not line.endswith(","):  # most people have no links, so their last cell is empty
                for link in table.split_cell(table.parse_csv_line(line)[-1]):
                    yield slug, _split_link(link)[1]

    def iter_outlines(self, ids: Iterable[str] | None = None) -> Iterator[Outline]:
        """Yield the outlines of these people, or of everyone, without creating full entries for CSV lines."""
        lines = self._lines.items() if ids is None else ((slug, self._lines[slug]) for slug in ids)
        for slug, text in lines:
            line = text.split("\t")[1]
            if line.startswith("{"):
                yield _to_outline(self[slug])
                continue
            _, name, aliases, occupations, born, _, fame, links = table.parse_csv_line(line)
            yield Outline(
                slug,
                _FAME.get(fame, 1),
                int(born) if born.isdecimal() else 0,
                (name, *_other_names(aliases, name)) if aliases else (name,),
                tuple(map(_split_link, table.split_cell(links))) if links else (),
                occupations == BAND,
            )


def iter_links(entries: Mapping[str, Entry]) -> Iterator[tuple[str, str]]:
    """Yield, for each link, the id of the person who declares it and the id of the other person."""
    if isinstance(entries, Rows):
        return entries.iter_links()
    return ((slug, link.person) for slug, entry in entries.items() for link in entry.links)


def iter_outlines(entries: Mapping[str, Entry], ids: Iterable[str] | None = None) -> Iterator[Outline]:
    """Yield the outlines of the entries with these ids, or of all entries."""
    if isinstance(entries, Rows):
        return entries.iter_outlines(ids)
    if ids is None:
        return map(_to_outline, entries.values())
    return (_to_outline(entries[slug]) for slug in ids)


def iter_edited(entries: Mapping[str, Entry]) -> Iterator[Entry]:
    """Yield each entry that may have data of the user's. Of `Rows`, plain shipped lines are not even parsed."""
    if not isinstance(entries, Rows):
        yield from entries.values()
        return
    for slug, text in entries.raw_lines().items():
        source, _, line = text.partition("\t")
        if line.startswith("{") or find_origin(source) == FROM_USER:
            yield entries.get_uncached(slug)


def replace_entries(entries: Mapping[str, Entry], changes: Mapping[str, Entry | None]) -> Mapping[str, Entry]:
    """Return a copy with these entries replaced, or removed if the value is None. `Rows` stay unparsed."""
    if not isinstance(entries, Rows):
        return {slug: changed for slug, entry in entries.items() if (changed := changes.get(slug, entry))}
    new_lines = {slug: _serialize(entry) if entry else "" for slug, entry in changes.items()}
    lines = dict(entries.raw_lines().items()) | new_lines
    return Rows.of({slug: line for slug, line in lines.items() if line})


def serialize_entries(entries: Mapping[str, Entry], shipped: Mapping[str, Entry] | None = None) -> Mapping[str, str]:
    """Serialise the entries into the lines that `Rows.of` takes, by id.

    The lines of *shipped* are reused for unchanged people.
    """
    if isinstance(entries, Rows):
        return entries.raw_lines()
    reusable = shipped if isinstance(shipped, Rows) else Rows()
    lines = reusable.raw_lines()
    return {slug: lines[slug] if reusable.get(slug) is entry else _serialize(entry) for slug, entry in entries.items()}


def _serialize(entry: Entry) -> str:
    """Serialise an entry as its source, a tab and a CSV line, or with JSON instead if CSV would lose something."""
    person = entry.person
    aliases = entry.aliases if entry.aliases[0].needs else entry.aliases[1:]
    alias_cell = "; ".join(map(notation.format_alias, aliases))
    link_cell = "; ".join(map(notation.format_link, entry.links))
    occupations = "; ".join(person.occupations)
    line = table.format_csv_line(
        (person.id, person.name, alias_cell, occupations, person.born, person.qid, entry.fame, link_cell)
    )
    try:
        is_lossless = line.isprintable() and table.parse_person_line(line, entry.source) == entry
    except BadGazetteer:
        is_lossless = False
    has_origins = entry.origins or any(link.origin for link in entry.links)
    if not is_lossless or has_origins or any(alias.source for alias in entry.aliases):
        line = json.dumps(to_dict(entry))
    return f"{entry.source}\t{line}"


def _to_outline(entry: Entry) -> Outline:
    return Outline(
        entry.person.id,
        entry.fame,
        entry.person.born or 0,
        tuple(alias.text for alias in entry.aliases),
        tuple((link.kind, link.person) for link in entry.links if link.origin != table.SHIPPED_MARRIAGES),
        entry.person.occupations == (BAND,),
    )


def _other_names(alias_cell: str, name: str) -> list[str]:
    """Return the aliases in a cell without their conditions, leaving out the canonical name."""
    aliases = [part.partition("{")[0].strip() for part in alias_cell.split(";")]
    return [alias for alias in aliases if alias and alias != name]


def _split_link(link: str) -> tuple[str, str]:
    kind, _, person = link.partition("@")[0].partition(":")
    return kind, person
