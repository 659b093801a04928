"""The HTTP headers that both the crawler and the webhooks read or write."""

from base64 import b64encode
from datetime import UTC
from email.utils import parsedate_to_datetime
from urllib.parse import unquote_to_bytes


def retry_after_s(value: bytes | str | None, now_s: float) -> float | None:
    """Parse a Retry-After header, which has seconds or an HTTP date. None if it is invalid, 0 for a past date.

    now_s: seconds since 1970.
    """
    header = value.decode("latin-1") if isinstance(value, bytes) else value or ""
    text = header.strip()
    if text.isascii() and text.isdigit():
        return float(text[:9])
    try:
        date = parsedate_to_datetime(text)
        if date.tzinfo is None:  # the asctime format has no zone
            date = date.replace(tzinfo=UTC)
        return max(0.0, date.timestamp() - now_s)
    except ValueError, OverflowError:
        return None


def basic_auth_headers(user: str, password: str) -> dict[str, str]:
    """Return the Authorization header for a user name and a password that are percent-encoded, as in a URL."""
    credentials = b64encode(unquote_to_bytes(f"{user}:{password}")).decode()
    return {"Authorization": f"Basic {credentials}"}
