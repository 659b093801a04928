"""Reads an address that was pasted from a browser as the value of `site:`."""

import re

PATH_NOTE = "The path in the address of a site is ignored, so the whole outlet is searched."
SITE_ALIASES = ("source", "outlet", "publisher", "domain")

# Only "site:" may have a space after it, because "Source: URL" is how a pasted text cites a story.
_GAP = re.compile(r"(?<=\bsite:) (?=https?://)", re.IGNORECASE)
_FIELD = re.compile(rf"\b(?:site|{'|'.join(SITE_ALIASES)}):(?:\([^()]*\)|[^\s()]+)", re.IGNORECASE)
_ADDRESS = re.compile(
    r"""https?://(?P<host>[\w.:-]+)(?P<folder>/[\w%@-]+)?(?:(?!,https?:)[^\s"'’()])*""", re.IGNORECASE
)
_PATH = re.compile(r"\.[\w-]+(?::\d+)?/[\w%@-]")


def shorten_site_addresses(query: str) -> str:
    """Return the query with each URL after `site:` as one term, which has its host and the start of its path."""
    return _FIELD.sub(lambda field: _ADDRESS.sub(_shorten, field[0]), _GAP.sub("", query))


def has_path(site: str) -> bool:
    """Return whether the name of a site is an address with a path, such as "quay.example/showbiz"."""
    return _PATH.search(site) is not None


def _shorten(address: re.Match[str]) -> str:
    return address["host"].replace(":", r"\:") + (address["folder"] or "")
