"""Builds pages that differ from the index's order: with one story for each event, or with chosen stories first."""

from base64 import b85decode, b85encode
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from hashlib import blake2b
from itertools import batched
from typing import Self

from aggregator.errors import BadInput
from aggregator.index import Hit, Index, IndexResponse, Search
from aggregator.index.base import SortKey
from aggregator.index.cursor import decode_cursor, encode_cursor
from aggregator.index.highlight import highlight_hit
from aggregator.index.query.nodes import And, Not, match_events, wanted_values
from aggregator.search.ranking.current import MAX_LEAD_GAP
from aggregator.search.ranking.describe import latest_account

MIN_BATCH = 10  # stories that a follow-up query asks for
MAX_EXTRA_HITS = 40  # fetched beyond the page size, so that one query is enough for most pages
MAX_QUERIES = 12  # for one page; each excludes the events that were already found
MIN_SCORE_SHARE = 0.95  # with this share of the best score, an earlier story may represent its event
MAX_REMEMBERED_EVENTS = 500  # events of earlier pages that are not shown again; they take 4 KB of the cursor
_CURSOR_TAG = "event"  # marks a cursor of this module
_LEADING_TAG = "leading"  # and one whose pages have had only leading hits; its sort key is an `IndexResponse.start`
_HASH_BYTES = 4  # bytes for an event in a cursor; one in eight million is mistaken for one of 500 others


@dataclass(frozen=True, slots=True)
class _Cursor:
    """Where a page starts. It remembers the events shown, so none is repeated or lost if stories arrive meanwhile.

    after: the sort key of the last story that was read. shown_hashes: one for each event of the earlier pages.
    """

    tag: str = _CURSOR_TAG
    after: SortKey = ()
    shown_hashes: tuple[bytes, ...] = ()

    @classmethod
    def decode(cls, search: Search) -> Self:
        """Return the cursor of a search. Raises BadInput if it belongs to another search."""
        match decode_cursor(search):
            case None:
                return cls()
            case (str() as tag, str() as hashes, *after) if tag in (_CURSOR_TAG, _LEADING_TAG):
                with suppress(ValueError):
                    pieces = batched(b85decode(hashes), _HASH_BYTES, strict=False)
                    return cls(tag, tuple(after), tuple(map(bytes, pieces)))
        raise BadInput("the cursor does not belong to a search by event; ask for the first page of this one")

    def encode(self, search: Search, new_events: Iterable[str]) -> str:
        """Return the text of this cursor, which then remembers these events too."""
        hashes = [*self.shown_hashes, *map(_hash_event, new_events)][-MAX_REMEMBERED_EVENTS:]
        return encode_cursor(search, (self.tag, b85encode(b"".join(hashes)).decode(), *self.after))

    def continue_search(self, search: Search) -> Search:
        """Return the search for the stories that come after this cursor."""
        return replace(search, after=encode_cursor(search, self.after) if self.after else None)


@dataclass(slots=True)
class _PageDraft:
    """The hits of one page by event, while they are collected.

    cursor: moves on with each hit from the index. repeated: the events of earlier pages that were found again.
    is_full: an event was found for which the page has no room.
    """

    limit: int
    is_by_event: bool
    cursor: _Cursor
    events: dict[str, list[Hit]] = field(default_factory=dict)
    repeated: set[str] = field(default_factory=set)
    is_full: bool = False

    def add_leading(self, hits: Iterable[Hit]) -> None:
        """Add hits that are not in the index's order, and so don't move the cursor."""
        for hit in hits:
            if not self._add(hit):
                return

    def add_from_index(self, hits: Iterable[Hit]) -> None:
        """Add hits, up to the first one that belongs on the next page."""
        for hit in hits:
            if self.is_full or not self._add(hit):
                return
            self.cursor = replace(self.cursor, tag=_CURSOR_TAG, after=hit.sort_key)

    def _add(self, hit: Hit) -> bool:
        """Return False if the hit belongs on the next page."""
        event = (self.is_by_event and hit.story.cluster) or hit.story.id
        if event in self.events:
            self.events[event].append(hit)
        elif event in self.repeated or _hash_event(event) in self.cursor.shown_hashes:
            self.repeated.add(event)
        elif len(self.events) < self.limit:
            self.events[event] = [hit]
        else:
            self.is_full = True
        return not self.is_full


class EventCollapser:
    """Asks the index for one page with one story for each event. An event is ranked by its best story.

    is_by_event: if False, each story counts as an event of its own.
    has_leading: the caller has hits that come before those of the index.
    """

    def __init__(self, search: Search, *, is_by_event: bool = True, has_leading: bool = False) -> None:
        """Set up the collapser at the position that the search's cursor gives.

        Raises BadInput if the cursor belongs to another search.
        """
        self._search = search
        self._is_by_event = is_by_event
        self._start = _Cursor.decode(search)
        self.needs_leading = has_leading and (not self._start.after or self._start.tag == _LEADING_TAG)

    def first_query(self, candidates: int = 0) -> Search:
        """Return the first query for the index. Its answer goes to `page`.

        candidates: if `needs_leading`, the number of hits among which the caller wants to choose the leading ones.
        """
        limit = self._search.limit
        if self.needs_leading:  # they usually fill the page
            search = replace(self._search, limit=candidates, lookahead=max(0, candidates - limit), highlighted=False)
            return self._start.continue_search(search)
        search = self._build_query(_PageDraft(limit, self._is_by_event, self._start), wanted=limit)
        if self._is_by_event and any(wanted_values(search.query, "celebrity", "about")):
            # A person's newest stories are often all of one event. The extra event reveals a next page.
            return replace(search, first_events=limit + 1)
        return search

    def page(self, index: Index, answer: IndexResponse, leading: Iterable[Hit] = ()) -> IndexResponse:
        """Return the page. Its total and its facets count all stories.

        leading: hits that come before those of the index. Pass them if `needs_leading`.
        """
        start = replace(self._start, tag=_LEADING_TAG, after=answer.start) if self.needs_leading else self._start
        draft = _PageDraft(self._search.limit, self._is_by_event, start)
        draft.add_leading(leading)
        leading_events = [*draft.events]
        has_next_page = self._fill(draft, index, answer)

        hits = [
            found[0] if event in leading_events else _choose_representative(found)
            for event, found in draft.events.items()
        ]
        if self._search.highlighted:
            hits = [highlight_hit(hit, self._search.query) for hit in hits]
        remembered = draft.events if self._is_by_event else leading_events
        next_cursor = draft.cursor.encode(self._search, remembered) if has_next_page else None
        return replace(answer, hits=tuple(hits), next=next_cursor)

    def _fill(self, draft: _PageDraft, index: Index, answer: IndexResponse) -> bool:
        """Add the hits of the first answer, and ask for more while the page has room. Return whether any are left."""
        draft.add_from_index(answer.hits)
        has_only_counted = self.needs_leading and not answer.hits
        has_more = answer.total > 0 if has_only_counted else answer.next is not None
        is_only_page = answer.total <= draft.limit
        for _ in range(MAX_QUERIES - 1):
            if draft.is_full or not has_more:
                break
            search = self._build_query(draft, wanted=max(MIN_BATCH, draft.limit - len(draft.events)))
            batch = index.search(replace(search, facets=(), is_only_page=is_only_page))
            draft.add_from_index(batch.hits)
            has_more = batch.next is not None
        return draft.is_full or has_more

    def _build_query(self, draft: _PageDraft, wanted: int) -> Search:
        """Return a query for the stories after those already read, without the events already found."""
        query = self._search.query
        if self._is_by_event and (found := {*draft.events, *draft.repeated}):
            query = And((query, Not(match_events(sorted(found)))))
        limit = wanted + min(wanted, MAX_EXTRA_HITS)
        free_places = draft.limit - len(draft.events)
        search = replace(self._search, query=query, limit=limit, lookahead=limit - free_places, highlighted=False)
        return draft.cursor.continue_search(search)


def _choose_representative(hits: list[Hit]) -> Hit:
    """Choose the hit that represents an event: the earliest that scores nearly as well as the best.

    If a later story has overtaken its news, that one is chosen. Without scores, the first hit is chosen.
    """
    best = hits[0]
    if not best.score:
        return best
    candidates = [hit for hit in hits if hit.score >= MIN_SCORE_SHARE * best.score]
    earliest = min(candidates, key=lambda hit: hit.story.time)
    answers = {hit.story.id: hit for hit in hits if hit in candidates or hit.score > best.score - MAX_LEAD_GAP}
    return answers[latest_account(earliest.story, (hit.story for hit in answers.values())).id]


def _hash_event(event: str) -> bytes:
    return blake2b(event.encode(errors="replace"), digest_size=_HASH_BYTES).digest()
