"""The celebrities whom the readers follow, which are those that a watch looks for."""

from collections.abc import Iterator
from contextlib import suppress

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.query.nodes import Node
from aggregator.query.rosters import without_members
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.scope import required_values
from aggregator.watch.store import list_watches
from aggregator.watch.watch import Watch


def followed_people(index: Index, parser: WatchQueryParser, reader: Watch | None = None) -> frozenset[str]:
    """The ids of the people in the queries of all active shared watches. reader: counts even if it is private.

    The members of a roster count only for its own watch, because other digests must not reveal them.
    """
    people: set[str] = set()
    for watch in list_watches(index):
        is_own = reader is not None and watch.name == reader.name
        if not watch.is_paused and (is_own or not watch.is_private):
            with suppress(BadInput):  # `aggregator watch check` reports an invalid query
                query = parser.parse_watch(watch).node
                people.update(people_in_query(query if is_own else without_members(query)))
    return frozenset(people)


def people_in_query(node: Node) -> Iterator[str]:
    """The ids of the people whom a query looks for, without those whom it excludes."""
    return required_values(node, "celebrity", "about")
