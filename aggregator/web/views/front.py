"""Selects and ranks the events on the front page."""

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Annotated, Literal

from pydantic import ConfigDict, Field, field_validator

from aggregator.index import Search
from aggregator.index.base import MAX_BUCKETS, FacetField
from aggregator.query.nodes import Between, Everything, Exact, Node, Not, all_of, any_of
from aggregator.service.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.requests.parameters import ClaimFilter, FilterParams, filter_query
from aggregator.web.views.clusters import load_cluster
from aggregator.web.views.lookup import facet_counts
from aggregator.web.views.quotations import CLAIM_FILTER_NAMES, FILTER_OF_LABEL, canonical_filter
from aggregator.web.views.schemas import FacetCount

RANKING_TTL_S = 60
HALF_LIFE = timedelta(hours=12)
EVENTS_PER_PAGE = 12
FILTERS: tuple[FacetField, ...] = ("celebrity", "site", "language")


class FrontPageParams(FilterParams):
    """The query parameters of the front page. Without a day, it shows the last 24 hours."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    day: date | None = None
    show: Literal["", "unread", "starred", "clips", "follows"] = ""
    page: Annotated[int, Field(ge=1, le=MAX_BUCKETS)] = 1

    @field_validator("day", mode="before")
    @classmethod
    def _empty_to_none(cls, text: object) -> object:
        """A form sends an empty string if no day is selected."""
        return text or None


@dataclass(frozen=True, slots=True)
class RankedEvents:
    """The events of a day.

    ids: cluster ids, the most important first. day: None means the last 24 hours. choices: the options of each filter.
    started: when the first story of each event was published, if known.
    """

    ids: tuple[str, ...]
    day: date | None
    choices: dict[str, tuple[FacetCount, ...]]
    started: Mapping[str, datetime]

    def only(self, ids: Collection[str]) -> "RankedEvents":
        """The same ranking, restricted to these events."""
        return replace(self, ids=tuple(id for id in self.ids if id in ids))


def rank_events(context: AppContext, params: FrontPageParams) -> RankedEvents:
    """The events that match the filters. Raises BadInput, UnknownPerson.

    If no day is requested and the last 24 hours have no stories, the last day that has any is used.
    """
    events = _cached_ranking(context, params.day)
    if not events.ids and params.day is None and (last_day := _last_day_with_stories(context)):
        events = _cached_ranking(context, last_day)
    filters = filter_query(params.model_copy(update={"claim": ()}), context)
    if not isinstance(filters, Everything):
        events = events.only(_cluster_ids(context, all_of(_day_query(context, events.day), filters)))
    if events.ids and params.claim:
        events = events.only(_showing_label(context, events.ids, params.claim))
    return events


def apply_mutes(context: AppContext, events: RankedEvents, reader: ReaderState) -> RankedEvents:
    """Remove muted events, events about muted people, and events that only hidden outlets cover."""
    day = _day_query(context, events.day)
    visible = set(events.ids).difference(reader.muted)
    if reader.mutes:
        visible -= _cluster_ids(context, all_of(day, any_of(Exact("about", person) for person in reader.mutes)))
    if reader.hidden:
        visible &= _cluster_ids(context, all_of(day, Not(any_of(Exact("site", site) for site in reader.hidden))))
    return events.only(visible)


def events_by_tab(
    context: AppContext, events: RankedEvents, reader: ReaderState, updated: Collection[str]
) -> dict[str, tuple[str, ...]]:
    """The event ids for each value of `show`. Starred and clipped events are from any day, the latest first.

    updated: events that have changed since the reader read them.
    """
    followed: set[str] = set()
    if reader.follows:
        people = any_of(Exact("celebrity", person) for person in reader.follows)
        followed = _cluster_ids(context, all_of(_day_query(context, events.day), people))
    read = set(reader.read).difference(updated)
    return {
        "": events.ids,
        "unread": tuple(id for id in events.ids if id not in read),
        "follows": events.only(followed).ids,
        "starred": reader.starred[::-1],
        "clips": reader.clips[::-1],
    }


def filter_options(events: RankedEvents) -> dict[str, list[FacetCount]]:
    """The options of each filter, sorted by name."""
    options = {name: sorted(counts, key=lambda count: count.name.casefold()) for name, counts in events.choices.items()}
    return options | {"claim": [FacetCount(value, name, 0) for value, name in CLAIM_FILTER_NAMES.items()]}


def _showing_label(context: AppContext, ids: Sequence[str], claims: Collection[ClaimFilter]) -> set[str]:
    """The events whose card quotes evidence of one of these kinds."""
    in_events = any_of(Exact("cluster", id) for id in ids)
    candidates = _cluster_ids(context, all_of(in_events, any_of(Exact("is", claim) for claim in claims)))
    accepted = set(map(canonical_filter, claims))
    matching = set()
    for id in candidates:
        cluster = load_cluster(context, id)
        if cluster and cluster.citation and FILTER_OF_LABEL[cluster.citation.evidence.label] in accepted:
            matching.add(id)
    return matching


def _cluster_ids(context: AppContext, query: Node) -> set[str]:
    return {row.value for row in context.index.top_values(query, "cluster", MAX_BUCKETS, deduplicated=False)}


def _cached_ranking(context: AppContext, day: date | None) -> RankedEvents:
    return context.cache.get_or_set(("front", day), RANKING_TTL_S, lambda: _rank(context, day))


def _rank(context: AppContext, day: date | None) -> RankedEvents:
    """An event's score is its number of sites, halved for each HALF_LIFE since its latest story."""
    query, clock = _day_query(context, day), context.now()
    reference_time = clock.now if day is None else min(clock.span(day)[1], clock.now)
    site_counts = {size.cluster: size.sites for size in context.index.top_clusters(query, MAX_BUCKETS)}
    rows = context.index.top_values(query, "cluster", MAX_BUCKETS, deduplicated=False)

    def score(cluster: str, latest: datetime | None) -> float:
        age = max(timedelta(), reference_time - (latest or reference_time))
        return site_counts.get(cluster, 1) * math.exp2(-age / HALF_LIFE)

    def load_choices() -> dict[str, tuple[FacetCount, ...]]:
        return facet_counts(context, context.index.search(Search(query, limit=0, deduplicated=False, facets=FILTERS)))

    ranked = sorted(rows, key=lambda row: (-score(row.value, row.last), row.value))
    return RankedEvents(
        ids=tuple(row.value for row in ranked),
        day=day,
        choices=context.cache.get_or_set(("choices", day), RANKING_TTL_S, load_choices, allow_stale=True),
        started={row.value: row.first for row in rows if row.first},
    )


def _day_query(context: AppContext, day: date | None) -> Node:
    clock = context.now()
    if day is None:
        return Between(clock.now - timedelta(days=1), None)
    return Between(*clock.span(day))


def _last_day_with_stories(context: AppContext) -> date | None:
    newest = context.index.search(Search(Between(), "newest", 1)).hits
    published = newest[0].story.published if newest else None
    return published.astimezone(context.now().zone).date() if published else None
