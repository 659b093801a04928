"""Reading items as Wikidata gave them."""

import copy
import random
from typing import Any

from aggregator.people.gazetteer.entry import Relationship
from aggregator.people.wikidata.items import WikidataItem, parse_item
from tests.people.wikidata.double import invent, recorded


def item(qid: str) -> WikidataItem:
    parsed = parse_item(recorded()[qid])
    assert parsed is not None
    assert parsed.is_human
    return parsed


def romances(qid: str) -> list[Relationship]:
    return [link for link in item(qid).links if link.kind in ("spouse", "partner")]


def test_names_may_be_under_mul_alone() -> None:
    assert item("Q42").names[:2] == ("Douglas Adams", "Douglas Noël Adams")
    assert item("Q42").born == 1952
    assert item("Q42").died == 2001


def test_marriages_of_equal_rank_are_told_apart_by_their_end() -> None:
    assert romances("Q233282") == [
        Relationship("spouse", "Q27863938", 2015),
        Relationship("spouse", "Q7747", 1983, 2014),
    ]


def test_a_qualified_statement_is_no_fact() -> None:
    assert romances("Q254220") == []
    assert item("Q8413").born is None
    assert item("Q8413").died == 337


def test_a_damaged_entity_never_raises() -> None:
    chance = random.Random(1)
    results = set()
    for _ in range(300):
        node: Any = copy.deepcopy(invent("Q1", "Mara Quill", 1970, "Q2"))
        entity = node
        while True:
            field = chance.choice(list(node) if isinstance(node, dict) else range(len(node)))
            if not (isinstance(node[field], dict | list) and node[field]) or chance.random() < 0.2:
                break
            node = node[field]
        node[field] = chance.choice((None, [], {}, "", -1, "+99999-", [[]], {"value": 3}))
        parsed = parse_item(entity)
        results.add(parsed.born if parsed else "rejected")
    assert results == {1970, None, "rejected"}
