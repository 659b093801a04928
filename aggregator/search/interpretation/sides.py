"""Reads each side of OR as a search of its own, so that `(A) OR (B)` finds all that `A` and `B` find alone.

Synonyms need none of this. It is for what depends on the stories or on the clock: corrected spellings, half a name, an
outlet, a time.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from aggregator.index import Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import (
    And,
    Node,
    Or,
    Words,
    conditions,
    map_children,
    wanted_leaves,
    without_preferences,
)
from aggregator.search.interpretation.attempts import ENOUGH_HITS, Attempt, Interpreter
from aggregator.search.interpretation.parsing import TypedQuery, parse_with_time, parse_words
from aggregator.search.interpretation.plan import Plan
from aggregator.search.meaning import Interpretation, SideReading

MAX_SIDES = 20  # that are no listed names; one that finds little takes up to ten requests


def read_sides(plan: Plan, interpreter: Interpreter, index: Index, lookup: Lookup) -> dict[str, SideReading]:
    """Return how a search for a side alone would read it, by its words, if that is more than the words say."""
    typed = dict.fromkeys(_list_sides(plan.query.parsed.node))
    texts = [text for text in typed if not (lookup.people and lookup.people(text))][:MAX_SIDES]
    if not texts:
        return {}
    plans = [_plan_alone(plan, text, lookup) for text in texts]
    attempts = [interpreter.strict_attempt(alone) for alone in plans]
    nodes = [without_preferences(attempt.node) for attempt in attempts]
    totals = dict(zip(nodes, index.count_each(Search(plan.search.query), nodes), strict=True))

    def count(meaning: Interpretation) -> int:
        node = without_preferences(meaning.node)
        if node not in totals:
            totals[node] = index.search(Search(plan.with_filters(node), limit=0)).total
        return totals[node]

    readings = {}
    for text, alone, strict in zip(texts, plans, attempts, strict=True):
        looser: Attempt | None = None
        if count(strict.meaning) < ENOUGH_HITS:
            looser = next(interpreter.looser_attempts(strict.meaning, alone, count), None)
        if looser and count(looser.meaning) > count(strict.meaning):
            readings[text] = SideReading(looser.meaning, looser.parsed.node)
        elif strict.parsed.node != Words(text):
            readings[text] = SideReading(strict.meaning, strict.parsed.node)
    return readings


def show_readings(parsed: Node, readings: Mapping[str, SideReading]) -> Node:
    """Return a parsed query with the readings of its sides, for the sentence that describes it."""
    match parsed:
        case And() | Or() if readings:
            return map_children(parsed, lambda child: show_readings(child, readings))
        case Words(text, None) if text in readings and not parsed.is_exact:
            reading = readings[text]
            if reading.meaning.corrections or reading.parsed == parsed:
                return reading.parsed
            return Or((parsed, reading.parsed))
    return parsed


def _list_sides(query: Node) -> Iterator[str]:
    """Yield the runs of plain words within the groups of a query. The other attempts of a search see to the rest."""
    for group in conditions(query):
        if isinstance(group, And | Or):
            leaves = (leaf for leaf in wanted_leaves(group) if isinstance(leaf, Words))
            yield from (leaf.text for leaf in leaves if leaf.field is None and not leaf.is_exact)


def _plan_alone(plan: Plan, text: str, lookup: Lookup) -> Plan:
    request = replace(plan.request, text=text, offers_partial=False)
    return replace(plan, request=request, query=TypedQuery(parse_with_time(text, lookup, parse_words)))
