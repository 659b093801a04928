"""Finds the rosters in a query, as text and as a tree."""

import re
from collections.abc import Iterator

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Best, InRoster, Node, Not, Or, children, map_children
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
    if isinstance(node, InRoster):
        yield node
    elif with_excluded or not isinstance(node, Not):
        for child in children(node):
            yield from find_rosters(child, with_excluded=with_excluded)


def needs_empty_roster(node: Node) -> bool:
    """Return whether no story can match a query, because it would have to name a member of an empty roster."""
    match node:
        case InRoster():
            return node.is_empty
        case Not():
            return False
        case Or() | Best():
            return all(map(needs_empty_roster, children(node)))
    return any(map(needs_empty_roster, children(node)))


def without_members(node: Node) -> Node:
    """Return the query with the rosters that it asks for emptied, so that it has only the people whom it names."""
    match node:
        case InRoster():
            return InRoster.of(node.name, node.field, ())
        case Not():
            return node
    return map_children(node, without_members)
