"""Finds the outlet that a reader means: in the words of a search, or in the filter of the front page."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from aggregator.errors import BadInput
from aggregator.index.query.nodes import Exact, Node, any_of, wanted_values
from aggregator.search import SearchResult
from aggregator.search.interpretation.parsing import remove_outlet
from aggregator.search.sites import find_sites, map_names_to_sites, normalise_name
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import MAX_VALUES, SearchParams, run_search
from aggregator.web.views.schemas import FacetCount
from aggregator.web.views.searches.listings import list_first_page

NAMES_TTL_S = 60
MAX_LOOKED_UP_SITES = 30  # it takes a search to find the name of a site without a spec


@dataclass(frozen=True, slots=True)
class OutletSearch:
    """A search within one outlet. stories: how many it finds."""

    outlet: str
    url: str
    stories: int


def suggest_outlet_search(context: AppContext, params: SearchParams, result: SearchResult) -> OutletSearch | None:
    """Return the same search with an outlet's name as a filter instead of words, if that finds anything."""
    if not params.q or params.literal or any(wanted_values(result.search.query, "site")):
        return None
    found = remove_outlet(params.q, _sites_by_name(context), context.now().period)
    if found is None:
        return None
    rest, sites = found
    within = params.model_copy(update={"q": rest, "site": tuple(sites[:MAX_VALUES])})
    count = partial(run_search, context=context, limit=0, highlighted=False, is_by_event=False)
    total = list_first_page(context, within, count).result.response.total
    return OutletSearch(context.site_name(sites[0]), within.url("/search"), total) if total else None


def list_outlets(context: AppContext, active: Iterable[FacetCount], chosen: str = "") -> tuple[FacetCount, ...]:
    """Return the outlets that the filter offers, each with one of its sites. The stories are not counted.

    active: the sites with most stories in the period. chosen: a site that must be among the result.
    """
    sites = [*_named_sites(context), *(site.value for site in active)]
    if chosen:
        sites.append(chosen)
    by_name = {context.site_name(site): site for site in sites}
    return tuple(FacetCount(site, name, 0) for name, site in by_name.items())


def match_outlet(context: AppContext, name: str) -> Node:
    """Return a query for the stories of all sites of an outlet. Raises BadInput if it has none."""
    sites = set(find_sites(context.index, name)).intersection(context.index.sites())
    if not sites or not normalise_name(name):
        raise BadInput(f"No story is from an outlet named {name!r}. Choose one under Filter on the front page")
    for outlet in set(map(context.site_name, sites)):
        sites.update(_sites_by_name(context).get(normalise_name(outlet), ()))
    return any_of(Exact("site", site) for site in sorted(sites))


def _named_sites(context: AppContext) -> Sequence[str]:
    """Return the sites that have stories. If there are many, return only those that have a name in a spec."""

    def load() -> Sequence[str]:
        sites = context.index.sites()
        return sites if len(sites) <= MAX_LOOKED_UP_SITES else [site for site in sites if site in context.site_names]

    return context.cache.get_or_set("named sites", NAMES_TTL_S, load, allow_stale=True)


def _sites_by_name(context: AppContext) -> Mapping[str, Sequence[str]]:
    """Return the sites by each normalised name that searches know or that the pages show."""

    def load() -> dict[str, list[str]]:
        sites = {name: set(sites) for name, sites in map_names_to_sites(context.index).items()}
        for site in _named_sites(context):
            sites.setdefault(normalise_name(context.site_name(site)), set()).add(site)
        return {name: sorted(named) for name, named in sites.items() if name}

    return context.cache.get_or_set("sites by name", NAMES_TTL_S, load, allow_stale=True)
