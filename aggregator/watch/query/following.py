"""The people whom a watch looks for."""

from collections.abc import Iterator

from aggregator.index.query.nodes import Node, wanted_values


def people_in_query(node: Node) -> Iterator[str]:
    """The ids of the people whom a query looks for, without those whom it excludes."""
    return wanted_values(node, "celebrity", "about")
