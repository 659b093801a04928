"""Reads the user's people file: TOML with [[person]], [[couple]] and [[group]] tables."""

import re
import tomllib
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer.entry import FROM_USER, Couple, Entry, Group
from aggregator.people.gazetteer.notation import parse_alias, parse_link, slug
from aggregator.people.spelling.fold import key
from aggregator.utils.files import charset

_TABLE_HEADER = re.compile(rb"^\s*\[\[", re.M)  # a shortcut for UTF-8; files in other encodings are parsed
_TABLE_NAMES = ("person", "couple", "group")
_FACT_FIELDS = {"born": int, "died": int, "fame": int, "qid": str}
_PERSON_FIELDS = {"aliases": list, "occupations": list, "links": list, "id": str, **_FACT_FIELDS}
_GROUP_FIELDS = {"aliases": list, "members": list, "kind": str, "id": str}
_TYPE_NAMES: dict[type, str] = {int: "an integer", str: "a string"}


def has_tables(path: Path) -> bool:
    """Return whether the file defines a person, couple or group.

    Raises BadGazetteer if it has none and is invalid TOML.
    """
    return _TABLE_HEADER.search(path.read_bytes()) is not None or any(_read_tables(path).values())


def read(path: Path) -> tuple[tuple[Entry, ...], tuple[Couple, ...], tuple[Group, ...]]:
    """Read the user's people file, and return its people, couples and groups.

    Raises BadGazetteer for invalid TOML, a missing name, an unknown field or a value of the wrong type.
    """
    tables = _read_tables(path)

    def with_sources(name: str) -> list[tuple[dict[str, Any], str]]:
        return [(table, f"{path.name}, {name} {number}") for number, table in enumerate(tables[name], 1)]

    return (
        tuple(_parse_person(table, source) for table, source in with_sources("person")),
        tuple(couple for table, source in with_sources("couple") for couple in _parse_couples(table, source)),
        tuple(_parse_group(table, source) for table, source in with_sources("group")),
    )


def _read_tables(path: Path) -> dict[str, list[dict[str, Any]]]:
    try:
        document = tomllib.loads(path.read_text(charset(path)))
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise BadGazetteer(f"{path}: line {line} is not valid UTF-8. Save the file as UTF-8") from error
    except (OSError, ValueError) as error:
        raise BadGazetteer(f"Could not read {path}: {error}. It must be a TOML file with [[person]] tables") from error
    unexpected = set(document) - set(_TABLE_NAMES)
    if not unexpected:
        unexpected = {name for name, value in document.items() if not isinstance(value, list)}
    if unexpected:
        raise BadGazetteer(
            f"{path}: unexpected keys {sorted(unexpected)!r}. Use only [[person]], [[couple]] and [[group]] tables"
        )
    return {name: document.get(name, []) for name in _TABLE_NAMES}


def _parse_person(table: Mapping[str, Any], source: str) -> Entry:
    name = parse_alias(_get_name(table, _PERSON_FIELDS, source), source)
    _check_types(table, _PERSON_FIELDS, source)
    aliases = [parse_alias(text, source) for text in table.get("aliases", [])]
    if name.needs:
        aliases.insert(0, name)
    links = (parse_link(text, source) for text in table.get("links", []))
    entry = Entry.of(
        table.get("id") or slug(name.text),
        name.text,
        tuple(aliases),
        occupations=tuple(table.get("occupations", [])),
        born=table.get("born") or None,
        qid=table.get("qid") or None,
        links=tuple(replace(link, person=slug(link.person)) for link in links),
        fame=table.get("fame", 2),
        source=source,
    )
    origins = {field: FROM_USER for field in _FACT_FIELDS if field in table}
    return replace(entry, died=table.get("died") or None, origins=origins)


def _parse_couples(table: Mapping[str, Any], source: str) -> list[Couple]:
    """Return one `Couple` for each name in a [[couple]] table. Its people are given by id or full name."""
    if set(table) != {"names", "people"} or not all(map(_is_string_list, table.values())):
        raise BadGazetteer(f'{source}: invalid couple {table!r}. Use names = ["..."] and people = ["...", "..."]')
    return [Couple(name, tuple(map(slug, table["people"])), source) for name in table["names"]]


def _parse_group(table: Mapping[str, Any], source: str) -> Group:
    name = _get_name(table, _GROUP_FIELDS, source)
    _check_types(table, _GROUP_FIELDS, source)
    aliases = tuple(parse_alias(text, source) for text in table.get("aliases", []))
    members = tuple(map(slug, table.get("members", [])))
    return Group.of(table.get("id") or slug(name), name, aliases, table.get("kind", ""), members, source)


def _get_name(table: Mapping[str, Any], optional_fields: Mapping[str, type], source: str) -> str:
    """Return the name in a TOML table. Raises BadGazetteer for an unknown field, or a missing or invalid name.

    Unknown fields are reported first, because one may be a misspelling of "name".
    """
    allowed = {"name", *optional_fields}
    if unknown := set(table) - allowed:
        raise BadGazetteer(f"{source}: unknown field {min(unknown)!r}. Use one of: {', '.join(sorted(allowed))}")
    name = table.get("name")
    if name is None:
        raise BadGazetteer(f'{source}: the name is missing. Add name = "..."')
    if not isinstance(name, str) or not key(name):
        raise BadGazetteer(f"{source}: invalid name {name!r}. Use a string with letters or digits")
    return name


def _check_types(table: Mapping[str, Any], field_types: Mapping[str, type], source: str) -> None:
    for field, expected in field_types.items():
        value = table.get(field, expected())
        if expected is list and not _is_string_list(value):
            raise BadGazetteer(f'{source}: {field} must be a list of strings such as ["..."], not {value!r}')
        if not isinstance(value, expected):
            raise BadGazetteer(f"{source}: {field} must be {_TYPE_NAMES[expected]}, not {value!r}")


def _is_string_list(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(item, str) for item in value)
