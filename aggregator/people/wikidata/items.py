"""Reads a person from Wikidata's entity JSON."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Literal

import msgspec

from aggregator.people.gazetteer.entry import Relationship

LANGUAGES = ("en", "mul")  # "mul" holds the names that are the same in many languages
QID = re.compile(r"Q[1-9][0-9]{0,11}")
MAX_NAME_CHARS = 100

_INSTANCE_OF, _HUMAN = "P31", "Q5"
_BIRTH, _DEATH = "P569", "P570"
_START, _END, _END_CAUSE = "P580", "P582", "P1534"
_DOUBTS = frozenset({"P5102", "P1480"})  # "nature of statement" and "sourcing circumstances", such as "rumour"
_KINDS = {"P26": "spouse", "P451": "partner", "P22": "parent", "P25": "parent", "P40": "child", "P3373": "sibling"}
_YEAR_PRECISION = 9  # less is a decade or a century
_YEAR = re.compile(r"\+0*([1-9][0-9]{0,3})-")


class _Value(msgspec.Struct):
    value: Any = None


class _Snak(msgspec.Struct):
    snaktype: str = "value"  # or "somevalue" for an unknown one, or "novalue"
    datavalue: _Value | None = None

    def get(self, field: str) -> Any:
        value = self.datavalue.value if self.datavalue else None
        return value.get(field) if isinstance(value, dict) else None


class _ItemStatement(msgspec.Struct):
    mainsnak: _Snak
    rank: Literal["preferred", "normal", "deprecated"] = "normal"
    qualifiers: dict[str, list[_Snak]] = {}


class _Term(msgspec.Struct):
    value: str


class _Entity(msgspec.Struct):
    id: str
    labels: dict[str, _Term] = {}
    aliases: dict[str, list[_Term]] = {}
    claims: dict[str, list[_ItemStatement]] = {}


@dataclass(frozen=True, slots=True)
class WikidataItem:
    """names: the labels, then the aliases. links: `Relationship.person` is the id of the other item.

    born, died: None if Wikidata gives no year, or several of equal rank.
    """

    qid: str
    is_human: bool
    names: tuple[str, ...]
    born: int | None
    died: int | None
    links: tuple[Relationship, ...]


def parse_item(entity: object) -> WikidataItem | None:
    """Parse an entity from Wikidata's JSON. Return None for a missing item, or anything that is not an entity."""
    if not isinstance(entity, dict) or "missing" in entity:
        return None
    try:  # an empty map is sometimes written as []
        parsed = msgspec.convert({field: value for field, value in entity.items() if value != []}, _Entity)
    except msgspec.ValidationError:
        return None
    if not QID.fullmatch(parsed.id):
        return None
    terms = [parsed.labels[language] for language in LANGUAGES if language in parsed.labels]
    terms += [alias for language in LANGUAGES for alias in parsed.aliases.get(language, ())]
    return WikidataItem(
        qid=parsed.id,
        is_human=any(statement.mainsnak.get("id") == _HUMAN for statement in _get_statements(parsed, _INSTANCE_OF)),
        names=tuple(dict.fromkeys(term.value for term in terms if len(term.value) <= MAX_NAME_CHARS)),
        born=_find_best_year(_get_statements(parsed, _BIRTH)),
        died=_find_best_year(_get_statements(parsed, _DEATH)),
        links=tuple(_iter_links(parsed)),
    )


def _get_statements(entity: _Entity, property_id: str) -> list[_ItemStatement]:
    return [statement for statement in entity.claims.get(property_id, ()) if statement.rank != "deprecated"]


def _find_best_year(statements: list[_ItemStatement]) -> int | None:
    best = [statement for statement in statements if statement.rank == "preferred"] or statements
    return _find_year([statement.mainsnak for statement in best if _DOUBTS.isdisjoint(statement.qualifiers)])


def _find_year(snaks: list[_Snak]) -> int | None:
    """The year on which the dates agree."""
    years = set()
    for snak in snaks:
        match, precision = _YEAR.match(str(snak.get("time"))), snak.get("precision")
        if match and isinstance(precision, int) and precision >= _YEAR_PRECISION:
            years.add(int(match[1]))
    return years.pop() if len(years) == 1 else None


def _iter_links(entity: _Entity) -> Iterator[Relationship]:
    """Statements of normal rank count too, because only the current marriage is preferred."""
    for property_id, kind in _KINDS.items():
        for statement in _get_statements(entity, property_id):
            other, qualifiers = str(statement.mainsnak.get("id")), statement.qualifiers
            if not QID.fullmatch(other) or not _DOUBTS.isdisjoint(qualifiers):
                continue
            until = _find_year(qualifiers.get(_END, []))
            has_end = any(
                snak.snaktype != "novalue" for name in (_END, _END_CAUSE) for snak in qualifiers.get(name, ())
            )
            yield Relationship(
                kind, other, _find_year(qualifiers.get(_START, [])), until, ended=has_end and until is None
            )
