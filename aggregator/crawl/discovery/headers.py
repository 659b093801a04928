"""Builds conditional request headers, and decodes those of a response."""

from aggregator.model import PageRecord

INDEXED_OUTCOMES = frozenset({"new", "changed", "unchanged"})


def conditional_headers(record: PageRecord | None) -> dict[str, str]:
    """Return the If-None-Match and If-Modified-Since headers for the page of this record.

    The result is empty if the page's body is needed even when it has not changed.
    """
    if record is None or record.content_hash is None or record.outcome == "quarantined":
        return {}
    if record.story and (record.outcome not in INDEXED_OUTCOMES or _was_missing_last_time(record)):
        return {}  # a 304 would not tell whether the story is back
    headers = {"If-None-Match": record.etag, "If-Modified-Since": record.last_modified}
    return {name: value for name, value in headers.items() if value}


def _was_missing_last_time(record: PageRecord) -> bool:
    return bool(record.absences) and (record.checked is None or record.checked <= record.absences[-1].at)


def decode_header(header: bytes | None) -> str | None:
    """Return the header as text, or None if it is missing or empty."""
    return header.decode("latin-1") if header else None
