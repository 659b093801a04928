"""Builds pages that differ from the index's order: with one story for each event, or with chosen stories first."""

from base64 import b85decode, b85encode
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from hashlib import blake2b

from aggregator.errors import BadInput
from aggregator.index import Hit, Index, IndexResponse, Search
from aggregator.index.base import SortKey
from aggregator.index.cursor import decode_cursor, encode_cursor
from aggregator.index.highlight import highlight_hit
from aggregator.index.query.nodes import And, Exact, Not, any_of, wanted_values
from aggregator.search.ranking.current import MAX_LEAD_GAP
from aggregator.search.ranking.describe import latest_account

MIN_BATCH = 10  # stories that a follow-up query asks for
MAX_EXTRA_HITS = 40  # fetched beyond the page size, so that one query is enough for most pages
MAX_QUERIES = 12  # for one page; each excludes the events that were already found
MIN_SCORE_SHARE = 0.95  # with this share of the best score, an earlier story may represent its event
MAX_REMEMBERED_EVENTS = 500  # events of earlier pages that are not shown again; they take 4 KB of the cursor
_CURSOR_TAG = "event"  # marks a cursor of this class
_LEADING_TAG = "leading"  # and one whose pages have had only leading hits; its sort key is an `IndexResponse.start`
_HASH_BYTES = 4  # bytes for an event in a cursor; one in eight million is mistaken for one of 500 others


class EventCollapser:
    """Builds one page with one story for each event. An event is ranked by its best story.

    search: its `after` is a cursor of this class, which holds a short hash of each event that was shown. So no event is
        repeated or lost when stories arrive between pages.
    is_by_event: if False, each story counts as an event of its own.
    has_leading: the caller has hits that come before those of the index.
    """

    def __init__(self, search: Search, *, is_by_event: bool = True, has_leading: bool = False) -> None:
        """Raises BadInput if the cursor belongs to another search."""
        self._search = search
        self._is_by_event = is_by_event
        self._tag, self._after, self._shown_hashes = _decode_cursor(decode_cursor(search))
        self.needs_leading = has_leading and (not self._after or self._tag == _LEADING_TAG)
        self._events: dict[str, list[Hit]] = {}
        self._repeated: set[str] = set()  # events of earlier pages that were found again
        self._is_full = False

    def first_query(self, candidates: int = 0) -> Search:
        """The first query for the index. Its answer goes to `page`.

        candidates: if `needs_leading`, the number of hits among which the caller wants to choose the leading ones.
        """
        if self.needs_leading:  # they usually fill the page
            spare = max(0, candidates - self._search.limit)
            search = replace(self._search, limit=candidates, lookahead=spare, after=None, highlighted=False)
            return self._continue(search)
        search = self._build_query(self._search.limit)
        if self._is_by_event and any(wanted_values(search.query, "celebrity", "about")):
            # A person's newest stories are often all of one event. The extra event reveals a next page.
            return replace(search, first_events=self._search.limit + 1)
        return search

    def page(self, index: Index, answer: IndexResponse, leading: Iterable[Hit] = ()) -> IndexResponse:
        """The page. Its total and its facets count all stories.

        leading: hits that come before those of the index. Pass them if `needs_leading`.
        """
        if self.needs_leading:
            self._tag, self._after = _LEADING_TAG, answer.start
        for hit in leading:
            if not self._add(hit):
                break
        leading_events = [*self._events]
        self._collect(() if self._is_full else answer.hits)
        has_more = answer.total > 0 if self.needs_leading and not answer.hits else answer.next is not None
        is_only_page = answer.total <= self._search.limit
        query_count = 1
        while not self._is_full and has_more and query_count < MAX_QUERIES:
            wanted = max(MIN_BATCH, self._search.limit - len(self._events))
            batch = index.search(replace(self._build_query(wanted), facets=(), is_only_page=is_only_page))
            query_count += 1
            self._collect(batch.hits)
            has_more = batch.next is not None
        hits = (
            found[0] if event in leading_events else _choose_representative(found)
            for event, found in self._events.items()
        )
        remembered = self._events if self._is_by_event else leading_events
        next_cursor = self._next_cursor(remembered) if self._is_full or has_more else None
        shown = (highlight_hit(hit, self._search.query) if self._search.highlighted else hit for hit in hits)
        return replace(answer, hits=tuple(shown), next=next_cursor)

    def _build_query(self, wanted: int) -> Search:
        """A query for the stories after those already read, excluding the events already found."""
        found = sorted({*self._events, *self._repeated}) if self._is_by_event else ()
        found_events = [Exact("cluster", event) for event in found]
        query = And((self._search.query, Not(any_of(found_events)))) if found_events else self._search.query
        limit = wanted + min(wanted, MAX_EXTRA_HITS)
        spare = limit - (self._search.limit - len(self._events))
        search = replace(self._search, query=query, limit=limit, lookahead=spare, after=None, highlighted=False)
        return self._continue(search)

    def _continue(self, search: Search) -> Search:
        return replace(search, after=encode_cursor(search, self._after)) if self._after else search

    def _collect(self, hits: Iterable[Hit]) -> None:
        """Collect hits, up to the first event that belongs on the next page."""
        for hit in hits:
            if not self._add(hit):
                return
            self._tag, self._after = _CURSOR_TAG, hit.sort_key

    def _add(self, hit: Hit) -> bool:
        """Returns False if the hit belongs on the next page."""
        event = (self._is_by_event and hit.story.cluster) or hit.story.id
        if event in self._events:
            self._events[event].append(hit)
        elif event in self._repeated or _hash_event(event) in self._shown_hashes:
            self._repeated.add(event)
        elif len(self._events) < self._search.limit:
            self._events[event] = [hit]
        else:
            self._is_full = True
        return not self._is_full

    def _next_cursor(self, events: Iterable[str]) -> str:
        shown = [*self._shown_hashes, *map(_hash_event, events)][-MAX_REMEMBERED_EVENTS:]
        return encode_cursor(self._search, (self._tag, b85encode(b"".join(shown)).decode(), *self._after))


def _choose_representative(hits: list[Hit]) -> Hit:
    """The earliest story that scores nearly as well as the best, unless overtaken. Without scores, the first hit."""
    best = hits[0]
    if not best.score:
        return best
    candidates = [hit for hit in hits if hit.score >= MIN_SCORE_SHARE * best.score]
    earliest = min(candidates, key=lambda hit: hit.story.time)
    answers = {hit.story.id: hit for hit in hits if hit in candidates or hit.score > best.score - MAX_LEAD_GAP}
    return answers[latest_account(earliest.story, (hit.story for hit in answers.values())).id]


def _decode_cursor(sort_key: SortKey | None) -> tuple[str, SortKey, list[bytes]]:
    """The tag, the sort key at which the page starts, and the hashes of earlier events."""
    match sort_key:
        case None:
            return _CURSOR_TAG, (), []
        case (str() as tag, str() as hashes, *values) if tag in (_CURSOR_TAG, _LEADING_TAG):
            with suppress(ValueError):
                shown = b85decode(hashes)
                offsets = range(0, len(shown), _HASH_BYTES)
                return tag, tuple(values), [shown[offset : offset + _HASH_BYTES] for offset in offsets]
    raise BadInput("the cursor does not belong to a search by event; ask for the first page of this one")


def _hash_event(event: str) -> bytes:
    return blake2b(event.encode(errors="replace"), digest_size=_HASH_BYTES).digest()
