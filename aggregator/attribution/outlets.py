"""The table of outlets: finds one by id, name or address."""

import csv
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from pathlib import Path
from typing import Literal
from urllib.parse import urlsplit

from aggregator.errors import BadGazetteer
from aggregator.people.spelling.fold import key

DATA = Path(__file__).parent / "data"

Need = Literal["", "word", "noun"]
NEEDS: tuple[Need, ...] = ("", "word", "noun")
"""What a name needs to count as the outlet: nothing; a cue beside it, because it is also a word; or a cue that only an
outlet can have, or a noun for it ("Now magazine")."""

KINDS = frozenset(
    ("magazine", "newspaper", "site", "broadcaster", "programme", "agency", "platform", "podcast", "trade")
)

COLUMNS = ("id", "name", "aliases", "domains", "kind", "country")
_NAME = re.compile(r"(?P<text>[^{}]+?)(?:\s*\{(?P<need>\w+)\})?")


@dataclass(frozen=True, slots=True)
class Name:
    """A spelling of an outlet's name, and what it needs to count as the outlet."""

    text: str
    need: Need = ""


@dataclass(frozen=True, slots=True)
class Outlet:
    """A publisher: a magazine, a site, a programme or a platform.

    id: never changes; empty if the outlet is not in the table.
    names: all spellings, the main one first.
    domains: hosts without "www".
    kind: one of KINDS.
    country: two letters.
    source: file and line, for messages.
    """

    id: str
    name: str
    names: tuple[Name, ...] = ()
    domains: tuple[str, ...] = ()
    kind: str = "site"
    country: str = ""
    source: str = ""


@dataclass(frozen=True)
class Outlets:
    """All outlets, by id."""

    entries: Mapping[str, Outlet] = field(default_factory=dict)

    @classmethod
    def of(cls, outlets: Iterable[Outlet]) -> Outlets:
        """Build a table of these outlets. Raises BadGazetteer if two have the same id, name or domain."""
        entries: dict[str, Outlet] = {}
        owners: dict[str, Outlet] = {}
        for outlet in outlets:
            entries.setdefault(outlet.id, outlet)
            identifiers = {f"id {outlet.id!r}", *(f"domain {domain!r}" for domain in outlet.domains)}
            for identifier in sorted(identifiers | {f"name {key(name.text)!r}" for name in outlet.names}):
                other = owners.setdefault(identifier, outlet)
                if other is not outlet:
                    raise BadGazetteer(
                        f"{outlet.source}: {identifier} of {outlet.name!r} is already used by {other.name!r} "
                        f"({other.source}). Remove it from one of them"
                    )
        return cls(entries)

    @cached_property
    def names(self) -> Mapping[str, tuple[Outlet, tuple[Name, ...]]]:
        """By normalised name: the outlet, and all its spellings with that form ("OK!" and "OK {noun}")."""
        by_key: dict[str, tuple[Outlet, tuple[Name, ...]]] = {}
        for outlet in self.entries.values():
            for name in outlet.names:
                spellings = by_key.get(key(name.text), (outlet, ()))[1]
                by_key[key(name.text)] = outlet, (*spellings, name)
        return by_key

    def find_id(self, name: str) -> str | None:
        """Return the id of the outlet with this name or id, or None if there is none."""
        if name.lower() in self.entries:
            return name.lower()
        entry = self.names.get(key(name))
        return entry[0].id if entry else None

    def find_by_url(self, url: str) -> Outlet | None:
        """Return the outlet that owns this URL's host or one of its parent domains, or None if there is none."""
        parts = (urlsplit(url).hostname or "").split(".")
        for first in range(len(parts) - 1):
            if (outlet := self._domains.get(".".join(parts[first:]))) is not None:
                return outlet
        return None

    @cached_property
    def _domains(self) -> Mapping[str, Outlet]:
        return {domain: outlet for outlet in self.entries.values() for domain in outlet.domains}


@cache
def load(folder: Path = DATA) -> Outlets:
    """Load the table of outlets from the CSV files in a folder, by default those that ship with the program.

    The files are read only once. Raises BadGazetteer if a file cannot be read, or contradicts another.
    """
    return Outlets.of(outlet for path in sorted(folder.glob("*.csv")) for outlet in read_outlets(path))


def read_outlets(path: Path) -> Iterator[Outlet]:
    """Yield the outlets of one CSV file. Raises BadGazetteer at the first row that cannot be read."""
    with path.open(encoding="utf-8", newline="") as lines:
        reader = csv.DictReader(lines)
        if tuple(reader.fieldnames or ()) != COLUMNS:
            raise BadGazetteer(f"{path}: the first line is {reader.fieldnames!r}. Expected {','.join(COLUMNS)}")
        for row in reader:
            yield _parse_outlet(row, f"{path.name}:{reader.line_num}")


def _parse_outlet(row: dict[str, str], source: str) -> Outlet:
    if None in row or None in row.values():
        raise BadGazetteer(f"{source}: expected {len(COLUMNS)} columns. Quote a name that has a comma")
    if row["kind"] not in KINDS:
        raise BadGazetteer(f"{source}: kind {row['kind']!r} is unknown. Use one of: {', '.join(sorted(KINDS))}")
    aliases = tuple(_parse_name(text, source) for text in _split(row["aliases"]))
    # If the name is repeated among the aliases, the alias says what it needs.
    names = aliases if row["name"] in {alias.text for alias in aliases} else (Name(row["name"]), *aliases)
    return Outlet(row["id"], row["name"], names, _split(row["domains"]), row["kind"], row["country"], source)


def _parse_name(text: str, source: str) -> Name:
    match = _NAME.fullmatch(text)
    needs: dict[str, Need] = {need: need for need in NEEDS}
    if match is None or (match["need"] or "") not in needs:
        raise BadGazetteer(f"{source}: alias {text!r} is invalid. Use NAME, NAME {{word}} or NAME {{noun}}")
    return Name(match["text"], needs[match["need"] or ""])


def _split(text: str) -> tuple[str, ...]:
    return tuple(part for part in (part.strip() for part in text.split(";")) if part)
