"""Keeps the stories that an editor has hidden out of every query that does not ask for them."""

from aggregator.index.query.nodes import Exact, Node, Not, Or, all_of, conditions
from aggregator.index.query.states import HIDDEN, HISTORY

IS_HIDDEN = Exact("is", HIDDEN)
NOT_HISTORY = Not(Exact("is", HISTORY))  # for what reports news, or measures how the sites are doing now
ALL_STORED = Or((IS_HIDDEN, Not(IS_HIDDEN)))  # a condition for maintenance, which must see every story


def including_hidden(query: Node) -> Node:
    """Return the query extended so that it also matches hidden stories."""
    return all_of(*conditions(query), ALL_STORED)


def apply_visibility(query: Node) -> Node:
    """Return the query as the backends run it, excluding hidden stories unless it came from `including_hidden`."""
    parts = conditions(query)
    if ALL_STORED in parts:
        return all_of(*(part for part in parts if part != ALL_STORED))
    return all_of(*parts, Not(IS_HIDDEN))
