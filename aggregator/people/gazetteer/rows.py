"""People as lines of text until somebody asks for one: there are many, and a run meets few."""

import json
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from aggregator.errors import BadGazetteer
from aggregator.model import from_dict, to_dict
from aggregator.people.gazetteer import notation, table
from aggregator.people.gazetteer.entry import BAND, Entry

_FAME = {"1": 1, "2": 2, "3": 3}


class Outline(NamedTuple):
    """What recognition asks of everybody.

    born: 0 if unknown. names: all spellings, the canonical name first. links: kind and id of each.
    is_band: the name has no first name and no surname.
    """

    slug: str
    fame: int
    born: int
    names: tuple[str, ...]
    links: tuple[tuple[str, str], ...] = ()
    is_band: bool = False


class Rows(Mapping[str, Entry]):
    """People by id, each a line of a CSV file. An entry is made when it is asked for, and checked then."""

    def __init__(self, paths: Iterable[Path] = ()) -> None:
        """The people of CSV files, the first of each id. Raises BadGazetteer if a file has other columns."""
        lines: dict[str, str] = {}
        for source, line in table.people_lines(paths):
            lines.setdefault(line[: line.index(",")], f"{source}\t{line}")
        self._lines: Mapping[str, str] = lines  # id → "SOURCE<tab>LINE"
        self._made: dict[str, Entry] = {}

    @classmethod
    def of(cls, lines: Mapping[str, str]) -> "Rows":
        """lines: "SOURCE<tab>LINE" of everybody by id. A line may also be JSON, as `model.to_dict` has an entry."""
        made = cls()
        made._lines = lines
        return made

    def __getitem__(self, slug: str) -> Entry:
        if slug not in self._made:
            self._made[slug] = self.once(slug)
        return self._made[slug]

    def once(self, slug: str) -> Entry:
        """The entry, which is not kept: to keep all of them takes 60 MB."""
        if slug in self._made:
            return self._made[slug]
        source, _, line = self._lines[slug].partition("\t")
        return from_dict(Entry, json.loads(line)) if line.startswith("{") else table.entry(table.cells(line), source)

    def __iter__(self) -> Iterator[str]:
        return iter(self._lines)

    def __len__(self) -> int:
        return len(self._lines)

    def __contains__(self, slug: object) -> bool:
        return slug in self._made or slug in self._lines

    def texts(self) -> Mapping[str, str]:
        """Everybody as `of` takes them."""
        return self._lines

    def links(self) -> Iterator[tuple[str, str]]:
        """As `links` tells them; most people have none, and their lines end with an empty cell."""
        for slug, text in self._lines.items():
            if text.endswith("}"):
                yield from ((slug, link.person) for link in self[slug].links)
            elif not text.endswith(","):
                for link in table.split(table.cells(text)[-1]):
                    yield slug, _linked(link)[1]

    def outlines(self, among: Iterable[str] | None = None) -> Iterator[Outline]:
        """Everybody, or those of the ids, and no entry made of it."""
        lines = self._lines.items() if among is None else ((slug, self._lines[slug]) for slug in among)
        for slug, text in lines:
            line = text[text.index("\t") + 1 :]
            if line.startswith("{"):
                yield _outline(self[slug])
                continue
            _, name, aliases, trades, born, _, fame, links = table.cells(line)
            yield Outline(
                slug,
                _FAME.get(fame, 1),
                int(born) if born.isdecimal() else 0,
                (name, *_spelt(aliases, name)) if aliases else (name,),
                tuple(map(_linked, table.split(links))) if links else (),
                trades == BAND,
            )


def links(entries: Mapping[str, Entry]) -> Iterator[tuple[str, str]]:
    """The ids of everybody who names a link, and of the other one."""
    if isinstance(entries, Rows):
        return entries.links()
    return ((slug, link.person) for slug, entry in entries.items() for link in entry.links)


def outlines(entries: Mapping[str, Entry], among: Iterable[str] | None = None) -> Iterator[Outline]:
    """The outline of every entry, or of those of the ids."""
    if isinstance(entries, Rows):
        return entries.outlines(among)
    return map(_outline, entries.values() if among is None else map(entries.__getitem__, among))


def serialize_entries(entries: Mapping[str, Entry], shipped: Mapping[str, Entry] | None = None) -> Mapping[str, str]:
    """The entries in the form that `Rows.of` takes. The lines of *shipped* are reused for unchanged people."""
    if isinstance(entries, Rows):
        return entries.texts()
    reusable = shipped if isinstance(shipped, Rows) else Rows()
    lines = reusable.texts()
    return {slug: lines[slug] if reusable.get(slug) is entry else _serialize(entry) for slug, entry in entries.items()}


def _serialize(entry: Entry) -> str:
    """A CSV line, or JSON if CSV would lose something, after the source and a tab."""
    person = entry.person
    aliases = entry.aliases if entry.aliases[0].needs else entry.aliases[1:]
    alias_cell = "; ".join(map(notation.written_alias, aliases))
    link_cell = "; ".join(map(notation.written_link, entry.links))
    occupations = "; ".join(person.occupations)
    line = table.written(
        (person.id, person.name, alias_cell, occupations, person.born, person.qid, entry.fame, link_cell)
    )
    try:
        is_lossless = "\n" not in line and table.entry(table.cells(line), entry.source) == entry
    except BadGazetteer:
        is_lossless = False
    if not is_lossless or any(alias.source for alias in entry.aliases):
        line = json.dumps(to_dict(entry))
    return f"{entry.source}\t{line}"


def _outline(entry: Entry) -> Outline:
    return Outline(
        entry.person.id,
        entry.fame,
        entry.person.born or 0,
        tuple(alias.text for alias in entry.aliases),
        tuple((link.kind, link.person) for link in entry.links),
        entry.person.occupations == (BAND,),
    )


def _spelt(aliases: str, name: str) -> list[str]:
    """The aliases without what they need, the name not among them."""
    parts = [part.partition("{")[0].strip() for part in aliases.split(";")]
    return [part for part in parts if part and part != name]


def _linked(link: str) -> tuple[str, str]:
    kind, _, person = link.partition("@")[0].partition(":")
    return kind, person
