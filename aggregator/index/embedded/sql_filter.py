"""Approximates a query in SQL, to find the stories that it can match while the full-text index is being rebuilt."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import assert_never

from aggregator.index.epoch import to_microseconds
from aggregator.index.query.keywords import FREE_TEXT_FIELDS, PLAIN_FIELDS
from aggregator.index.query.local_days import resolve_zone
from aggregator.index.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    ExactField,
    Fuzzy,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Prefix,
    Salient,
    Weighted,
    Words,
)
from aggregator.index.query.states import COPY, DATE_ONLY, HIDDEN, HISTORY, REPLACED_DATE
from aggregator.utils.printable import replace_surrogates

IS_HISTORY = "json_extract(story, '$.is_history') IS TRUE"
_COLUMN_FIELDS = ("id", "site", "cluster", "thread", "duplicate_of")
_IS_HIDDEN = "EXISTS (SELECT 1 FROM json_each(story, '$.corrections') WHERE json_extract(value, '$.kind') = 'hide')"
_HAS_REPLACED_DATE = """
json_extract(story, '$.published_source') = 'editor'
AND strftime('%Y%m%d%H%M', json_extract(story, '$.uncorrected.dateline.published')) = ?
"""
_HAS_PERSON = "EXISTS (SELECT 1 FROM json_each(story, '$.people') WHERE json_extract(value, '$.id') = ?{role})"


@dataclass(frozen=True, slots=True)
class SqlFilter:
    """A WHERE clause for the table `stories`, with its parameters. is_exact: it selects only matching stories."""

    where: str
    values: tuple[str | int, ...] = ()
    is_exact: bool = True


_ANY_STORY = SqlFilter("1", is_exact=False)


def to_sql_filter(node: Node) -> SqlFilter:
    """Convert a query into an SQL filter that selects every matching story.

    The filter may select other stories too, because SQL does not search the text.
    """
    match node:
        case Everything():
            return SqlFilter("1")
        case And(parts):
            return _join(" AND ", map(to_sql_filter, parts), if_empty="1")
        case Or(parts) | Best(parts):
            return _join(" OR ", map(to_sql_filter, parts), if_empty="0")
        case Not(part):
            negated = to_sql_filter(part)
            return SqlFilter(f"({negated.where}) IS NOT TRUE", negated.values) if negated.is_exact else _ANY_STORY
        case Between():
            return to_sql_filter(resolve_zone(node)) if node.zone else _time_filter(node)
        case Exact(field, value):
            return _keyword_filter(field, replace_surrogates(value))
        case Weighted(part) | Constant(part) | Preferring(part):
            return to_sql_filter(part)
        case Words() | Phrase() | Prefix() | Fuzzy() | Salient():
            return _ANY_STORY
        case _:
            assert_never(node)


def _keyword_filter(field: ExactField, value: str) -> SqlFilter:
    if field == "is" and value == COPY:
        return SqlFilter("duplicate_of IS NOT NULL")
    if field == "is" and value == HISTORY:
        return SqlFilter(IS_HISTORY)
    if field == "is" and value == HIDDEN:
        return SqlFilter(_IS_HIDDEN)
    if field == "is" and value == DATE_ONLY:
        return SqlFilter("json_extract(story, '$.published_precision') IS 'day'")
    if field == "is" and value.startswith(REPLACED_DATE):
        return SqlFilter(_HAS_REPLACED_DATE, (value.removeprefix(REPLACED_DATE),))
    if field == "celebrity":
        return SqlFilter(_HAS_PERSON.format(role=""), (value,))
    if field == "about":
        return SqlFilter(_HAS_PERSON.format(role=" AND json_extract(value, '$.role') = 'about'"), (value,))
    if field in _COLUMN_FIELDS:
        return SqlFilter(f"{field} = ?", (value,))
    if field in PLAIN_FIELDS and field not in FREE_TEXT_FIELDS:
        return SqlFilter(f"json_extract(story, '$.{field}') = ?", (value,))
    return _ANY_STORY


def _join(operator: str, parts: Iterable[SqlFilter], if_empty: str) -> SqlFilter:
    filters = tuple(parts)
    where = operator.join(f"({part.where})" for part in filters) or if_empty
    values = tuple(value for part in filters for value in part.values)
    return SqlFilter(where, values, all(part.is_exact for part in filters))


def _time_filter(node: Between) -> SqlFilter:
    is_published = node.field == "published"
    column = "published" if is_published else "rtrim(json_extract(story, '$.fetched'), 'Z')"
    clauses = ["published IS NOT NULL" if is_published else "1"]
    values: list[str | int] = []
    for operator, bound in ((">=", node.start), ("<", node.end)):
        if bound is not None:
            clauses.append(f"{column} {operator} ?")
            values.append(to_microseconds(bound) if is_published else _iso_without_zone(bound))
    return SqlFilter(" AND ".join(clauses), tuple(values))


def _iso_without_zone(timestamp: datetime) -> str:
    """Format a time as in a stored story, but without the "Z", so that the strings sort correctly."""
    return timestamp.astimezone(UTC).replace(tzinfo=None).isoformat()
