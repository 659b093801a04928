"""A query matches the stories that the precedence in docs/query-reference.md gives, computed here with sets."""

from functools import reduce
from itertools import product
from operator import and_, or_
from typing import NamedTuple

import pytest
from hypothesis import assume, example, given
from hypothesis import strategies as st

from aggregator.index import Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Not, Or, Phrase, Words, all_of, conditions
from aggregator.index.query.parser import MAX_TERMS, parse
from aggregator.search import Searcher, SearchRequest
from aggregator.watch.query.parsing import parse_watch_query
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, MILO, ZORA, result_ids
from tests.support.stories import day, make_story, unique_body

LOOKUP = Lookup(lambda name: tuple(person.id for person in GAZETTEER.lookup(name)), GAZETTEER.nearest)
IDS = frozenset(map("".join, product("01", repeat=6)))  # a story for each combination of the features
EXCLUDING = ("-", "NOT ")
SPELLINGS = (
    ("choir", '"choir"', "title:choir"),
    ("walrus", '"walrus"', "walr*"),
    ('"green kettle"', 'body:"green kettle"'),
    ("Zora Quill", "about:Zora Quill"),
    ("Milo Vance", 'celebrity:"Milo Vance"'),
    ("site:gab",),
)


class Term(NamedTuple):
    text: str
    ids: frozenset[str]


TERMS = {
    text: Term(text, frozenset(id for id in IDS if id[feature] == "1"))
    for feature, texts in enumerate(SPELLINGS)
    for text in texts
}


def make_combination(id):
    choir, walrus, kettle, zora, milo, gab = map(int, id)
    body = f"{'A walrus.' * walrus} {'A green kettle' if kettle else 'A kettle, green'}. {unique_body(f'x{id}')}"
    people = (ZORA,) * zora + (MILO,) * milo
    return make_story(id, f"{'Choir' * choir} x{id}", body, people=people, site="gab" if gab else "tattle")


def join(separator, combine, terms):
    return Term(separator.join(term.text for term in terms), reduce(combine, (term.ids for term in terms)))


@st.composite
def queries(draw, depth=1):
    """Builds a query from its loosest operator down, so its meaning is known without parsing it."""

    def count(*choices):
        return range(draw(st.sampled_from(choices)))

    def operand(signs=("", "", "", "+", "-", "NOT ")):
        term = draw(st.sampled_from(list(TERMS.values())))
        if depth and count(0, 0, 0, 0, 1):
            inner = draw(queries(depth - 1))
            term = Term(f"({inner.text})", inner.ids)
        sign = draw(st.sampled_from(signs))
        return Term(sign + term.text, IDS - term.ids if sign in EXCLUDING else term.ids)

    def alternative(first, *, precedes_or):
        required = join(" AND ", and_, [first, *(operand() for _ in count(0, 0, 1))])
        return join(" ", and_, [required, *(operand(EXCLUDING) for _ in count(0, 0, 1, 2) if precedes_or)])

    def alternatives(*, follows_space):
        others = [operand() for _ in count(0, 1, 1, 2)]
        firsts = [operand(("", "+")) if follows_space and others else operand(), *others]
        return join(" OR ", or_, [alternative(first, precedes_or=n < len(others)) for n, first in enumerate(firsts)])

    query = join(" ", and_, [alternatives(follows_space=n > 0) for n in count(1, 1, 2)])
    assume(len(query.text.split()) <= MAX_TERMS)
    return query


@pytest.fixture(scope="module", params=BACKENDS)
def combinations(request, tmp_path_factory):
    with open_filled_index([*map(make_combination, sorted(IDS))], request, tmp_path_factory) as index:
        yield index


@given(queries())
def test_a_query_matches_the_stories_that_its_precedence_gives(combinations, query):
    search = Search(parse_watch_query(query.text, lambda: GAZETTEER, LOOKUP, day(1)).node, limit=len(IDS))
    assert {hit.story.id for hit in combinations.search(search).hits} == query.ids
    if parse(query.text).has_operators and query.ids:  # otherwise a search adds partial matches
        searcher = Searcher(combinations, lambda: GAZETTEER, LOOKUP, day(1))
        assert set(result_ids(searcher.find(SearchRequest(query.text, Search(limit=len(IDS)))))) == query.ids


def find_structure(node):
    """Return the tree with one plain node for each word, quoted or not."""
    match node:
        case And(parts):
            return all_of(*(inner for part in parts for inner in conditions(find_structure(part))))
        case Or(parts):
            return Or(tuple(map(find_structure, parts)))
        case Not(part):
            return Not(find_structure(part))
        case Words(text) | Phrase(text):
            return all_of(*map(Words, text.split()))
    return node


OPERATORS = (
    " ",
    " AND ",
    " OR ",
    " NOT ",
    " AND NOT ",
    " OR NOT ",
    " -",
    " +",
    " or ",
    " || ",  # a single bar after five plain words ends a pasted headline
    ", ",
    " but not ",
    " except ",
)


@given(st.tuples(*[st.sampled_from(OPERATORS)] * 3), st.sampled_from(["choir", "walrus", "kettle", "pier"]))
@example((" AND NOT ", " OR ", " "), "walrus")
@example((", ", " or ", " except "), "choir")
def test_quoting_a_word_keeps_the_structure(operators, word):
    text = "choir{}walrus{}kettle{}pier".format(*operators)
    assert find_structure(parse(text.replace(word, f'"{word}"')).node) == find_structure(parse(text).node)


@pytest.mark.parametrize(
    ("text", "meaning"),
    [
        ("x AND NOT y OR z", "(x AND (NOT y)) OR z"),
        ("x OR y AND NOT z", "x OR (y AND (NOT z))"),
        ("Zora Quill -x OR Milo Vance OR z", "(Zora Quill -x) OR Milo Vance OR z"),
        ("w AND x AND y | z", "(w AND x AND y) OR z"),
        ("w OR x -y OR z", "w OR (x -y) OR z"),
        ("w OR x AND y -z", "(w OR (x AND y)) -z"),
        ("author:(x OR y -z)", "author:(x OR y) -author:z"),
        ("site:(-x -y)", "-site:x -site:y"),
    ],
)
def test_an_exclusion_applies_where_the_docs_say(text, meaning):
    assert parse(text, LOOKUP).node == parse(meaning, LOOKUP).node


def test_a_very_long_chain_of_signs_gets_a_note():
    assert "plain words" in parse("x" + " OR y -z" * 499).notes[0]


@pytest.mark.parametrize(
    ("text", "meaning"),
    [
        ("Zora Quill but not x or y", "Zora Quill -x -y"),
        ("Zora Quill, except x or y", "Zora Quill -x -y"),
        ("Zora Quill except x OR y", "Zora Quill -x -y"),
        ("Zora Quill except x, y and z", "Zora Quill -x -y -z"),
        ("Zora Quill but not u, v, w, x, y or z", "Zora Quill -u -v -w -x -y -z"),
        ('"Zora Quill" but not "x or y" or Milo Vance', '"Zora Quill" -"x or y" -Milo Vance'),
        ("w except site:x or site:y", "w -site:x -site:y"),
        ("w except x site:y or site:z", "w -x site:y OR site:z"),
        ("w except x AND y", "w -x AND y"),
        ("(w except x or y) or z", "(w -x -y) OR z"),
        ("w except x or y except z", "w -x OR y -z"),
        ("w NOT x or y", "(w -x) OR y"),
    ],
)
def test_a_list_after_except_is_excluded(text, meaning):
    assert parse(text, LOOKUP).node == parse(meaning, LOOKUP).node
