"""Tells outlets apart on platforms that host many of them."""

import re
from pathlib import Path
from urllib.parse import urlsplit

from aggregator.utils.urls import BadUrl, canonical, site_of
from aggregator.utils.wordlists import read_sections

_SECTIONS = read_sections(Path(__file__).with_suffix(".txt"))
BLOG_HOSTS = frozenset(_SECTIONS["one subdomain for each outlet"])
SHARED_HOSTS = frozenset(_SECTIONS["shared"]) | BLOG_HOSTS
_ACCOUNT_PATH = re.compile(r"/@[\w.-]")  # as on every Mastodon server


def outlet_domain(url: str) -> str:
    """Return the URL's registered domain, its whole host if it is on a blog platform, or "" if it is invalid."""
    try:
        domain = site_of(url)
        return urlsplit(canonical(url)).netloc if domain in BLOG_HOSTS else domain
    except BadUrl:
        return ""


def is_shared(url: str) -> bool:
    """Return whether the host's home page and sitemaps cover many outlets, and not only the one at this URL."""
    return outlet_domain(url) in SHARED_HOSTS or bool(_ACCOUNT_PATH.search(url))
