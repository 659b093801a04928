"""What a search is asked, and what it answers."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Literal, Self

from aggregator.index import IndexResponse, Search
from aggregator.index.base import ClusterBucket
from aggregator.index.query.nodes import Everything, Node, wanted_values
from aggregator.search.meaning import Interpretation
from aggregator.search.names.untagged import UntaggedHeadlines
from aggregator.search.nearest import NearMatches

SortOrder = Literal["relevance", "newest", "oldest", "top"]


@dataclass(frozen=True, slots=True)
class SearchRequest:
    """A query as a user typed it.

    search: sorting, paging and filters. Its own query narrows the results.
    off: texts or ids of recognised people whom the user has switched off.
    is_literal: don't recognise names and instructions.
    is_by_event: show one story for each event. Such a search has its own cursors.
    offers_near: if nothing matches, look for the nearest stories.
    offers_partial: if few stories match, add those that match parts of the query.
    ranks_periods: by relevance, a search for a period without words begins with its most important events.
    looks_back: by relevance, any search for a long period begins with its biggest events, whatever their age.
    counts_untagged: on the first page, count the headlines that a filter by person misses for lack of a tag.
    """

    text: str
    search: Search = field(default_factory=Search)
    off: Collection[str] = ()
    is_literal: bool = False
    is_by_event: bool = False
    offers_near: bool = False
    offers_partial: bool = True
    ranks_periods: bool = False
    looks_back: bool = False
    counts_untagged: bool = False

    def sorted_by(self, order: SortOrder) -> Self:
        """Return the request in this order. No index knows "top", which is relevance as the search page ranks it."""
        if order == "top":
            return replace(self.sorted_by("relevance"), ranks_periods=True, looks_back=True)
        return replace(self, search=replace(self.search, sort=order))


@dataclass(frozen=True, slots=True)
class SearchResult:
    """The hits, and how the query was interpreted.

    search: what was sent to the index.
    notes: sentences for the user on the interpretation.
    events: how widely the event of each hit is covered, by cluster id. Empty unless the search is by event.
    parsed: the query before names were recognised in it.
    is_partial: no story matches the whole query, and these match parts of it.
    near: the nearest stories, if nothing matched.
    partial_ids: the hits that match only parts of the query. They come last.
    complete: if there are partial matches, the search without them. It has counts, but no hits.
    untagged: see `SearchRequest.counts_untagged`. Each also has a note.
    guesses: see `ParsedQuery`.
    """

    response: IndexResponse
    search: Search
    interpretation: Interpretation
    notes: tuple[str, ...] = ()
    events: Mapping[str, ClusterBucket] = field(default_factory=dict)
    parsed: Node = field(default_factory=Everything)
    is_partial: bool = False
    near: NearMatches | None = None
    partial_ids: frozenset[str] = frozenset()
    complete: SearchResult | None = None
    untagged: tuple[UntaggedHeadlines, ...] = ()
    guesses: Mapping[str, str] = field(default_factory=dict)

    @property
    def counted(self) -> SearchResult:
        """The result whose total, facets and query cover only complete matches."""
        return self.complete or self

    @property
    def person_ids(self) -> tuple[str, ...]:
        """The people of the gazetteer whom the query or its filters ask for."""
        return tuple(dict.fromkeys(wanted_values(self.search.query, "celebrity", "about")))
