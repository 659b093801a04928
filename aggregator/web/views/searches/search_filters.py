"""Builds the filters above the results of a search: what is chosen, and what else can be."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from aggregator.index import Search
from aggregator.index.query.keywords import FACET_HEADINGS, KEYWORDS
from aggregator.index.query.nodes import (
    And,
    Everything,
    Exact,
    Node,
    Or,
    all_of,
    conditions,
    wanted_values,
    without_preferences,
)
from aggregator.index.query.periods import find_period
from aggregator.index.query.states import COPY
from aggregator.search import SearchResult
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import FILTER_FIELDS, SearchParams
from aggregator.web.views.quotations import CLAIM_FILTER_NAMES
from aggregator.web.views.schemas import FacetCount
from aggregator.web.views.story_loading import FACETS, display_value, facet_counts

MAX_CHOICES = 8  # in a group of the menu, and in the list of people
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
    """The filters of a search. Each value has the total of the search behind its link, or 0 if that isn't known.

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


@dataclass(frozen=True, slots=True)
class ChoiceCounts:
    """What the facets of a search can't tell. Values without a match are left out.

    topics: beside a person, only that person's own; otherwise None.
    hides_copies: a duplicate matches, but isn't counted. A narrower search may show it in place of its original.
    """

    claims: Sequence[FacetCount]
    topics: Sequence[FacetCount] | None
    hides_copies: bool


def count_choices(context: AppContext, result: SearchResult) -> ChoiceCounts:
    """Count the labels, the own topics and the duplicates among the matches. That takes one request."""
    claims = [FacetCount(value, name, 0) for value, name in CLAIM_FILTER_NAMES.items()]
    topics = facet_counts(context, result.response).get("happening", ()) if result.person_ids else ()
    topics = topics[:MAX_CHOICES]
    # A topic is bound to the people of its own condition, so each one needs them again.
    parts = conditions(without_preferences(result.search.query))
    people = [part for part in parts if any(wanted_values(part, "celebrity", "about"))]
    queries = [
        Exact("is", COPY),
        *(Exact("is", claim.value) for claim in claims),
        *(all_of(*people, Exact("happening", topic.value)) for topic in topics),
    ]
    copies, *totals = context.index.count_each(replace(result.search, deduplicated=False, stand_ins=()), queries)
    return ChoiceCounts(
        claims=_with_totals(claims, totals[: len(claims)]),
        topics=_with_totals(topics, totals[len(claims) :]) if result.person_ids else None,
        hides_copies=result.search.deduplicated and copies > 0,
    )


def build_filter_menus(
    context: AppContext,
    params: SearchParams,
    result: SearchResult,
    choices: ChoiceCounts,
    outlets: Sequence[FacetCount],
    *,
    has_mentions: bool,
) -> FilterMenus:
    """Build the filter menus above the results of a search, with what is chosen and what else can be.

    outlets: the result of `count_outlets`. If it is empty, the outlets of the search result are offered.
    """
    counts: dict[str, Sequence[FacetCount]] = {"claim": choices.claims}
    counts |= facet_counts(context, result.counted.response)
    if choices.topics is not None:
        counts["happening"] = choices.topics
    counts["site"] = outlets or counts.get("site", ())
    for field in counts:
        if not _knows_totals(field, params, result, choices):
            counts[field] = [replace(value, stories=0) for value in counts[field]]
    outlets, people = counts.pop("site"), counts.pop("celebrity", ())
    searched = [id for id in result.person_ids if id not in context.gazetteer.merged]
    subjects = [*searched, *result.interpretation.unlisted]
    return FilterMenus(
        chips=_list_chips(context, params),
        outlet_names=[context.site_name(site) for site in params.site if site],
        outlets=outlets,
        people=[person for person in people if person.value not in result.person_ids][:MAX_CHOICES],
        facets={field: (HEADINGS[field], values[:MAX_CHOICES]) for field, values in counts.items() if len(values) > 1},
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


def _with_totals(values: Sequence[FacetCount], totals: Sequence[int]) -> list[FacetCount]:
    return [replace(value, stories=total) for value, total in zip(values, totals, strict=True) if total]


def _knows_totals(field: str, params: SearchParams, result: SearchResult, choices: ChoiceCounts) -> bool:
    """Return whether the counts of a field are the totals of the searches that its links open."""
    if field == "celebrity":  # a topic would become the added person's own
        return not choices.hides_copies and not any(wanted_values(result.search.query, "happening"))
    if any(getattr(params, field)):  # a further value is an alternative, so its link finds stories that weren't counted
        return field == "site" and params.copies
    return not choices.hides_copies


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
