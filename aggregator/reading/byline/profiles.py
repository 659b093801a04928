"""Finds the URLs of the authors' profile pages."""

from collections.abc import Collection, Iterator, Mapping
from itertools import chain
from urllib.parse import urlsplit

from aggregator.reading.byline.authors import parse_names
from aggregator.reading.byline.declared import PROFILE_URL
from aggregator.reading.byline.printed import is_author_markup
from aggregator.reading.page import Reading
from aggregator.utils.printable import comparison_key
from aggregator.utils.urls import join_url, site_of

MAX_URL_CHARS = 2000


def find_profile_urls(reading: Reading, names: Collection[str]) -> Mapping[str, str]:
    """Return the URL of each author's profile page on the story's site, by name.

    Authors without one are left out. A URL in the metadata is preferred to a link.
    """
    page_url = reading.page.url
    if not names or "://" not in page_url:
        return {}
    remaining = {comparison_key(name): name for name in names}
    urls: dict[str, str] = {}
    for key, href in chain(_declared_profiles(reading), _linked_profiles(reading, set(remaining))):
        if key not in remaining:
            continue
        url = join_url(page_url, href).partition("#")[0]
        is_own_page = urlsplit(url).path.strip("/") != "" and url != page_url and len(url) <= MAX_URL_CHARS
        if is_own_page and site_of(url) == site_of(page_url):
            urls[remaining.pop(key)] = url
            if not remaining:
                break
    return urls


def _declared_profiles(reading: Reading) -> Iterator[tuple[str, str]]:
    for author in reading.structured.authors:
        if author.url:
            yield from ((comparison_key(name), author.url) for name in parse_names(author.value))


def _linked_profiles(reading: Reading, name_keys: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield the name key and href of each link to an author's page whose text is one of the names."""
    initials = {key[:1] for key in name_keys}  # rules out most links cheaply
    for link in reading.tree.iter("a"):
        text = (link.text_content() if len(link) else link.text or "").lstrip()
        if text[:1].lower() not in initials or (key := comparison_key(text)) not in name_keys:
            continue
        href = link.get("href") or ""
        if PROFILE_URL.search(href) or is_author_markup(link):
            yield key, href
