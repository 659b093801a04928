"""The index that needs no server: a record in SQLite, and tantivy's inverted index that follows it."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import datetime
from itertools import takewhile
from pathlib import Path
from typing import Any, TypeVar

from tantivy import Query

from aggregator.dedupe.clusterer import Clusterer
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index.base import (
    FACET_SIZE,
    MAX_BUCKETS,
    AggregationField,
    ClusterBucket,
    Facet,
    Hit,
    IndexCounts,
    IndexResponse,
    Search,
    ValueBucket,
    rank_clusters,
)
from aggregator.index.cursor import decode_cursor, encode_cursor
from aggregator.index.embedded.database import decode_stories
from aggregator.index.embedded.follower import Follower, is_full
from aggregator.index.embedded.fulltext import Found, Snapshot, rounded, sound
from aggregator.index.embedded.fulltext_query import compiled, newer, unfolded, up_to
from aggregator.index.embedded.record import Record
from aggregator.index.embedded.snapshots import Snapshots
from aggregator.index.embedded.whole import Whole
from aggregator.index.epoch import optional_datetime, to_microseconds
from aggregator.index.highlight import highlight_hit
from aggregator.index.old_verdicts import CLAIM_FIELDS, select_fields
from aggregator.model import Story
from aggregator.query.nodes import And, Between, Node, has_scores

_FIRST_LOOK = 32  # hits asked of tantivy at once; more only if those at the end are equal
_NEWEST = (64, 512)  # matching stories among which the newest of an equal score are looked for

T = TypeVar("T")
_Order = tuple[float, int, str]  # -score, -place, id: the least comes first
_Placed = tuple[tuple[float, int], Found]  # (-score, -place)
_Ranked = tuple[_Order, float, bytes]  # with the score, and the story as JSON


class EmbeddedIndex:
    """An `Index` in a folder, for any number of threads and processes of one machine.

    A write is in the record, on the disk, when it returns. Search finds it after `refresh()` or about a second.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        try:
            folder.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise IndexUnavailable(f"INDEX: {folder} cannot be made a folder: {error.strerror}") from error
        self._record = Record(folder / "record.sqlite")
        self._follower = Follower(folder, self._record)
        self._follower.check()
        self._whole = Whole(self._record, self._follower)
        self._snapshots = Snapshots()
        self._desk = Clusterer(self, self._record.places)
        self.cluster_pending = self._desk.cluster_pending
        self.get = self._record.get
        pages, register = self._record.pages, self._record.register
        self.get_pages, self.put_pages, self.delete_pages = pages.get_pages, pages.put_pages, pages.delete_pages
        self.due_pages, self.scan_pages = pages.due_pages, pages.scan_pages
        self.entry_kinds, self.list_entries, self.get_entry = (
            register.entry_kinds,
            register.list_entries,
            register.get_entry,
        )
        self.put_entry, self.delete_entry = register.put_entry, register.delete_entry

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        """See `Index.put`."""
        stored = self._record.put(stories)
        self._follower.wake_if_behind()
        return stored

    def load(self, stories: Sequence[Story]) -> None:
        """See `Index.load`."""
        self._record.load(stories)
        self._desk.invalidate_caches()
        self._follower.wake_if_behind()

    def retag(self, stories: Sequence[Story]) -> int:
        """See `Index.retag`."""
        changed = self._record.retag(stories)
        self._follower.wake_if_behind()
        return changed

    def regroup(self, clusters: Mapping[str, str], by: str = "") -> int:
        """See `Index.regroup`."""
        changed = self._record.regroup(clusters, by)
        self._desk.invalidate_caches()
        self._follower.wake_if_behind()
        return changed

    def delete(self, ids: Collection[str]) -> int:
        """See `Index.delete`."""
        deleted = self._record.delete(ids)
        self._desk.invalidate_caches()
        self._follower.wake_if_behind()
        return deleted

    def search(self, search: Search) -> IndexResponse:
        """See `Index.search`."""
        after, state = _position(search)
        kept = self._snapshots.get(state)
        return self._asked(search.query, lambda snapshot: self._answer(search, kept or snapshot, after))

    def top_values(
        self,
        query: Node,
        field: AggregationField,
        limit: int,
        periods: Sequence[datetime] = (),
        *,
        deduplicated: bool = True,
    ) -> tuple[ValueBucket, ...]:
        """See `Index.tally`."""
        borders = [to_microseconds(moment) for moment in periods]
        return self._asked(
            query, lambda snapshot: tuple(_tallies(query, field, limit, borders, snapshot, deduplicated=deduplicated))
        )

    def top_clusters(self, query: Node, limit: int) -> tuple[ClusterBucket, ...]:
        """See `Index.spread`."""
        return self._asked(query, lambda snapshot: _spread(query, limit, snapshot))

    def timeline(self, query: Node, periods: Sequence[datetime]) -> tuple[int, ...]:
        """See `Index.timeline`."""
        borders = [to_microseconds(moment) for moment in periods]
        counted = And((query, Between(min(periods), max(periods)))) if periods else query
        return self._asked(
            counted, lambda snapshot: snapshot.published(unfolded(compiled(query, snapshot)), borders)[2]
        )

    def scan(self, query: Node) -> Iterator[Story]:
        """See `Index.scan`."""
        return self._record.walk(self._rows(query))

    def scan_fields(self, query: Node, fields: Sequence[str]) -> Iterator[Mapping[str, Any]]:
        """See `Index.glance`."""
        if CLAIM_FIELDS.intersection(fields):
            return select_fields(self.scan(query), fields)
        return self._record.glance(self._rows(query), fields)

    def _rows(self, query: Node) -> list[int]:
        rows = self._whole.rows(query)
        return self._asked(query, lambda now: now.rows(compiled(query, now))) if rows is None else rows

    def change_token(self) -> str:
        """See `Index.state`."""
        self._follower.wake_if_behind()
        return " ".join(map(str, self._record.fulltext()))

    def counts(self) -> IndexCounts:
        """See `Index.counts`."""
        return self._record.counts(sum(map(_size_bytes, self.folder.rglob("*"))))

    def copy_to(self, file: Path) -> None:
        """Write a copy of the record as it is now, whatever is written meanwhile; the rest is made anew of it."""
        self._record.copy_to(file)

    def refresh(self) -> None:
        """See `Index.refresh`."""
        self._desk.cluster_pending()
        self._follower.refresh()

    def close(self) -> None:
        """See `Index.close`."""
        self._follower.close()
        self._snapshots = Snapshots()
        self._record.close()

    def _asked(self, query: Node, question: Callable[[Snapshot], T]) -> T:
        """The answer; from another inverted index if this one cannot be read. Raises IndexBehind."""
        try:
            with sound():
                return question(self._whole.snapshot(query))
        except ValueError as error:
            if is_full(error):
                raise IndexUnavailable(f"INDEX: {self.folder}: the disk is full; make room") from error
            self._follower.start_over()
            return question(self._whole.snapshot(query))

    def _answer(self, search: Search, snapshot: Snapshot, after: _Order | None) -> IndexResponse:
        """New stories change all scores, so the pages of a search by them are of the state that the first one saw."""
        query = compiled(search.query, snapshot)
        query = unfolded(query) if search.deduplicated else query
        if search.limit <= 0 and not search.facets:
            return IndexResponse(snapshot.total(query), ())
        total, page = self._page(search, query, snapshot, after)
        shown = page[: max(0, search.limit)]
        counts = zip(search.facets, snapshot.facets(query, search.facets), strict=True)
        facets = tuple(Facet(name, tuple(values[:FACET_SIZE])) for name, values in counts)
        state = snapshot.id if _is_by_score(search) else ""
        if state and shown:
            self._snapshots.keep(snapshot)
        following = encode_cursor(search, (*shown[-1][0], state)) if shown and len(page) > len(shown) else None
        return IndexResponse(total, _hits(search, shown, state), facets, following)

    def _page(
        self, search: Search, query: Query, snapshot: Snapshot, after: _Order | None
    ) -> tuple[int, list[_Ranked]]:
        """How many match; one hit more than the page has, in order.

        tantivy is asked for more until no equal one can be missing.
        """
        is_by_score = _is_by_score(search)
        asked = up_to(query, -after[1]) if after and not is_by_score else query
        size = max(0, search.limit) + 1
        limit = max(_FIRST_LOOK, size)
        enough = size if after is None else limit
        while True:
            matching, found = (snapshot.best if is_by_score else snapshot.newest)(asked, limit, enough)
            places = sorted((_place(one), one) for one in found)
            if matching > limit == len(found):  # what is left out may be equal to the last
                border = places[-1][0][: 1 if is_by_score else 2]
                places = [one for one in places if one[0][: len(border)] < border]
                if is_by_score and after is None and len(places) < size and matching > _NEWEST[-1]:
                    places += _newest_of(border[0], size, query, snapshot)
            ranked = self._ranked([one for one in places if after is None or one[0] >= after[:2]], size, after)
            if matching <= enough or len(ranked) >= size:
                return (matching if asked is query else snapshot.total(query)), ranked[:size]
            enough = limit = 16 * limit

    def _ranked(self, places: list[_Placed], size: int, after: _Order | None) -> list[_Ranked]:
        """At least `size` of them after that one, if there are, with their ids to part those of the same place."""
        enough = size + sum(1 for one in places if after and one[0] == after[:2])
        last = places[:enough][-1][0] if places else None
        few = [*places[:enough], *takewhile(lambda one: one[0] == last, places[enough:])]
        texts = self._record.texts([found.row for _, found in few])
        there = ((place, found.score, *texts[found.row]) for place, found in few if found.row in texts)
        ranked = sorted(((*place, key), score, text) for place, score, key, text in there)
        return [hit for hit in ranked if after is None or hit[0] > after]


def _hits(search: Search, ranked: list[_Ranked], state: str) -> tuple[Hit, ...]:
    stories = decode_stories([text for *_, text in ranked])
    hits = (Hit(one, score, sort_key=(*order, state)) for one, (order, score, _) in zip(stories, ranked, strict=True))
    return tuple(highlight_hit(hit, search.query) if search.highlighted else hit for hit in hits)


def _tallies(
    query: Node, field: AggregationField, limit: int, borders: Sequence[int], snapshot: Snapshot, *, deduplicated: bool
) -> Iterator[ValueBucket]:
    counted = unfolded(compiled(query, snapshot)) if deduplicated else compiled(query, snapshot)
    for value, stories, first, last, over in snapshot.tallies(counted, field, min(limit, MAX_BUCKETS), borders):
        earliest = optional_datetime(first)
        yield ValueBucket(value, stories, earliest, earliest if last == first else optional_datetime(last), over)


def _spread(query: Node, limit: int, snapshot: Snapshot) -> tuple[ClusterBucket, ...]:
    counted = snapshot.spread(compiled(query, snapshot), MAX_BUCKETS)
    return tuple(rank_clusters(ClusterBucket(*one) for one in counted))[: max(0, limit)]


def _size_bytes(file: Path) -> int:
    try:
        return file.stat().st_size
    except FileNotFoundError:  # merged away since it was listed
        return 0


def _place(found: Found) -> tuple[float, int]:
    return -rounded(found.score), -found.place


def _newest_of(score: float, wanted: int, query: Query, snapshot: Snapshot) -> list[_Placed]:
    """The newest stories with this score (-score, as in a place), in order. None that is as new is missing.

    A prefix or a misspelt word gives thousands of stories the same score, and tantivy does not order these. wanted: how
    many stories are enough.
    """
    same: list[_Placed] = []
    for most in _NEWEST:
        _, newest = snapshot.newest(query, most)
        _, found = snapshot.best(newer(query, newest[-1].place), most)
        same = sorted((at, one) for at, one in ((_place(one), one) for one in found) if at[0] == score)
        if len(same) >= wanted:
            break
    return same


def _is_by_score(search: Search) -> bool:
    return search.sort == "relevance" and has_scores(search.query)


def _position(search: Search) -> tuple[_Order | None, str]:
    """What the page begins after, and the id of the state it is of; empty for the present one."""
    match decode_cursor(search):
        case None:
            return None, ""
        case (float() as score, int() as at, str() as key, str() as state) if -(2**63) < at <= 0:
            return (score, at, key), state
    raise BadInput("the cursor is not of this index; ask for the first page of this search")
