"""Which parts of a query are filters is defined once."""

import pytest

from aggregator.index.query.filter_kinds import get_filter_kind, is_filter
from aggregator.index.query.keywords import KEYWORDS, KeywordField
from aggregator.index.query.nodes import And, Between, Exact, InRoster, Not, Or, Words


def test_each_field_has_its_kind():
    kinds = {field: get_filter_kind(Exact(field, "x")) for field in (*KEYWORDS, "id")}
    assert {field: kind for field, kind in kinds.items() if kind} == {
        "site": "source",
        "language": "source",
        "author": "detail",
        "kind": "detail",
        "section": "detail",
        "cites": "mark",
        "is": "mark",
    }


def test_a_new_field_is_a_filter_unless_it_says_otherwise(monkeypatch):
    monkeypatch.setitem(KEYWORDS, "length", KeywordField("of the length"))
    assert is_filter(Exact("length", "short"))


@pytest.mark.parametrize(
    ("node", "expected"),
    [
        (And((Between(), Not(Or((Exact("site", "a"), Exact("is", "denied")))))), True),
        (Or((Exact("site", "a"), Words("ferry"))), False),
        (InRoster.of("Clients", "celebrity", []), False),
    ],
)
def test_a_combination_is_a_filter_if_all_its_parts_are(node, expected):
    assert is_filter(node) == expected
