"""Whom the readers follow: the celebrities for whom there are watches."""

from collections.abc import Iterator

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.query.nodes import And, Best, Constant, Exact, Node, Or, Preferring, Weighted
from aggregator.watch.meaning import Meanings
from aggregator.watch.store import watches


def followed(index: Index, meanings: Meanings) -> frozenset[str]:
    """The ids of the celebrities whom the watches look for. A watch that is paused, or cannot be read, has none."""
    found: set[str] = set()
    for watch in watches(index):
        if not watch.is_paused:
            try:
                found.update(people_of(meanings.read(watch.query).node))
            except BadInput:
                continue  # `aggregator watch check` tells of it
    return frozenset(found)


def people_of(node: Node) -> Iterator[str]:
    """The ids of people whom a query looks for, and not of those whom it leaves out."""
    match node:
        case Exact("celebrity" | "about", id):
            yield id
        case And(parts) | Or(parts) | Best(parts):
            for part in parts:
                yield from people_of(part)
        case Weighted(part) | Constant(part) | Preferring(part):
            yield from people_of(part)
