"""Builds conditional request headers, and converts response headers for a `Page`."""

from scrapy.http import Response

from aggregator.fetch import robots_tag
from aggregator.model import PageRecord

INDEXED_OUTCOMES = frozenset({"new", "changed", "unchanged"})


def conditional_headers(record: PageRecord | None) -> dict[str, str]:
    """If-None-Match and If-Modified-Since for a URL. Empty if its body is needed even when it has not changed."""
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


def lower_headers(response: Response) -> dict[str, str]:
    """The headers with lower-case names. A repeated header has its last value, except X-Robots-Tag, which has all.

    The body has been decoded, so Transfer-Encoding is left out and Content-Length is corrected.
    """
    raw = {name.decode("latin-1").lower(): values for name, values in response.headers.items() if values}
    headers = {name: values[-1].decode("latin-1") for name, values in raw.items() if name != "transfer-encoding"}
    if "content-length" in headers:
        headers["content-length"] = str(len(response.body))
    if robots_tag.NAME in headers:
        headers[robots_tag.NAME] = robots_tag.join_headers(tag.decode("latin-1") for tag in raw[robots_tag.NAME])
    return headers
