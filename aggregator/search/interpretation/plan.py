"""Parses the text and the cursor of a request."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import cache, partial

from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Exact, Node, all_of, wanted_values
from aggregator.index.query.parser import MAX_QUERY_CHARS
from aggregator.index.query.periods import find_period, is_long
from aggregator.search.interpretation.parsing import TypedQuery, find_typed_phrase, parse_user_query
from aggregator.search.meaning import SideReading
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.results import SearchRequest
from aggregator.search.top_events import asks_for_top_news
from aggregator.search.words.times import split_time
from aggregator.search.words.titles import PrintedPhrase

# Seconds since 1970, whether the first page took the query for a phrase or a title, and the cursor for the index.
_CURSOR = re.compile(r"([0-9]{1,11})([pt]?)\.(.+)", re.DOTALL)
# Seen from then, no story is recent. Cursors ignore times, so they stay valid, as they wouldn't without those scores.
_FAR_FUTURE = datetime(2200, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class Plan:
    """A parsed request. search: its filters and paging, with the cursor for the index. now: what "news" refers to."""

    request: SearchRequest
    query: TypedQuery
    search: Search
    is_by_event: bool
    now: datetime
    is_stored_name: Callable[[str], bool]  # cached for all attempts
    parsed_at: datetime | None = None  # the time by the clock that has read its dates
    sides: Mapping[str, SideReading] = field(default_factory=dict)  # from `read_sides`

    @property
    def is_first_page(self) -> bool:
        return self.search.after is None

    @property
    def end_of_hour(self) -> datetime:
        return self.now + timedelta(hours=1)

    def looks_back(self, node: Node) -> bool:
        """Return whether age doesn't count for these words, because they or the filters name a long period."""
        may_look_back = self.request.looks_back and self.search.sort == "relevance" and not self.query.headline
        return may_look_back and is_long(find_period(self.with_filters(node)), self.parsed_at or self.now)

    def ages_from(self, node: Node) -> datetime:
        """Return the time from which the ages of stories are counted for these words."""
        return _FAR_FUTURE if self.looks_back(node) else self.now

    def with_filters(self, node: Node) -> Node:
        return all_of(node, self.search.query)

    def search_for(self, node: Node) -> Search:
        return replace(self.search, query=self.with_filters(self.query.ranked(node)))

    def cursor_for(self, index_cursor: str) -> str:
        return f"{int(self.now.timestamp())}{_mark(self.query.phrase)}.{index_cursor}"


def parse_request(
    request: SearchRequest, index: Index, lookup: Lookup, names: Callable[[], NameRecogniser], now: datetime
) -> Plan:
    present = lookup.when("now") if lookup.when and request.looks_back else None
    parsed_at = present[0] if present else now
    request = _reduce_to_period(request, lookup, parsed_at)
    query = parse_user_query(request.text, index, lookup, is_literal=request.is_literal)
    now, mark, after = _split_cursor(request.search.after, now)
    if not request.is_literal and after is None:
        query = query.with_phrase(find_typed_phrase(query, request.text, index, names))
    elif mark:  # headlines that have come since must not change the meaning
        query = query.with_phrase(PrintedPhrase(" ".join(request.text[:MAX_QUERY_CHARS].split()), mark == "t"))
    node = query.parsed.node
    wants_duplicates = not request.search.deduplicated or "copy" in wanted_values(node, "is")
    is_by_event = request.is_by_event and not wants_duplicates and not any(wanted_values(node, "cluster"))
    search = replace(request.search, after=after, deduplicated=not wants_duplicates)
    return Plan(request, query, search, is_by_event, now, cache(partial(_is_stored_name, index)), parsed_at)


def needs_top_order(request: SearchRequest, lookup: Lookup, now: datetime) -> bool:
    """Return whether a request searches for words such as "top stories", which the order "top" would answer."""
    as_asked = _reduce_to_period(request, lookup, now)
    as_top = _reduce_to_period(request.sorted_by("top"), lookup, now)
    return as_asked.text != as_top.text


def _reduce_to_period(request: SearchRequest, lookup: Lookup, now: datetime) -> SearchRequest:
    """Leave out words such as "top stories" if the ranking answers them, wherever the period is named."""
    if not request.looks_back or request.is_literal:
        return request
    timed = split_time(request.text, lookup.when)
    if not asks_for_top_news(timed.rest if timed else request.text):
        return request
    period = timed.between if timed else find_period(request.search.query)
    if is_long(period, now) or (timed and request.ranks_periods):
        return replace(request, text=timed.expression if timed else "")
    return request


def _split_cursor(after: str | None, now: datetime) -> tuple[datetime, str, str | None]:
    """Split a cursor into the hour of the first page's request, the `_mark` of its phrase, and the index's cursor.

    "News" refers to that hour, not to the exact time, so that a repeated request has the same results and cursor
    until new stories arrive. Raises BadInput if the text is not a cursor.
    """
    if after is None:
        return now.replace(minute=0, second=0, microsecond=0), "", None
    cursor = _CURSOR.fullmatch(after)
    if cursor is None:
        raise BadInput(f"{after[:80]!r} is not a cursor. Use `next` from the previous page")
    return datetime.fromtimestamp(int(cursor[1]), UTC), cursor[2], cursor[3]


def _is_stored_name(index: Index, text: str) -> bool:
    return index.search(Search(Exact("name", text), limit=0)).total > 0


def _mark(phrase: PrintedPhrase | None) -> str:
    if phrase is None:
        return ""
    return "t" if phrase.is_title else "p"
