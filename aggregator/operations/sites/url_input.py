"""Finds URLs in pasted text: next to a name, in quotes or brackets, in a list, or without "https://"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import unquote

from aggregator.crawl.discovery.links import absolute_url
from aggregator.errors import BadInput
from aggregator.utils.pasted_urls import flatten_links, unescape_ampersands
from aggregator.utils.suffixes import registered_domain
from aggregator.utils.urls import strip_trackers

_FULL_URL = re.compile(r"""(?:feed:(?://)?)?(?:https?|feed)://[^\s<>"“”„«»|\\^`{}]+""", re.IGNORECASE)
_URL_WITHOUT_SCHEME = re.compile(
    r"""(?<![\w@./-])(?P<host>localhost|\d{1,3}(?:\.\d{1,3}){3}|(?:[\w-]+\.)+[^\W\d_]{2,})(?P<rest>(?::\d{2,5})?(?:/[^\s<>"“”|]*)?)""",
    re.IGNORECASE,
)
# Links from feed readers and search engines that contain the real URL.
_WRAPPER_URL = re.compile(
    r"https?://(?:www\.)?(?:feedly\.com/i/subscription/(?:feed(?:/|%2f))?|inoreader\.com/feed/|newsblur\.com/\?url=|"
    r"theoldreader\.com/feeds/subscribe\?url=|google\.[a-z.]+/url\?(?:[^#]*&)?(?:q|url)=)(?P<target>https?(?::|%3a)[^&]+)",
    re.IGNORECASE,
)
_TRAILING_PUNCTUATION = ".,;:!?'*_…"
_BRACKETS = {")": "(", "]": "["}
_LIST_MARKER = re.compile(r"^\W*(?:\d{1,3}[.)]\s+)?\W*")  # a number or a bullet
_SEPARATOR = re.compile(r"^\s*(?:[-–—:|,;]|\t)")  # between a URL and the name that follows it
_LINK_TEXT = re.compile(r">([^<>]+)</a\b", re.IGNORECASE)
_NEWSBOAT_TITLE = re.compile(r'"~([^"]*)"|~([\w-]+)')  # follows the URL in Newsboat's list of feeds
_CODE_CHARACTER = re.compile(r"""[<>{}=]|["']\s*:""")
# The key of a URL in JSON or YAML, such as "xmlUrl" or "rss_link", alone or after other fields.
_URL_KEY = re.compile(r"(?:^|, )(?:(?:feed|rss|atom|xml|html|site)[ _-]?)?(?:url|uri|href|link|feed|rss|atom)s?$", re.I)


@dataclass(frozen=True, slots=True)
class NamedUrl:
    """A URL and the name next to it, which may be empty."""

    url: str
    name: str = ""


def find_urls(text: str) -> Iterator[NamedUrl]:
    """Yield the URLs in a line of text, made absolute, each with the name that stands beside it.

    URLs without a scheme count only if the line has none with one.
    """
    text = flatten_links(text)
    matches = list(_FULL_URL.finditer(text))
    if not matches:
        matches = [match for match in _URL_WITHOUT_SCHEME.finditer(text) if match["rest"] or _is_host(match["host"])]
    for match in matches:
        raw_url = _strip_trailing_punctuation(match[0])
        address = unescape_ampersands(raw_url)
        wrapper = _WRAPPER_URL.match(address)
        target = unquote(wrapper["target"]) if wrapper else address
        url = absolute_url(target, "") or absolute_url(f"http://{address}", "")
        if url:
            end = match.start() + len(raw_url)
            yield NamedUrl(url, _find_name(text[: match.start()], text[end:]))


def extract_url(text: str) -> str:
    """Return the first URL in the text, without tracking parameters. Raises BadInput if there is none."""
    link = next(find_urls(text), None)
    if link is None:
        raise BadInput(f"no URL found in {text[:200]!r}; use the form https://HOST/PATH")
    return strip_trackers(link.url)


def _is_host(name: str) -> bool:
    """Return whether the text is a host name, such as "news.example.com" but not "Mr.Smith"."""
    return name.lower().startswith("www.") or bool(registered_domain(name))


def _strip_trailing_punctuation(url: str) -> str:
    """Remove punctuation and brackets that belong to the surrounding sentence."""
    while url and (url[-1] in _TRAILING_PUNCTUATION or _ends_with_unmatched_bracket(url)):
        url = url[:-1]
    return url


def _ends_with_unmatched_bracket(url: str) -> bool:
    opening = _BRACKETS.get(url[-1])
    return opening is not None and url.count(opening) < url.count(url[-1])


def _find_name(before: str, after: str) -> str:
    """Return the name in the text before or after a URL, or an empty string if there is none."""
    if title := _NEWSBOAT_TITLE.search(after) or _LINK_TEXT.search(after):
        name = next(filter(None, title.groups()), "")
        return " ".join(name.split())
    name = _LIST_MARKER.sub("", before).rstrip(" \t-–—:|,;[](<\"“”„«'*_")
    if not name and _SEPARATOR.match(after):
        name = _LIST_MARKER.sub("", after).rstrip(' \t|,;"”')
    if _CODE_CHARACTER.search(name) or _URL_KEY.search(name) or _FULL_URL.search(name):
        return ""
    return " ".join(name.split())
