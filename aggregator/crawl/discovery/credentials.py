"""The user name and password in the URL of a private feed. They stay in the spec, and travel only in a header."""

import re
from collections.abc import Iterable
from urllib.parse import urlsplit

from aggregator.utils.http_headers import basic_auth_headers

_CREDENTIALS = re.compile(r'(?<=://)([^/\s<>"]*)@')


def strip_credentials(text: str) -> str:
    """Return the text with the user name and password removed from each URL in it."""
    return _CREDENTIALS.sub("", text)


def with_credentials(url: str, source_urls: Iterable[str]) -> str:
    """Return the URL with the user name and password of a source that has the same scheme, host and port, if any.

    The source with this very URL is preferred, because two feeds on one host may have different passwords.
    """
    protected = [source for source in source_urls if _CREDENTIALS.search(source)]
    for source in sorted(protected, key=lambda source: strip_credentials(source) != url):
        origin = _origin(strip_credentials(source))
        if origin and origin == _origin(url):
            return url.replace("://", f"://{_CREDENTIALS.findall(source)[0]}@", 1)
    return url


def authorization_headers(url: str) -> dict[str, str]:
    """Return the Authorization header for the user name and password in a URL, or an empty dict if it has none."""
    match = _CREDENTIALS.match(url, url.find("://") + len("://"))
    if match is None:
        return {}
    user, _, password = match[1].partition(":")
    return basic_auth_headers(user, password)


def _origin(url: str) -> tuple[str, str] | None:
    try:
        parts = urlsplit(url)
    except ValueError:
        return None
    return parts.scheme, parts.netloc.lower()
