"""Parsing items recorded from Wikidata."""

import copy
import random
from typing import Any

from aggregator.people.gazetteer.entry import Relationship
from aggregator.people.wikidata.items import WikidataItem, parse_item
from tests.support.wikidata import load_recorded_entities, make_entity


def load_item(qid: str) -> WikidataItem:
    parsed = parse_item(load_recorded_entities()[qid])
    assert parsed is not None
    assert parsed.is_human
    return parsed


def list_partners(qid: str) -> list[Relationship]:
    return [link for link in load_item(qid).links if link.kind in ("spouse", "partner")]


def test_names_are_read_from_the_multilingual_label() -> None:
    assert load_item("Q42").names[:2] == ("Douglas Adams", "Douglas Noël Adams")
    assert load_item("Q42").born == 1952
    assert load_item("Q42").died == 2001


def test_current_and_former_marriages_are_distinguished_by_their_end_date() -> None:
    assert list_partners("Q233282") == [
        Relationship("spouse", "Q27863938", 2015),
        Relationship("spouse", "Q7747", 1983, 2014),
    ]


def test_a_qualified_statement_is_ignored() -> None:
    assert list_partners("Q254220") == []
    assert load_item("Q8413").born is None
    assert load_item("Q8413").died == 337


def test_a_damaged_entity_never_raises(rng: random.Random) -> None:
    results = set()
    for _ in range(300):
        node: Any = copy.deepcopy(make_entity("Q1", "Mara Quill", 1970, "Q2"))
        entity = node
        while True:
            field = rng.choice(list(node) if isinstance(node, dict) else range(len(node)))
            if not (isinstance(node[field], dict | list) and node[field]) or rng.random() < 0.2:
                break
            node = node[field]
        node[field] = rng.choice((None, [], {}, "", -1, "+99999-", [[]], {"value": 3}))
        parsed = parse_item(entity)
        results.add(parsed.born if parsed else "rejected")
    assert results == {1970, None, "rejected"}
