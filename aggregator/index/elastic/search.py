"""Searching and scanning on Elasticsearch: order, pages, facets."""

import logging
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from itertools import chain, pairwise
from typing import Any

from aggregator.errors import BadInput
from aggregator.index.base import (
    FACET_SIZE,
    MAX_BUCKETS,
    AggregationField,
    ClusterBucket,
    Facet,
    FacetField,
    Hit,
    IndexResponse,
    Search,
    ValueBucket,
    rank_clusters,
)
from aggregator.index.cursor import decode_cursor, encode_cursor
from aggregator.index.elastic import mapping
from aggregator.index.elastic.query import NO_COPY, Query, compiled, without_copies
from aggregator.index.elastic.server import SLICE, Found, Server, StateGone
from aggregator.index.elastic.states import KEPT_S, States
from aggregator.index.epoch import optional_datetime, to_microseconds
from aggregator.index.highlight import highlight_hit
from aggregator.index.old_verdicts import CLAIM_FIELDS, select_fields
from aggregator.model import Story
from aggregator.query.nodes import Node, has_scores

log = logging.getLogger(__name__)

SHARD_VALUES = 1000  # of a facet that each shard reports, so that the sum over several shards is right

_FACETS: Mapping[FacetField, str] = {
    "celebrity": "celebrity",
    "site": "site",
    "author": "authors",
    "cites": "cites",
    "language": "language",
    "kind": "kind",
}
_EXACT = 1000  # sites of a cluster up to which they are counted exactly
_ROUNDED = """
    double score = _score;
    if (score <= 0) { return 0; }
    double unit = score >= 1 && score < 10 ? 0.001
        : score >= 10 && score < 100 ? 0.01
        : Math.pow(10, Math.floor(Math.log10(score)) - 3);
    return Math.rint(score / unit) * unit;
"""  # to 4 significant digits: more is noise that differs between engines, and would hide the order by time
_ORDER: Mapping[str, list[Any]] = {
    "relevance": [
        {"_script": {"type": "number", "order": "desc", "script": {"source": _ROUNDED}}},
        {"published_us": {"order": "desc", "missing": "_last"}},
        {"id": "asc"},
        "_score",  # parts none, but without it the server computes no scores, or each of the page's a second time
    ],
    "newest": [{"published_us": {"order": "desc", "missing": "_last"}}, {"id": "asc"}],
    "oldest": [{"published_us": {"order": "asc", "missing": "_last"}}, {"id": "asc"}],
}
_TYPES = {"relevance": (float, int, str), "newest": (int, str)}  # of the values that a page begins after


class Searches:
    """Of the stories in one index, which is the name to read from."""

    def __init__(self, server: Server, index: str) -> None:
        self._server = server
        self._index = index
        self._states = States(server, index)

    def search(self, search: Search) -> IndexResponse:
        """As in the protocol. The pages of a search by score look at the state that the first one saw. If they come too
        late for that, they look at the present one."""
        body = _body(search)
        after, state = _position(search)
        if after and search.limit > 0:
            body["search_after"] = after
        elif _is_by_score(search) and search.limit > 0:
            state = self._states.begin()
        found = self._found(body, state)
        if state and _from_here(search, found) <= search.limit - search.lookahead:
            self._states.end(state)
            return _answer(search, found, "")
        return _answer(search, found, found.get("pit_id", ""))  # the server may give the same state another id

    def top_values(
        self,
        query: Node,
        field: AggregationField,
        limit: int,
        periods: Sequence[datetime] = (),
        *,
        deduplicated: bool = True,
    ) -> tuple[ValueBucket, ...]:
        """As in the protocol."""
        size = min(limit, MAX_BUCKETS)
        if size <= 0:
            return ()
        each: dict[str, Query] = {
            "first": {"min": {"field": "published_us"}},
            "last": {"max": {"field": "published_us"}},
            **_over(periods),
        }
        asked = {"tally": _facet("authors" if field == "author" else field, size) | {"aggs": each}}
        counted = without_copies(compiled(query)) if deduplicated else compiled(query)
        found = self._server.search({"query": counted, "size": 0, "aggs": asked}, self._index)
        return tuple(map(_tally, found["aggregations"]["tally"]["buckets"]))

    def top_clusters(self, query: Node, limit: int) -> tuple[ClusterBucket, ...]:
        """As in the protocol."""
        sites = {"cardinality": {"field": "site", "precision_threshold": _EXACT}}
        asked = {"clusters": _facet("cluster", MAX_BUCKETS) | {"aggs": {"sites": sites}}}
        found = self._server.search({"query": compiled(query), "size": 0, "aggs": asked}, self._index)
        buckets = found["aggregations"]["clusters"]["buckets"]
        spreads = (ClusterBucket(str(one["key"]), one["doc_count"], one["sites"]["value"]) for one in buckets)
        return tuple(rank_clusters(spreads))[: max(0, limit)]

    def timeline(self, query: Node, periods: Sequence[datetime]) -> tuple[int, ...]:
        """As in the protocol."""
        asked = _over(periods)
        if not asked:
            return ()
        found = self._server.search({"query": without_copies(compiled(query)), "size": 0, "aggs": asked}, self._index)
        return _counts(found["aggregations"])

    def scan(self, query: Node) -> Iterator[Story]:
        """As in the protocol."""
        body = {"query": compiled(query), "sort": _ORDER["oldest"], "size": SLICE, "track_total_hits": False}
        return map(mapping.story, self._sources(body))

    def scan_fields(self, query: Node, fields: Sequence[str]) -> Iterator[Mapping[str, Any]]:
        """As in the protocol."""
        if CLAIM_FIELDS.intersection(fields):
            return select_fields(self.scan(query), fields)
        body = {"query": compiled(query), "sort": _ORDER["oldest"], "size": SLICE, "track_total_hits": False}
        return self._sources(body | {"_source": [*fields]})

    def _sources(self, body: dict[str, Any]) -> Iterator[Mapping[str, Any]]:
        slices = self._slices(body, self._states.begin())
        first = next(slices)  # begun, so that it lets the state go even if nobody asks for a story
        return chain(first, chain.from_iterable(slices))

    def _slices(self, body: dict[str, Any], state: str) -> Iterator[list[Mapping[str, Any]]]:
        latest = state
        try:
            while True:
                found = self._server.search(body | {"pit": {"id": latest, "keep_alive": f"{KEPT_S}s"}})
                latest, hits = found.get("pit_id", latest), found["hits"]["hits"]
                yield [hit["_source"] for hit in hits]
                if len(hits) < SLICE:
                    return
                body = body | {"search_after": hits[-1]["sort"]}
        finally:
            self._states.end(state)

    def _found(self, body: dict[str, Any], state: str) -> Found:
        if state:
            try:
                return self._server.search(body | {"pit": {"id": state, "keep_alive": f"{KEPT_S}s"}}, is_usual=True)
            except StateGone:
                log.debug("a search goes on in the present state of the index")
        return self._server.search(body, self._index, is_usual=True)


def _body(search: Search) -> dict[str, Any]:
    query = compiled(search.query)
    counted = {
        "query": without_copies(query) if search.deduplicated else query,
        "size": 0,
        "track_total_hits": True,
        "aggs": {field: _facet(_FACETS[field]) for field in search.facets},
    }
    if search.limit <= 0:  # ordering the stories takes most of the time
        return counted
    ordered = counted | {
        "sort": _ORDER["relevance" if _is_by_score(search) else "newest"],
        "size": search.limit + (search.after is not None),  # one more tells whether there is another page
    }
    if search.deduplicated and not search.facets:  # of which a later filter would count the copies, too
        return ordered | {"query": query, "post_filter": NO_COPY}  # takes a third less time if thousands match
    return ordered


def _from_here(search: Search, found: Found) -> int:
    """How many stories there are from the beginning of the page on; of a later page at most one more than it shows."""
    return int(found["hits"]["total"]["value"]) if search.after is None else len(found["hits"]["hits"])


def _is_by_score(search: Search) -> bool:
    return search.sort == "relevance" and has_scores(search.query)


def _facet(field: str, size: int = FACET_SIZE) -> Query:
    order = [{"_count": "desc"}, {"_key": "asc"}]
    return {"terms": {"field": field, "size": size, "shard_size": size + SHARD_VALUES, "order": order}}


def _over(periods: Sequence[datetime]) -> dict[str, Query]:
    """What asks for the stories in each period; nothing for none, which the server would refuse."""
    ranges = [
        {"key": str(number), "from": to_microseconds(start), "to": to_microseconds(end)}
        for number, (start, end) in enumerate(pairwise(periods))
    ]
    return {"over": {"range": {"field": "published_us", "ranges": ranges}}} if ranges else {}


def _counts(found: Found) -> tuple[int, ...]:
    over = {one["key"]: one["doc_count"] for one in found.get("over", {"buckets": ()})["buckets"]}
    return tuple(over[str(number)] for number in range(len(over)))


def _tally(bucket: Found) -> ValueBucket:
    first, last = (optional_datetime(bucket[name]["value"]) for name in ("first", "last"))
    return ValueBucket(str(bucket["key"]), bucket["doc_count"], first, last, _counts(bucket))


def _position(search: Search) -> tuple[list[Any], str]:
    """The sort values that the page begins after, none for the first; the state that it looks at, empty for none."""
    given = decode_cursor(search)
    if given is None:
        return [], ""
    expected = (*_TYPES[search.sort], str)
    is_by_score = _is_by_score(search)
    has_score = search.sort == "relevance"
    if (
        len(given) != len(expected)
        or not all(map(isinstance, given, expected))
        or (has_score and not is_by_score and given[0])
    ):
        raise BadInput("the cursor is not of this index; ask for the first page again")
    *after, state = given
    if is_by_score:
        return [*after, 0], str(state)  # 0 for `_score`, which is never compared, as no two stories have the same id
    return after[1:] if has_score else after, str(state)


def _answer(search: Search, found: Found, state: str) -> IndexResponse:
    hits = found["hits"]["hits"]
    shown = hits[: search.limit]
    facets = tuple(
        Facet(field, tuple((str(one["key"]), one["doc_count"]) for one in found["aggregations"][field]["buckets"]))
        for field in search.facets
    )
    is_by_score = _is_by_score(search)
    given = tuple(_hit(search, hit, state, is_by_score=is_by_score) for hit in shown)
    following = (
        encode_cursor(search, given[-1].sort_key) if given and _from_here(search, found) > search.limit else None
    )
    return IndexResponse(found["hits"]["total"]["value"], given, facets, following)


def _hit(search: Search, hit: Found, state: str, *, is_by_score: bool) -> Hit:
    score, *values = hit["sort"][:3] if is_by_score else (0.0, *hit["sort"][:2])
    place = (score, *values, state) if search.sort == "relevance" else (*values, state)
    found = Hit(mapping.story(hit["_source"]), score, sort_key=place)
    return highlight_hit(found, search.query) if search.highlighted else found
