"""Finds the rosters in a query, as text and as a tree."""

import re
from collections.abc import Iterator
from dataclasses import replace

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Best, Constant, InRoster, Node, Not, Or, Preferring, Weighted
from aggregator.index.query.normalize import QUOTES

# Phrases are matched only to skip them. A name ends before the next field, and before an excluded word.
_UNQUOTED_NAME = re.compile(r'"[^"]*"|\broster:(?P<words>[^\s"():]+(?: (?!-)[^\s"():]++(?!:)){1,9})', re.IGNORECASE)


def quote_roster_names(text: str, lookup: Lookup) -> str:
    """Put back the quotation marks that a shell has taken from `roster:"Tour 2026"`, before "2026" becomes a time."""

    def quote(match: re.Match[str]) -> str:
        words = (match["words"] or "").split()
        for length in range(len(words), 1, -1):
            name = " ".join(words[:length])
            if lookup.is_roster and lookup.is_roster(name):
                return " ".join((f'roster:"{name}"', *words[length:]))
        return match[0]

    if lookup.is_roster is None or "roster:" not in text.lower():
        return text
    return _UNQUOTED_NAME.sub(quote, text.translate(QUOTES))


def find_rosters(node: Node, *, with_excluded: bool = False) -> Iterator[InRoster]:
    """Yield the rosters that a query asks for. with_excluded: also those behind a NOT."""
    match node:
        case InRoster():
            yield node
        case And(parts) | Or(parts) | Best(parts):
            for part in parts:
                yield from find_rosters(part, with_excluded=with_excluded)
        case Weighted(part) | Constant(part) | Preferring(part):
            yield from find_rosters(part, with_excluded=with_excluded)
        case Not(part) if with_excluded:
            yield from find_rosters(part, with_excluded=True)


def needs_empty_roster(node: Node) -> bool:
    """Return whether no story can match a query, because it would have to name a member of an empty roster."""
    match node:
        case InRoster():
            return node.is_empty
        case And(parts):
            return any(map(needs_empty_roster, parts))
        case Or(parts) | Best(parts):
            return all(map(needs_empty_roster, parts))
        case Weighted(part) | Constant(part) | Preferring(part):
            return needs_empty_roster(part)
    return False


def without_members(node: Node) -> Node:
    """Return the query with the rosters that it asks for emptied, so that it has only the people whom it names."""
    match node:
        case InRoster():
            return InRoster.of(node.name, node.field, ())
        case And(parts) | Or(parts) | Best(parts):
            return replace(node, parts=tuple(map(without_members, parts)))
        case Weighted(part) | Constant(part) | Preferring(part):
            return replace(node, part=without_members(part))
    return node
