"""Parses the X-Robots-Tag header, whose directives apply to all crawlers or to a named one."""

import re
from collections.abc import Iterable

from aggregator.fetch.identity import PRODUCT

NAME = "x-robots-tag"
_AGENT_PREFIX = re.compile(r"\s*(?!unavailable_after\b|max-)([\w.-]+)\s*:", re.IGNORECASE)  # "examplebot: noindex"
_NOINDEX_DIRECTIVES = ("noindex", "none")


def join_headers(values: Iterable[str]) -> str:
    """Combine repeated headers. Those for all crawlers go first, so that they do not fall under a crawler's name."""
    return ", ".join(sorted(values, key=lambda value: bool(_AGENT_PREFIX.match(value))))


def forbids_index(value: str) -> bool:
    """Return whether an X-Robots-Tag header asks all crawlers, or this one, not to index the page."""
    applies_to_us = True
    for directive in value.split(","):
        if prefix := _AGENT_PREFIX.match(directive):
            applies_to_us = prefix[1].lower() == PRODUCT.lower()
            directive = directive[prefix.end() :]
        if applies_to_us and directive.strip().lower() in _NOINDEX_DIRECTIVES:
            return True
    return False
