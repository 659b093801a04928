"""Searches for a pasted URL. That of a story finds the story, and that of a home page the outlet's stories."""

import re

from aggregator.index import Index, Search
from aggregator.index.query.addresses import protect_addresses
from aggregator.index.query.nodes import Exact, any_of, match_ids
from aggregator.index.query.parser import ParsedQuery
from aggregator.index.query.site_addresses import shorten_site_addresses
from aggregator.search.sites import find_sites
from aggregator.utils.urls import BadUrl, canonical, story_id

_PUNCTUATION = " \t\r\n<>()[]\"'“”,;.!?"  # may surround a URL in a text or a mail
_FULL_URL = re.compile(r"https?://[^\s/<>\"]+/[^\s<>\"]+", re.IGNORECASE)
_URL_WITHOUT_SCHEME = re.compile(r"[\w-]+(?:\.[\w-]+)+(?::\d+)?/\S+")
_HOME_PAGE = re.compile(r"(?:https?://|www\.)[\w.-]+(?::\d+)?/?|[\w-]+\.[a-z]{2,}", re.IGNORECASE)


def contains_url(text: str) -> bool:
    """Return whether the text contains the URL of a page, or is such a URL without "https://"."""
    return bool(_find_urls(text))


def parse_url_query(text: str, index: Index) -> ParsedQuery | None:
    """Build the query for the stories at the URLs in a text, or for an outlet's stories if it is a home page.

    Return None if the text has no URL.
    """
    if not (pasted_urls := _find_urls(text)):
        return _parse_home_page(text.strip(_PUNCTUATION), index)
    try:
        urls = {canonical(f"{scheme}://{url}") for url in pasted_urls for scheme in ("https", "http")}
    except BadUrl:
        return None
    ids = {story_id(url) for url in urls}
    ids |= {record.story for record in index.get_pages(tuple(urls)) if record and record.story}
    stored_ids = {story.id for story in index.get(tuple(ids)) if story}
    notes = () if stored_ids else ("No story of this address is stored.",)
    return ParsedQuery(match_ids(sorted(ids | stored_ids)), notes)


def _find_urls(text: str) -> list[str]:
    """Return the URLs in a text, without the scheme. One after `site:` or `url:` is a filter, and is left out."""
    text = shorten_site_addresses(protect_addresses(text))
    pasted_urls = [url.rstrip(_PUNCTUATION).partition("://")[2] for url in _FULL_URL.findall(text)]
    bare = text.strip(_PUNCTUATION)
    return pasted_urls or ([bare] if _URL_WITHOUT_SCHEME.fullmatch(bare) else [])


def _parse_home_page(home: str, index: Index) -> ParsedQuery | None:
    if not _HOME_PAGE.fullmatch(home):
        return None
    node = any_of(Exact("site", site) for site in find_sites(index, home))
    return ParsedQuery(node) if index.search(Search(node, limit=0, deduplicated=False)).total else None
