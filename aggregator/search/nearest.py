"""Offers the nearest stories when no story has what a query asks for."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import assert_never

from aggregator.index import Index, IndexResponse, Search
from aggregator.index.query.analysis import stems
from aggregator.index.query.filter_kinds import get_filter_kind
from aggregator.index.query.keywords import FilterKind
from aggregator.index.query.nodes import (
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
    Weighted,
    Words,
    all_of,
    any_of,
    wanted_leaves,
    wanted_values,
)

MAX_STORIES = 5  # stories that are offered
PHRASES, TIMES, FILTERS, ALL = "phrases", "times", "filters", "all"  # the conditions that a weaker query drops
_STEPS_BY_KIND: dict[FilterKind | None, str] = {"time": TIMES, "source": FILTERS, "detail": FILTERS}
_NOTES = {
    PHRASES: "These have the words of the phrase, but not side by side.",
    TIMES: "These are from another time, or have no date.",
    FILTERS: "These are from other outlets or of another kind.",
    ALL: "These have some of what was asked for.",
}


@dataclass(frozen=True, slots=True)
class NearMatches:
    """Stories that nearly match a query. note: a sentence on what they lack."""

    response: IndexResponse
    note: str


def find_near_matches(index: Index, search: Search) -> NearMatches | None:
    """Relax a search that found nothing, and return the hits of the first weaker query that has any, or None."""
    for weaker, lacks in _weaken(search.query):
        weaker_search = replace(search, query=weaker, limit=MAX_STORIES, after=None, facets=())
        response = index.search(weaker_search)
        if response.total:
            return NearMatches(replace(response, next=None), _NOTES[lacks])
    return None


def _weaken(node: Node) -> Iterator[tuple[Node, str]]:
    """Yield weaker versions of a query, each with its key in _NOTES.

    Those that drop only one kind of condition come first.
    """
    steps: tuple[tuple[tuple[str, ...], str], ...] = (
        ((PHRASES,), PHRASES),
        ((TIMES,), TIMES),
        ((FILTERS,), FILTERS),
        ((PHRASES, TIMES, FILTERS), ALL),
        ((PHRASES, TIMES, FILTERS, ALL), ALL),
    )
    tried = [node, Everything()]
    for dropped, lacks in steps:
        weaker = _without(node, dropped)
        if weaker is None or weaker in tried or (lacks == ALL and _only_excludes(weaker)):
            continue
        tried.append(weaker)
        yield weaker, lacks


def _only_excludes(node: Node) -> bool:
    return all(isinstance(leaf, Not) for leaf in wanted_leaves(node))


def _without(node: Node, dropped: Collection[str]) -> Node | None:
    """Return the query without these kinds of condition, or None if nothing is left of it."""
    match node:
        case And() | Or():
            return _weaken_parts(node, dropped)
        case Preferring(part, bonuses):
            inner = _without(part, dropped)
            return Preferring(inner, bonuses) if inner and inner != Everything() else None
        case Phrase(text, _, field) if PHRASES in dropped:
            return _without(Words(text, field), dropped)
        case Words(text, field) if ALL in dropped and (words := [word for word in text.split() if stems(word)]):
            return any_of(Words(word, field) for word in words)
        case Between() | Exact():
            return None if _STEPS_BY_KIND.get(get_filter_kind(node)) in dropped else node
        case Everything() | Words() | Phrase() | Prefix() | Fuzzy() | Salient():
            return node
        case Not() | Best() | Weighted() | Constant():
            return node
        case _:
            assert_never(node)


def _weaken_parts(node: And | Or, dropped: Collection[str]) -> Node | None:
    if isinstance(node, Or) and _has_address(node):
        return node
    weakened = (_without(part, dropped) for part in node.parts)
    remaining = tuple(part for part in weakened if part is not None)
    if not remaining:
        return None
    if ALL in dropped:
        return _match_some(remaining)
    return remaining[0] if len(remaining) == 1 else replace(node, parts=remaining)


def _match_some(parts: Sequence[Node]) -> Node | None:
    """Match the stories with any of the parts. Exclusions stay conditions, because nearly every story meets one.

    So does an address, because a story elsewhere is no near match for somebody who looks into one section.
    """
    required = [part for part in parts if isinstance(part, Not) or _has_address(part)]
    wanted = [part for part in parts if part not in required]
    if wanted:
        return all_of(any_of(wanted), *required)
    return all_of(*required) if any(map(_has_address, required)) else None


def _has_address(node: Node) -> bool:
    return any(wanted_values(node, "url"))
