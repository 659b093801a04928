"""Recognises the key in the URL of a private feed, so that a saved check can leave it out."""

import re
from collections.abc import Iterable
from urllib.parse import quote, unquote, urlsplit

PLACEHOLDER = "removed"
MIN_SECRET_CHARS = 6  # a shorter key or password would be found in any text
_KEY_NAME = re.compile(r"(?i)(?:key|token|secret|auth|pass|password|sig|signature)$")
_RANDOM = re.compile(r"(?i)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|(?=[a-z]*\d)[a-z0-9]{16,}")


def find_feed_keys(source_urls: Iterable[str]) -> dict[str, str]:
    """Return the replacement for each spelling of the keys in these URLs, the longest first.

    A key is a parameter with a name such as `key` or `token`, or a parameter or a part of the path that looks random.
    """
    replacements = {}
    keys: list[str] = []
    for url in source_urls:
        parts = urlsplit(url)
        keys += filter(_RANDOM.fullmatch, re.split(r"[/.]", parts.path))
        for parameter in parts.query.split("&"):
            name, _, value = parameter.partition("=")
            if value and _KEY_NAME.search(name):
                replacements[parameter] = f"{name}={PLACEHOLDER}"
                keys.append(value)
            elif _RANDOM.search(value or name):
                keys.append(value or name)
    for key in keys:
        if len(key) >= MIN_SECRET_CHARS:
            replacements |= dict.fromkeys((key, unquote(key), quote(unquote(key), safe="")), PLACEHOLDER)
    return {text: replacements[text] for text in sorted(replacements, key=len, reverse=True)}
