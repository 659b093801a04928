"""The scope of a site: the hosts and paths by which a URL is known to be one of its stories."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self
from urllib.parse import parse_qsl, unquote, urlsplit

from aggregator.crawl.discovery.platforms import is_shared, outlet_domain
from aggregator.utils.suffixes import registered_domain
from aggregator.utils.urls import BadUrl, canonical
from aggregator.utils.wordlists import read_sections

MIN_FOLDER_SHARE = 0.25  # of a source's stories; a rarer folder holds stories that were borrowed from another section
_WORDS = read_sections(Path(__file__).with_suffix(".txt"))
_GENERAL_WORD = re.compile("|".join(sorted(_WORDS["general"], key=len, reverse=True)))
_SELECTING_PARAMETERS = frozenset(_WORDS["selecting parameters"])
_FEED_HOST_WORDS = frozenset(_WORDS["feed hosts"])
_LETTERS = re.compile(r"[^\W\d_]+")
_FILE_EXTENSION = re.compile(r"\.(?:xml|rss|atom|json|html?|php)$")


@dataclass(frozen=True, slots=True)
class Scope:
    """A set of URLs.

    prefixes: pairs of a host and the start of a path. A host includes its subdomains.
    sections: path segments, one of which a URL must have. None means that it needs none.
    """

    prefixes: frozenset[tuple[str, str]]
    sections: frozenset[str] | None = None

    @classmethod
    def from_prefixes(cls, prefixes: Iterable[str]) -> Self:
        """Build a scope from hosts with optional folders, like "news.example/showbiz/". Invalid ones match nothing."""
        urls = (prefix if "://" in prefix else f"https://{prefix}" for prefix in prefixes)
        return cls(frozenset(prefix for url in urls if (prefix := _split(url))))

    @classmethod
    def from_sources(cls, source_urls: Sequence[str], home: str = "", domains: Sequence[str] = ()) -> Self:
        """Build the scope that a site's sources imply: their hosts and, if each lists only one section, those sections.

        home, domains: where the stories are. The URL of a feed on a platform then says nothing about them.
        """
        if home or domains:
            source_urls = [url for url in source_urls if not is_shared(url)] or [home or f"https://{domains[0]}"]
        elsewhere = [url for url in source_urls if outlet_domain(url) != outlet_domain(home)]
        hosts = domains or [outlet_host(url) for url in (home, *elsewhere)]
        sections = frozenset(map(section_of, source_urls))
        return replace(cls.from_prefixes(hosts), sections=None if "" in sections else sections)

    @property
    def hosts(self) -> frozenset[str]:
        return frozenset(host for host, _ in self.prefixes)

    def __contains__(self, url: str) -> bool:
        parts = _split(url)
        if parts is None:
            return False
        host, path = parts
        if self.sections is not None and self.sections.isdisjoint(path.split("/")):
            return False
        return any(_is_within(host, own_host) and path.startswith(start) for own_host, start in self.prefixes)

    def includes_source(self, url: str) -> bool:
        """Return whether the URL of a feed, sitemap or listing names one of the scope's sections.

        All stories of such a source count as the site's.
        """
        return self.sections is not None and section_of(url) in self.sections

    def with_hosts(self, hosts: Collection[str]) -> Self:
        """Return a scope that also has the same paths on these further hosts."""
        if not hosts:
            return self
        return replace(self, prefixes=self.prefixes | {(host, path) for host in hosts for _, path in self.prefixes})

    def with_sections(self, sections: Iterable[str]) -> Self:
        """Return a scope that also has these sections. A scope that is not limited to sections is unchanged."""
        return self if self.sections is None else replace(self, sections=self.sections.union(sections))


def outlet_host(url: str) -> str:
    """Return the URL's host without "www" or a subdomain that only serves feeds, or "" if the URL is invalid."""
    host, _ = _split(url) or ("", "")
    label, _, parent = host.partition(".")
    is_subdomain = registered_domain(host) not in (None, "", host)
    serves_feeds = not _FEED_HOST_WORDS.isdisjoint(_LETTERS.findall(label))
    return parent if is_subdomain and serves_feeds and not is_shared(f"https://{parent}") else host


def section_of(source_url: str) -> str:
    """Return the section that the URL of a feed, sitemap or listing names, such as "showbiz" for /showbiz/feed/.

    The result is empty if the source seems to list the whole site. An unknown word counts as a section, because a
    site that wrongly takes a whole newspaper does more harm than one that misses a story.
    """
    parts = _split(source_url)
    if parts is None:
        return ""
    host, path = parts
    for name, value in parse_qsl(urlsplit(canonical(source_url)).query.lower()):
        if name in _SELECTING_PARAMETERS:
            return value
    segments = (_FILE_EXTENSION.sub("", segment) for segment in reversed(path.split("/")))
    own_names = (host, (registered_domain(host) or host).partition(".")[0])
    return next((segment for segment in segments if names_section(segment) and segment not in own_names), "")


def names_section(segment: str) -> bool:
    """Return whether a path segment may be the name or number of a section, unlike "news" or "rss.xml"."""
    return segment.isdecimal() or bool(_LETTERS.search(_GENERAL_WORD.sub(" ", segment)))


def common_folders(story_urls: Collection[str]) -> tuple[str, ...]:
    """Return the sorted names of the path folders that many of these story URLs are in.

    Each story counts for the innermost of them that names a section, or else for the outermost, such as "news".
    """
    paths = [_folders(url) for url in story_urls]
    counts = Counter(folder for folders in paths for folder in set(folders))
    chosen = set()
    for folders in paths:
        common = [folder for folder in folders if counts[folder] >= MIN_FOLDER_SHARE * len(paths)]
        if common:
            chosen.add(next(filter(names_section, reversed(common)), common[0]))
    return tuple(sorted(chosen))


def _folders(url: str) -> list[str]:
    """Return the segments of a story URL's path except the last one, leaving out dates and numbers."""
    _, path = _split(url) or ("", "")
    return [segment for segment in path.strip("/").split("/")[:-1] if _LETTERS.search(segment)]


def _split(url: str) -> tuple[str, str] | None:
    """Return the URL's canonical host and its path in lower case with a final slash, or None if it is invalid."""
    try:
        parts = urlsplit(canonical(url))
    except BadUrl:
        return None
    host = parts.hostname or ""
    return host if registered_domain(host) else parts.netloc, f"{unquote(parts.path).lower().rstrip('/')}/"


def _is_within(host: str, parent: str) -> bool:
    return parent in (host, host.rpartition(":")[0]) or host.endswith(f".{parent}")
