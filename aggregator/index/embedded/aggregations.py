"""Builds tantivy's aggregation requests, and reads their results. All times are microseconds since 1970."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

_MAX_TERMS_BUCKETS = 10_000

DateStats = tuple[int | None, int | None, tuple[int, ...]]  # earliest, latest, stories per period


def terms_aggregation(field: str, **options: Any) -> dict[str, Any]:
    """Count the matches for each value of a field."""
    stored_field = "author_name" if field == "author" else field
    return {"terms": {"field": stored_field, "size": _MAX_TERMS_BUCKETS, "segment_size": _MAX_TERMS_BUCKETS, **options}}


def sorted_buckets(result: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the buckets of a terms aggregation, largest first, with ties sorted by value."""
    return sorted(result["buckets"], key=lambda bucket: (-bucket["doc_count"], bucket["key"]))


def date_aggregations(boundaries: Sequence[int]) -> dict[str, Any]:
    """Find the earliest and latest publication time, and count the matches between each two boundaries."""
    aggregations: dict[str, Any] = {"first": {"min": {"field": "published"}}, "last": {"max": {"field": "published"}}}
    ranges = [
        {"key": str(number), "from": start, "to": end} for number, (start, end) in enumerate(pairwise(boundaries))
    ]
    if ranges:
        aggregations["periods"] = {"range": {"field": "published", "ranges": ranges}}
    return aggregations


def parse_date_stats(results: dict[str, Any], boundaries: Sequence[int]) -> DateStats:
    """Read the results of `date_aggregations`."""
    per_period: tuple[int, ...] = ()
    if len(boundaries) > 1:
        counts = {bucket["key"]: int(bucket["doc_count"]) for bucket in results["periods"]["buckets"]}
        per_period = tuple(counts.get(str(number), 0) for number in range(len(boundaries) - 1))
    first, last = results["first"]["value"], results["last"]["value"]
    if first is None or last is None:
        return None, None, per_period
    return int(first), int(last), per_period
