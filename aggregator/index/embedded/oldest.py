"""Finds the oldest matches, with undated stories last and ties by id.

That is not simply the reverse of the indexed `recency_key`. So matches get an age key, in which only the time is
reversed. As with a `recency_key`, the greatest comes first.
"""

from tantivy import FieldType, Occur, Query

from aggregator.index.embedded.fulltext import ID_MASK, TANTIVY_SCHEMA, FulltextMatch, FulltextSnapshot
from aggregator.index.embedded.fulltext_query import newer_than, not_newer_than

_UNDATED = 0  # the time part of the key of a story without a date


def find_oldest(snapshot: FulltextSnapshot, query: Query, limit: int) -> tuple[int, list[FulltextMatch]]:
    """Return the number of matches, and the oldest of them, unsorted. Their `recency` is an age key."""
    total, matches = snapshot.least_recent(query, limit)
    if total > limit:
        matches = _choose_oldest(snapshot, query, matches)
    return total, [FulltextMatch(match.row, match.score, _reverse_time(match.recency)) for match in matches]


def _choose_oldest(snapshot: FulltextSnapshot, query: Query, least_recent: list[FulltextMatch]) -> list[FulltextMatch]:
    """Return as many of the oldest matches as *least_recent* has, in which undated stories come first."""
    limit, dated = len(least_recent), least_recent
    if _time_part(least_recent[0].recency) == _UNDATED:
        _, dated = snapshot.least_recent(newer_than(query, _UNDATED + ID_MASK), limit)
    # Where the limit falls among stories with the same time, those with the first ids are needed.
    last_time = _time_part(dated[-1].recency) if len(dated) == limit else _UNDATED
    earlier = [match for match in dated if _time_part(match.recency) != last_time]
    at_last_time = _restrict(query, _with_recency(last_time, last_time + ID_MASK))
    _, last = snapshot.newest(at_last_time, limit - len(earlier))
    return earlier + last


def not_older_than(query: Query, age_key: int) -> Query:
    """Restrict a query to stories whose age key is at most *age_key*."""
    recency = _reverse_time(age_key)
    time = _time_part(recency)
    if time == _UNDATED:
        return not_newer_than(query, recency)
    later = newer_than(Query.all_query(), time + ID_MASK)
    ranges = (_with_recency(time, recency), later, _with_recency(_UNDATED, _UNDATED + ID_MASK))
    return _restrict(query, *ranges)


def _with_recency(least: int, greatest: int) -> Query:
    return Query.range_query(TANTIVY_SCHEMA, "recency", FieldType.Integer, least, greatest)


def _restrict(query: Query, *ranges: Query) -> Query:
    in_any = Query.boolean_query([(Occur.Should, part) for part in ranges])
    return Query.boolean_query([(Occur.Must, query), (Occur.Must, in_any)])


def _reverse_time(key: int) -> int:
    """Turn a `recency_key` into an age key, or the other way round."""
    time = _time_part(key)
    return key if time == _UNDATED else 2**63 - time + (key & ID_MASK)


def _time_part(key: int) -> int:
    return key & ~ID_MASK
