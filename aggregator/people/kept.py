"""A copy of the whole gazetteer with its tables of names, which are looked up in the file itself.

It lies in `__pycache__`, as compiled modules do. It counts only if it was made of exactly the files that are there
now, and is whole.
"""

import json
import logging
import marshal
from collections.abc import Callable, Iterable, Mapping
from dataclasses import astuple, fields
from functools import cache, partial
from hashlib import blake2b
from mmap import ACCESS_READ, mmap
from pathlib import Path
from typing import Any

from aggregator import deflate
from aggregator.errors import BadGazetteer, BadInput
from aggregator.model import to_dict
from aggregator.people.gazetteer import loading, notation, table, version
from aggregator.people.gazetteer.changes import imported, record
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Group
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.gazetteer.pause import collector_paused
from aggregator.people.gazetteer.rows import Rows
from aggregator.people.gazetteer.stored import FORMAT, Stored, stored
from aggregator.people.matching.spellings import Spellings, keep
from aggregator.people.matching.spellings import spellings as spellings_of
from aggregator.text.files import save

log = logging.getLogger(__name__)
PROGRAM = Path(__file__).parent  # the copy holds what this code makes of names
TABLES = ("forms", "others", "given", "surnames", "joined")  # of `Spellings`, with a line for everybody


def load(own: Path | None = None, folder: Path | None = None, *, keeps: bool = True) -> Gazetteer:
    """As `loading.load`, by the copy if there is one; else a new one is made.

    keeps: False if the people will change at once, so that a new copy, which takes two seconds, would be of no use.
    """
    if folder is not None:
        return loading.load(own, folder)
    if own is None or not loading.has_more(own):
        return shipped(loading.DATA)
    journal, imports = record.path_of(own), imported.folder_of(own)
    return _copied(
        own, [*_files(loading.DATA), own, journal, *_files(imports)], partial(loading.load, own), keeps=keeps
    )


@cache
def shipped(folder: Path) -> Gazetteer:
    """As `loading.shipped`, by the copy."""
    return _copied(folder / "shipped", _files(folder), partial(loading.shipped, folder))


@collector_paused()
def _copied(path: Path, files: Iterable[Path], make: Callable[[], Gazetteer], *, keeps: bool = True) -> Gazetteer:
    """The gazetteer of these files. path: what the copy is called after."""
    made_of = origin(files)
    gazetteer = read(path, made_of)
    if gazetteer is None:
        gazetteer = make()
        if keeps:
            write(path, made_of, gazetteer)
    version.note(gazetteer, path_of(path).with_suffix(".version"), made_of)
    return gazetteer


def _files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.glob("*") if path.is_file())


def path_of(path: Path) -> Path:
    """Where the copy lies: `__pycache__/people.kept` beside `people.toml`."""
    return path.parent / "__pycache__" / f"{path.stem}.kept"


def origin(paths: Iterable[Path]) -> str:
    """A hash of these files, and of the program that reads them."""
    digest = _program(PROGRAM).copy()
    _add(digest, paths)
    return digest.hexdigest()


@cache
def _program(folder: Path) -> blake2b:
    """The hash of the program, which stays the same while it runs."""
    digest = blake2b(digest_size=16)
    _add(digest, sorted(folder.rglob("*.py")))
    return digest


def _add(digest: blake2b, paths: Iterable[Path]) -> None:
    for path in paths:
        content = path.read_bytes() if path.is_file() else b"none"
        digest.update(f"{path.name} {len(content)} {deflate.crc32(content)}\n".encode())  # in a tenth of the time


def write(own: Path, made_of: str, gazetteer: Gazetteer) -> None:
    """Keep a copy of the gazetteer. If the folder cannot be written to, there is none, and that is no fault."""
    tables = {name: stored(table, shares=name != "entries") for name, table in _tables(gazetteer).items()}
    content = b"".join((*tables.values(), marshal.dumps(_others(gazetteer), FORMAT)))
    sizes = {name: len(table) for name, table in tables.items()}
    head = json.dumps({"made_of": made_of, "content": deflate.crc32(content), "sizes": sizes})
    try:
        save(path_of(own), f"{head}\n".encode() + content)
    except BadInput as error:
        log.info("the gazetteer is made anew at every start: %s", error)


def read(own: Path, made_of: str) -> Gazetteer | None:
    """The gazetteer as it was kept; None if there is no copy, or none of these files, or it is damaged."""
    path = path_of(own)
    try:
        if not path.is_file():
            return None
        with path.open("rb") as file:
            head = json.loads(file.readline())
            content = memoryview(mmap(file.fileno(), 0, access=ACCESS_READ))[file.tell() :]
        if not isinstance(head, dict) or head.get("made_of") != made_of or head["content"] != deflate.crc32(content):
            return None
    except (OSError, ValueError, KeyError) as error:
        log.info("the copy of the gazetteer is made anew: %s", error)
        return None
    tables: dict[str, Stored[Any]] = {}
    for name, size in head["sizes"].items():
        tables[name], content = Stored(content[:size]), content[size:]
    return _gazetteer(tables, marshal.loads(content))


def _tables(gazetteer: Gazetteer) -> dict[str, Mapping[str, Any]]:
    """What has a line for everybody."""
    spellings = spellings_of(gazetteer)
    return {
        "entries": _texts(gazetteer.entries),
        "bearers": gazetteer.bearers,
        "ties": gazetteer.ties,
        **{name: getattr(spellings, name) for name in TABLES},
    }


def _others(gazetteer: Gazetteer) -> dict[str, Any]:
    """All else, in types that `marshal` writes."""
    spellings = spellings_of(gazetteer)
    return {
        "couples": tuple(map(astuple, gazetteer.couples)),
        "phrases": gazetteer.phrases,
        "groups": tuple(
            (group.id, tuple(map(_alias, group.aliases)), group.kind, group.members, group.source)
            for group in gazetteer.groups
        ),
        "retired": {slug: _text(entry) for slug, entry in gazetteer.retired.items()},
        "merged": dict(gazetteer.merged),
        "rejected": tuple(sorted(gazetteer.rejected)),
        "met": tuple(sorted(gazetteer.met)),
        "faults": gazetteer.faults,
        "spellings": {one.name: getattr(spellings, one.name) for one in fields(spellings) if one.name not in TABLES},
    }


def _gazetteer(tables: Mapping[str, Stored[Any]], told: dict[str, Any]) -> Gazetteer:
    """The gazetteer of `_tables` and `_others`."""
    made = Gazetteer(
        Rows.of(tables["entries"]),
        couples=tuple(Couple(*couple) for couple in told["couples"]),
        phrases=told["phrases"],
        groups=tuple(
            Group(slug, tuple(Alias(text, frozenset(needs), at) for text, needs, at in names), kind, people, source)
            for slug, names, kind, people, source in told["groups"]
        ),
        retired=Rows.of(told["retired"]),
        merged=told["merged"],
        rejected=frozenset(told["rejected"]),
        met=frozenset(told["met"]),
        faults=told["faults"],
    )
    keep(made, Spellings(**told["spellings"] | {name: tables[name] for name in TABLES}))
    vars(made).update(bearers=tables["bearers"], ties=tables["ties"])
    return made


def _alias(alias: Alias) -> tuple[str, tuple[str, ...], str]:
    return alias.text, tuple(sorted(alias.needs)), alias.source


def _texts(entries: Mapping[str, Entry]) -> Mapping[str, str]:
    """Everybody as `Rows.of` takes them."""
    if isinstance(entries, Rows):
        return entries.texts()
    known = loading.shipped(loading.DATA).entries
    texts = known.texts() if isinstance(known, Rows) else {}
    return {
        slug: texts[slug] if slug in texts and known[slug] is entry else _text(entry) for slug, entry in entries.items()
    }


def _text(entry: Entry) -> str:
    """The entry as `Rows.of` takes it: a line of a CSV file, or JSON where that would lose something."""
    person = entry.person
    aliases = entry.aliases if entry.aliases[0].needs else entry.aliases[1:]
    cells = (
        person.id,
        person.name,
        "; ".join(map(notation.written_alias, aliases)),
        "; ".join(person.occupations),
        person.born or "",
        person.qid or "",
        entry.fame,
        "; ".join(map(notation.written_link, entry.links)),
    )
    line = table.written(cells)
    try:
        is_same = "\n" not in line and table.entry(table.cells(line), entry.source) == entry
    except BadGazetteer:
        is_same = False
    is_plain = is_same and not any(alias.source for alias in entry.aliases)
    return f"{entry.source}\t{line if is_plain else json.dumps(to_dict(entry))}"
