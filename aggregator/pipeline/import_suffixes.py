"""Removes what news APIs append to a story: the outlet after its headline, and a count after its shortened text."""

import re
from urllib.parse import urlsplit

from aggregator.attribution import outlets
from aggregator.model import Story
from aggregator.text.printable import comparison_key
from aggregator.text.urls import site_of

MAX_SUFFIX_CHARS = 150

_SEPARATOR = re.compile(r" [-–—|] ")
_OMITTED_CHARS = re.compile(r"\[\+?\d+ chars\]\Z")  # NewsAPI writes the plus sign, and GNews doesn't


def strip_outlet(title: str, story: Story) -> str:
    """Return a title without the name of the story's own outlet at its end. Any other name is a part of the title."""
    separators = list(_SEPARATOR.finditer(title, max(1, len(title) - MAX_SUFFIX_CHARS)))
    if not separators:
        return title
    names = _outlet_keys(story)
    for separator in reversed(separators):
        if _name_key(title[separator.end() :]) in names:
            title = title[: separator.start()]
    return title


def strip_omitted_count(body: str) -> str:
    """Return a text without a final "[+2345 chars]". The ellipsis before it stays, to show that the text goes on."""
    count = _OMITTED_CHARS.search(body)
    return body[: count.start()].rstrip() if count else body


def _outlet_keys(story: Story) -> set[str]:
    """Return the names of a story's outlet: the one in the record, its domain, and those that we know for that."""
    domain = site_of(story.canonical_url)
    host = urlsplit(story.url).hostname or ""
    names = [story.site, host, domain, domain.partition(".")[0]]
    if outlet := outlets.load().find_by_url(story.canonical_url):
        names += [name.text for name in outlet.names]
    return set(map(_name_key, names)) - {""}


def _name_key(name: str) -> str:
    return comparison_key(name).removeprefix("the")
