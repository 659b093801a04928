"""Decides which site a page of another program's archive belongs to, and decodes its body."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from aggregator.fetch.failures import FetchError
from aggregator.fetch.transfer.decompress import inflate
from aggregator.model import Page
from aggregator.utils.urls import find_domain


class SiteFinder:
    """Finds the site in whose scope a URL is. Of several, that is the one with the narrowest scope.

    spiders: spider classes. Those that are not a `NewsSpider` are ignored.
    any_site: if true, a URL that is in no site's scope gets its domain as its site. Otherwise it is not wanted.
    """

    def __init__(self, spiders: Iterable[type], *, any_site: bool = False) -> None:
        self._any_site = any_site
        self._spiders_by_domain: dict[str, list[Any]] = defaultdict(list)  # so that most URLs cost one lookup
        # `__init__` is skipped, because only the class attributes are read, and it may need arguments or a crawler.
        specs: list[Any] = [object.__new__(spider) for spider in spiders if hasattr(spider, "is_in_scope")]
        for spider in sorted(specs, key=_narrowness, reverse=True):
            for domain in set(map(_without_port, spider.own_domains)):
                self._spiders_by_domain[domain].append(spider)

    def find(self, url: str) -> str:
        """Return the name of the site, or an empty string if the page is not wanted."""
        domain = find_domain(url)
        if not domain:
            return ""
        for spider in self._spiders_by_domain.get(_without_port(domain), ()):
            if spider.is_in_scope(url):
                return str(spider.name)
        return domain if self._any_site else ""


def decode_body(page: Page, max_bytes: int) -> Page:
    """Return the page with its body decompressed, as its Content-Encoding says.

    A broken or oversized body stays as it is. The pipeline then drops the page, because it is not HTML.
    """
    headers = dict(page.headers)
    encodings = headers.pop("content-encoding", "").split(",")
    try:
        body = inflate(page.body, max_bytes, tuple(encodings))
    except FetchError:
        return page
    return replace(page, body=body, headers=headers | {"content-length": str(len(body))})


def _narrowness(spider: Any) -> tuple[int, bool]:
    """Return a key to sort sites by. A subdomain is narrower than its domain, and a section than its host."""
    scope = spider.url_scope
    subdomain_depth = max((host.count(".") for host in scope.hosts), default=0)
    has_prefix = any(path != "/" for _, path in scope.prefixes)
    has_paths = bool(scope.sections or spider.sections or spider.allow or has_prefix)
    return subdomain_depth, has_paths


def _without_port(domain: str) -> str:
    host, _, port = domain.rpartition(":")
    return host if port.isdecimal() else domain
