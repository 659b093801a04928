"""Builds the filters above the results of a search: what is chosen, and what else can be."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from aggregator.index import Search
from aggregator.query.keywords import FACET_HEADINGS, KEYWORDS
from aggregator.query.nodes import And, Everything, Exact, Node, Or, all_of, wanted_values, without_preferences
from aggregator.query.periods import find_period
from aggregator.search import SearchResult
from aggregator.service.context import AppContext
from aggregator.web.requests.parameters import FILTER_FIELDS, SearchParams
from aggregator.web.views.lookup import FACETS, display_value, facet_counts
from aggregator.web.views.schemas import FacetCount

HEADINGS = {"claim": "Labels", **FACET_HEADINGS}
_ORDER_NAMES = {"newest": "newest first", "oldest": "oldest first"}
_GRANULARITY_NAMES = {"story": "every story", "copy": "with duplicates"}


@dataclass(frozen=True, slots=True)
class FilterChip:
    """A filter that is in use and has no menu of its own. url: the search without it."""

    label: str
    value: str
    url: str


@dataclass(frozen=True, slots=True)
class FilterMenus:
    """The filters of a search.

    outlet_names: of the chosen outlets.
    outlets: those that have a match, whichever one is chosen. people: the others whom the matches name.
    facets: the heading and the values of each further field.
    without_mentions: the URL of the search without passing mentions, if it shows any.
    words_have_time, words_have_outlet: the words narrow the search themselves, so a menu can't say "Any time".
    """

    chips: Sequence[FilterChip]
    outlet_names: Sequence[str]
    outlets: Sequence[FacetCount]
    people: Sequence[FacetCount]
    facets: Mapping[str, tuple[str, Sequence[FacetCount]]]
    without_mentions: str
    words_have_time: bool
    words_have_outlet: bool


def build_filter_menus(
    context: AppContext,
    params: SearchParams,
    result: SearchResult,
    claims: Sequence[FacetCount],
    outlets: Sequence[FacetCount],
    *,
    has_mentions: bool,
) -> FilterMenus:
    """claims: from `claim_counts`. outlets: from `count_outlets`; without any, those of the result are offered."""
    counts: dict[str, Sequence[FacetCount]] = {"claim": claims, **facet_counts(context, result.counted.response)}
    own_outlets, people = counts.pop("site", ()), counts.pop("celebrity", ())
    searched = [id for id in result.person_ids if id not in context.gazetteer.merged]
    subjects = [*searched, *result.interpretation.unlisted]
    return FilterMenus(
        chips=_list_chips(context, params),
        outlet_names=[context.site_name(site) for site in params.site if site],
        outlets=outlets or own_outlets,
        people=[person for person in people if person.value not in result.person_ids],
        facets={field: (HEADINGS[field], values) for field, values in counts.items() if len(values) > 1},
        without_mentions=params.url("/search", **params.only_about(subjects)) if has_mentions else "",
        words_have_time=find_period(result.parsed) is not None,
        words_have_outlet=_words_have_outlet(result),
    )


def count_outlets(context: AppContext, params: SearchParams, result: SearchResult) -> Sequence[FacetCount]:
    """Count the matches at all outlets, if the filter has chosen some. That takes one request."""
    if not any(params.site) or _words_have_outlet(result):
        return ()
    query = _without_outlets(without_preferences(result.counted.search.query))
    response = context.index.search(Search(query, limit=0, deduplicated=not params.copies, facets=("site",)))
    return facet_counts(context, response)["site"]


def _words_have_outlet(result: SearchResult) -> bool:
    return any(wanted_values(result.parsed, "site"))


def _without_outlets(query: Node) -> Node:
    if isinstance(query, And):
        return all_of(*map(_without_outlets, query.parts))
    alternatives = query.parts if isinstance(query, Or) else (query,)
    is_outlet_filter = all(isinstance(part, Exact) and part.field == "site" for part in alternatives)
    return Everything() if alternatives and is_outlet_filter else query


def _list_chips(context: AppContext, params: SearchParams) -> list[FilterChip]:
    chips = []
    for field in dict.fromkeys(("claim", "about", *FACETS, *FILTER_FIELDS)):
        if field == "site":
            continue
        label = "label" if field == "claim" else KEYWORDS[field].label or field
        for value in filter(None, getattr(params, field)):
            url = params.url("/search", **params.without(field, value))
            chips.append(FilterChip(label, display_value(context, field, value), url))
    if order := _ORDER_NAMES.get(params.sort or ""):
        chips.append(FilterChip("", order, params.url("/search", sort=None)))
    if granularity := _GRANULARITY_NAMES.get(params.granularity):
        chips.append(FilterChip("", granularity, params.url("/search", stories=False, copies=False)))
    return chips
