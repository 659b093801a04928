"""The tree of a query as tantivy's own, so that it finds and ranks as every other backend does."""

from collections.abc import Sequence
from datetime import datetime

from tantivy import FieldType, Occur, Query

from aggregator.errors import BadInput
from aggregator.index.embedded.fulltext import SCHEMA_FIELDS, Snapshot
from aggregator.index.epoch import to_microseconds
from aggregator.query import states
from aggregator.query.analysis import Term, escape_joiners, normalize_name, replace_surrogates, stems, words
from aggregator.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    Fuzzy,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Prefix,
    Salient,
    Scored,
    Weighted,
    Words,
)

_FIELDS = ("title", "body")
_FEW = 16  # words that are looked up one by one; a set of words costs a walk through the whole vocabulary
_ALWAYS = 2**62  # microseconds; later than every datetime, and negative before every one


def compiled(node: Node, snapshot: Snapshot) -> Query:
    """The query. Exact values and times add nothing to the score, a prefix or misspelt word 1 a field.

    snapshot: where the words like a misspelt one are looked up. Raises BadInput if tantivy has no such query.
    """
    try:
        return _compiled(node, snapshot)
    except (ValueError, OverflowError) as error:
        raise BadInput(f"the search cannot be answered: {error}; make it simpler") from error


def _compiled(node: Node, snapshot: Snapshot) -> Query:
    match node:
        case Everything():
            return _filter(Query.all_query())
        case And(parts):
            wanted = [_compiled(part, snapshot) for part in parts if not isinstance(part, Not)]
            return _all_of(wanted, [_compiled(part.part, snapshot) for part in parts if isinstance(part, Not)])
        case Or(parts):
            return _any_of([_compiled(part, snapshot) for part in parts])
        case Not(part):
            return _all_of([], [_compiled(part, snapshot)])
        case Exact() | Between():
            return _filter(_known(node))
        case Best() | Weighted() | Constant() | Preferring() | Salient():
            return _scored(node, snapshot)
        case _:
            return _all_of(_text(node, snapshot))


def _scored(node: Scored, snapshot: Snapshot) -> Query:
    match node:
        case Best(parts):
            queries = [_compiled(part, snapshot) for part in parts]
            return Query.disjunction_max_query(queries) if queries else Query.empty_query()
        case Weighted(part, factor):
            return Query.boost_query(_compiled(part, snapshot), factor)
        case Constant(part, score):
            return Query.const_score_query(_unscored(part, snapshot), score)
        case Salient(people, most):
            levels = [
                (share, [_term("salience", one) for one in values]) for share, values in states.salience_levels(people)
            ]
            return _any_of([Query.const_score_query(_any_of(terms), most * share) for share, terms in levels])
        case Preferring(part, better):
            times = [one for one in better if isinstance(one, Constant) and isinstance(one.part, Between)]
            others = [one for one in better if one not in times]
            wanted = _preferring(_compiled(part, snapshot), [_compiled(one, snapshot) for one in others])
            for one in times:  # together they would be looked up for all stories, each alone only for those that match
                wanted = _preferring(wanted, [_compiled(one, snapshot)])
            return wanted


def _unscored(node: Node, snapshot: Snapshot) -> Query:
    """The query of a node whose own score does not count. One constant score in another takes longer."""
    match node:
        case Exact() | Between():
            return _known(node)
        case Or(parts):
            return _any_of([_unscored(part, snapshot) for part in parts])
    return _compiled(node, snapshot)


def _known(node: Exact | Between) -> Query:
    match node:
        case Exact("is", states.COPY):
            return _is_duplicate(True)
        case Exact("author" | "name" as field, value):
            return _term(field, normalize_name(value))
        case Exact(field, value):
            return _term(field, replace_surrogates(value))
        case Between(start, end, field):
            return _range(field, start, end)


def _preferring(query: Query, better: list[Query]) -> Query:
    if not better:
        return query
    return Query.boolean_query([(Occur.Must, query), *((Occur.Should, one) for one in better)])


def unfolded(query: Query) -> Query:
    """The query without the stories that are a duplicate of another."""
    return _all_of([query], [_is_duplicate(True)])


def up_to(query: Query, place: int) -> Query:
    """The query without the stories of a greater place."""
    bound = Query.range_query(SCHEMA_FIELDS, "place", FieldType.Integer, None, place)
    return Query.boolean_query([(Occur.Must, query), (Occur.Must, _filter(bound))])


def newer(query: Query, place: int) -> Query:
    """The query with only the stories of a greater place."""
    bound = Query.range_query(SCHEMA_FIELDS, "place", FieldType.Integer, place, None, False, True)
    return Query.boolean_query([(Occur.Must, query), (Occur.Must, _filter(bound))])


def _text(node: Words | Phrase | Prefix | Fuzzy, snapshot: Snapshot) -> list[Query]:
    """What must be found, each anywhere in the fields."""
    fields = _FIELDS if node.field is None else (node.field,)
    match node:
        case Words(text):
            return _each(stems(text), fields)
        case Phrase(text, slop):
            terms = stems(text)
            if len(terms) < 2:
                return _each(terms, fields)
            order: list[str | tuple[int, str]] = [
                (term.position - terms[0].position, escape_joiners(term.text)) for term in terms
            ]
            found = _any_of([Query.phrase_query(SCHEMA_FIELDS, field, order, slop) for field in fields])
            return [*_each(terms, fields), _filter(found)] if slop else [found]
        case Prefix(text):
            *whole, last = words(text) or (None,)
            wanted = [_any_of([_one(_term(f"{field}_words", term.text)) for field in fields]) for term in whole if term]
            return [*wanted, _any_of([_beginning(f"{field}_words", last) for field in fields])] if last else []
        case Fuzzy(text, edits):
            terms = words(text)
            return [_any_of([_alike(f"{f}_words", term, edits, snapshot) for f in fields]) for term in terms]


def _each(terms: tuple[Term, ...], fields: tuple[str, ...]) -> list[Query]:
    return [_any_of([_term(field, term.text, "freq") for field in fields]) for term in terms]


def _beginning(field: str, term: Term) -> Query:
    return _one(Query.fuzzy_term_query(SCHEMA_FIELDS, field, escape_joiners(term.text), 0, True, True))


def _alike(field: str, term: Term, edits: int, snapshot: Snapshot) -> Query:
    """Those words of the index's own that are near; tantivy's fuzzy query cannot hold the first letter fast."""
    found = snapshot.alike(field, escape_joiners(term.text), edits)
    if len(found) <= _FEW:
        return _one(_any_of([_term(field, one) for one in found]))
    return _one(Query.term_set_query(SCHEMA_FIELDS, field, [*found]))


def _term(field: str, text: str, option: str = "basic") -> Query:
    return Query.term_query(SCHEMA_FIELDS, field, escape_joiners(text) if option == "freq" else text, option)


def _range(field: str, start: datetime | None, end: datetime | None) -> Query:
    bounds = (-_ALWAYS if start is None else to_microseconds(start)), (_ALWAYS if end is None else to_microseconds(end))
    return Query.range_query(SCHEMA_FIELDS, field, FieldType.Integer, *bounds, True, False)


def _is_duplicate(is_duplicate: bool) -> Query:
    return Query.term_query(SCHEMA_FIELDS, "is_duplicate", int(is_duplicate))


def _filter(query: Query) -> Query:
    return Query.const_score_query(query, 0.0)


def _one(query: Query) -> Query:
    return Query.const_score_query(query, 1.0)


def _all_of(queries: list[Query], but: Sequence[Query] = ()) -> Query:
    """A query for the stories that match all of *queries* and none of *but*."""
    queries = queries or [_filter(Query.all_query())]
    if len(queries) == 1 and not but:
        return queries[0]
    return Query.boolean_query([*((Occur.Must, one) for one in queries), *((Occur.MustNot, one) for one in but)])


def _any_of(queries: list[Query]) -> Query:
    if not queries:
        return Query.empty_query()
    return queries[0] if len(queries) == 1 else Query.boolean_query([(Occur.Should, query) for query in queries])
