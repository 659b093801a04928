"""A stop word never changes the structure of a query."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.index.query.analysis import stems
from aggregator.index.query.nodes import And, Exact, Node, Not, Or, Words, all_of, conditions
from aggregator.index.query.parser import parse

TERM_START = "\0"  # marks the places in a query where a term starts
LEAVES = st.sampled_from(["choir", "Hotel", '"red carpet"', "ferr*", "eel~", "site:tattle", "title:\0boat"])
ARTICLES = st.sampled_from(["", "", "the ", "The ", "THE ", "a ", "A ", "an ", "AN "])


def combine_queries(parts: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    operators = st.sampled_from([" ", " OR ", " or ", " AND ", " NOT ", " AND NOT ", " || ", " -", " +"])
    pairs = st.tuples(parts, operators, parts).map("".join)
    return pairs | parts.map(f"{TERM_START}({{}})".format)


def strip_stop_words(node: Node) -> Node:
    """Return the tree without stop words, which no index searches for, and with one node for each word."""
    match node:
        case And(parts):
            return all_of(*(inner for part in parts for inner in conditions(strip_stop_words(part))))
        case Or(parts):
            return replace(node, parts=tuple(map(strip_stop_words, parts)))
        case Not(part):
            return Not(strip_stop_words(part))
        case Words(text):
            return all_of(*(replace(node, text=term.text) for term in stems(text)))
    return node


@given(st.recursive(LEAVES.map(TERM_START.__add__), combine_queries, max_leaves=5), st.data())
def test_an_article_before_a_term_changes_nothing(template: str, data: st.DataObject) -> None:
    first, *rest = template.split(TERM_START)
    with_articles = first + "".join(data.draw(ARTICLES) + part for part in rest)
    assert strip_stop_words(parse(with_articles).node) == strip_stop_words(
        parse(template.replace(TERM_START, "")).node
    ), with_articles


@pytest.mark.parametrize(
    ("query", "same_as"),
    [
        ("the choir OR the hotel", "choir OR hotel"),
        ("give in OR in the hotel", "give OR hotel"),
        ("NOT the hotel", "NOT hotel"),
        ("ferry but not the dogs", "ferry -dogs"),
        ("choir OR the OR hotel", "choir OR hotel"),
        ("-it zora", "zora"),
    ],
)
def test_stop_words_beside_an_operator_are_left_out(query: str, same_as: str) -> None:
    assert strip_stop_words(parse(query).node) == strip_stop_words(parse(same_as).node)


def test_the_values_of_a_field_are_not_stop_words() -> None:
    french, italian, norwegian = (Exact("language", code) for code in ("fr", "it", "no"))
    assert parse("language:(fr OR it no)").node == Or((Or((french, italian)), norwegian))
