"""Byline candidates from a page's metadata, and from the name of a personal site."""

import re
from collections import defaultdict
from collections.abc import Iterator
from urllib.parse import urlsplit

from aggregator.reading import titles
from aggregator.reading.byline.authors import NAME_SEPARATOR, normalise_case, parse_names
from aggregator.reading.byline.name_kinds import has_given_name, is_company, is_organisation, is_person, is_staff_credit
from aggregator.reading.byline.text_runs import BylineCandidate
from aggregator.reading.page import Reading
from aggregator.reading.surroundings import MIN_PARAGRAPH_CHARS, page_outline
from aggregator.utils.printable import comparison_key

PROFILE_CONFIDENCE = 0.4
OWNER_CONFIDENCE = 0.2
FOOTER_ELEMENTS, FOOTER_CHARS = 60, 600  # at the end of a page, where the copyright is the site's and not a photo's
COPYRIGHT_HOLDER = re.compile(
    r"(?:©|\(c\)|\bcopyright\b)\W{0,4}(?:19|20)\d\d(?:\W{1,4}(?:19|20)\d\d)?\W{1,4}(?:(?:by|von)\s+)?"
    r"([^\W\d_]+(?: (?:[^\W\d_]\.|[^\W\d_][\w'’-]+)){1,3})",
    re.I,
)
PROFILE_URL = re.compile(
    r"/(?:authors?|by|profiles?|people|staff|contributors?|writers?|editors|autor(?:en)?|team)/([a-z]+(?:-[a-z]+){1,3})/?$"
)


def declared_bylines(reading: Reading) -> Iterator[BylineCandidate]:
    """Yield one byline candidate for each source of the page's metadata.

    Where the author is a URL, the name is taken from its path.
    """
    by_source: defaultdict[tuple[str, float], list[str]] = defaultdict(list)
    for author in reading.structured.authors:
        if "://" in author.value or author.value.startswith("/"):
            names = tuple(_names_in_urls(author.value))
            yield BylineCandidate(author.value, names, f"{author.source} profile", PROFILE_CONFIDENCE)
        else:
            by_source[author.source, author.confidence].append(author.value)
    sites = titles.site_names(reading)
    for (source, confidence), values in by_source.items():
        names = tuple(dict.fromkeys(name for value in values for name in parse_declared_names(value, sites)))
        yield BylineCandidate(", ".join(dict.fromkeys(values)), names, source, confidence)


def parse_declared_names(value: str, sites: frozenset[str]) -> tuple[str, ...]:
    """Return the names in an author that the page's metadata declares.

    The site's own name is kept whole, and so is an agency that shares its line.
    """
    value = titles.strip_site_name(value, sites)
    if is_staff_credit(value) or comparison_key(value) in sites:
        return () if is_company(value) else (value,)
    first, *others = NAME_SEPARATOR.split(value)
    if comparison_key(first) not in sites or any(map(has_given_name, others)):
        return parse_names(value)
    if is_company(value):
        return ()
    return (value,) if all(map(is_organisation, others)) else (first,)


def site_owner_bylines(reading: Reading) -> Iterator[BylineCandidate]:
    """Yield a byline candidate for a personal site's owner, found in the site's name, host or copyright notice.

    A fan site looks the same, so a person whom the headline or the text names is not the owner.
    """
    headline, *title_parts = titles.TITLE_SEPARATOR.split(titles.window_title(reading))
    site_names = [site.value for site in reading.structured.sites]
    for name in (*site_names, *title_parts[-1:], *_names_in_host(reading), *_copyright_holders(reading)):
        if not has_given_name(name) or not is_person(name) or is_company(name):
            continue
        paragraphs = (text for text in reading.tree.itertext() if len(text) > MIN_PARAGRAPH_CHARS)
        if not any(name in " ".join(text.split()) for text in (headline, *paragraphs)):
            yield BylineCandidate(name, (name,), "site", OWNER_CONFIDENCE)


def _names_in_urls(urls: str) -> Iterator[str]:
    for url in urls.split(","):
        if match := PROFILE_URL.search(url.strip()):
            yield from parse_names(match[1].replace("-", " ").title())


def _names_in_host(reading: Reading) -> Iterator[str]:
    """Yield "Ida Falk" for idafalk.example, if the page has that name."""
    label = max((urlsplit(reading.page.url).hostname or "").split("."), key=len)
    for split in range(3, len(label)):
        name = f"{label[:split]} {label[split:]}"
        if has_given_name(label[:split]) and name in reading.body.text_content().lower():
            yield normalise_case(name)


def _copyright_holders(reading: Reading) -> list[str]:
    last_elements = page_outline(reading).elements[-FOOTER_ELEMENTS:]
    footer = "\n".join(text for element in last_elements for text in (element.text, element.tail) if text)
    return [" ".join(match[1].split()) for match in COPYRIGHT_HOLDER.finditer(footer[-FOOTER_CHARS:])]
