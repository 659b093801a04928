"""Which stories of the record a query can match, in SQL: needed only while a new inverted index takes them over."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime

from aggregator.index.epoch import to_microseconds
from aggregator.query.analysis import replace_surrogates
from aggregator.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    ExactField,
    Node,
    Not,
    Or,
    Preferring,
    Weighted,
)
from aggregator.query.states import COPY

_COLUMNS = ("id", "site", "cluster", "duplicate_of")
_FIELDS = ("language", "kind", "section")
_FIELD = "json_extract(story, '$.{}')"
_PERSON = "EXISTS (SELECT 1 FROM json_each(story, '$.people') WHERE json_extract(value, '$.id') = ?{})"


@dataclass(frozen=True, slots=True)
class Candidates:
    """A condition on the table of stories. is_exact: it is true of no story that the query does not match."""

    where: str
    values: tuple[str | int, ...] = ()
    is_exact: bool = True


ANY = Candidates("1", is_exact=False)


def candidates(node: Node) -> Candidates:
    """The condition of a query. Words are not looked for, so it may be true of more stories."""
    match node:
        case Everything():
            return Candidates("1")
        case And(parts):
            return _joined(" AND ", "1", map(candidates, parts))
        case Or(parts) | Best(parts):
            return _joined(" OR ", "0", map(candidates, parts))
        case Not(part):
            found = candidates(part)
            return Candidates(f"({found.where}) IS NOT TRUE", found.values) if found.is_exact else ANY
        case Between():
            return _between(node)
        case Exact(field, value):
            return _exact(field, replace_surrogates(value))
        case Weighted(part) | Constant(part) | Preferring(part):
            return candidates(part)
    return ANY


def _exact(field: ExactField, value: str) -> Candidates:
    if (field, value) == ("is", COPY):
        return Candidates("duplicate_of IS NOT NULL")
    if field in ("celebrity", "about"):
        role = " AND json_extract(value, '$.role') = 'about'" if field == "about" else ""
        return Candidates(_PERSON.format(role), (value,))
    if field in (*_COLUMNS, *_FIELDS):
        return Candidates(f"{field if field in _COLUMNS else _FIELD.format(field)} = ?", (value,))
    return ANY


def _joined(by: str, empty: str, parts: Iterable[Candidates]) -> Candidates:
    found = tuple(parts)
    where = by.join(f"({one.where})" for one in found) or empty
    values = tuple(value for one in found for value in one.values)
    return Candidates(where, values, all(one.is_exact for one in found))


def _between(node: Between) -> Candidates:
    ends: list[int | str | None]
    if node.field == "published":
        column, always = "published", "published IS NOT NULL"
        ends = [None if end is None else to_microseconds(end) for end in (node.start, node.end)]
    else:
        column, always = "rtrim(json_extract(story, '$.fetched'), 'Z')", "1"
        ends = [_written(node.start), _written(node.end)]
    bounds = [(f"{column} {sign} ?", end) for sign, end in zip((">=", "<"), ends, strict=True) if end is not None]
    return Candidates(" AND ".join((always, *(told for told, _ in bounds))), tuple(end for _, end in bounds))


def _written(moment: datetime | None) -> str | None:
    """As a stored story has it, without the Z."""
    return None if moment is None else moment.astimezone(UTC).replace(tzinfo=None).isoformat()
