"""The ways to walk a query tree."""

import pytest

from aggregator.index.query.nodes import (
    And,
    Best,
    Constant,
    FixedWords,
    InRoster,
    Not,
    Or,
    Preferring,
    Weighted,
    WithSynonyms,
    Words,
    all_leaves,
    children,
    flatten,
    map_children,
    wanted_leaves,
)

QUAY, PORT, PIER = Words("quay"), Words("port"), Words("pier")
BUILDERS = [
    *(lambda part, kind=kind: kind((part, part)) for kind in (And, Or, Best, WithSynonyms)),
    lambda part: InRoster((part,), "cast", "about"),
    lambda part: FixedWords((part,), "topics"),
    Not,
    lambda part: Weighted(part, 2),
    lambda part: Constant(part, 3),
    lambda part: Preferring(part, (PIER,)),
]


@pytest.mark.parametrize("build", BUILDERS)
def test_rewriting_the_children_keeps_everything_else_of_a_node(build):
    assert set(children(build(QUAY))) == {QUAY}
    assert map_children(build(QUAY), lambda _: PORT) == build(PORT)


def test_a_leaf_has_no_children():
    assert children(QUAY) == ()
    assert map_children(QUAY, Not) == QUAY


def test_flattening_stops_at_the_other_kinds_of_node():
    query = Preferring(And((QUAY, And(()), Not(Or((PORT, QUAY))))), (PIER,))
    assert list(flatten(query, And | Or)) == [query]
    assert list(wanted_leaves(query)) == [QUAY, Not(Or((PORT, QUAY)))]
    assert list(all_leaves(query)) == [QUAY, PORT, QUAY]
