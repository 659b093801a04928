"""Addresses in what people paste: beside a name, in quotes or brackets, in a list, or without "https://"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import unquote

from aggregator.errors import BadInput
from aggregator.spiders.discovery.links import absolute
from aggregator.text.suffixes import registered_domain
from aggregator.text.urls import strip_trackers

_WHOLE = re.compile(r"""(?:feed:(?://)?)?(?:https?|feed)://[^\s<>"“”„«»|\\^`{}]+""", re.IGNORECASE)
_BARE = re.compile(
    r"""(?<![\w@./-])(?P<host>localhost|\d{1,3}(?:\.\d{1,3}){3}|(?:[\w-]+\.)+[^\W\d_]{2,})(?P<rest>(?::\d{2,5})?(?:/[^\s<>"“”|]*)?)""",
    re.IGNORECASE,
)
# Addresses at which other readers show a feed, and search engines a result. The address that is meant is in them.
_READER = re.compile(
    r"https?://(?:www\.)?(?:feedly\.com/i/subscription/(?:feed(?:/|%2f))?|inoreader\.com/feed/|newsblur\.com/\?url=|"
    r"theoldreader\.com/feeds/subscribe\?url=|google\.[a-z.]+/url\?(?:[^#]*&)?(?:q|url)=)(?P<meant>https?(?::|%3a)[^&]+)",
    re.IGNORECASE,
)
_LAST = ".,;:!?'*_…"  # marks that end a sentence, and no address
_BRACKETS = {")": "(", "]": "["}
_NUMBER = re.compile(r"^\W*(?:\d{1,3}[.)]\s+)?\W*")  # of a list, or its bullet
_BESIDE = re.compile(r"^\s*(?:[-–—:|,;]|\t)")  # what stands between an address and a name after it
_LINK_TEXT = re.compile(r">([^<>]+)</a\b", re.IGNORECASE)
_TITLE = re.compile(r'"~([^"]*)"|~([\w-]+)')  # as newsboat writes it after the address
_CODE = re.compile(r"[<>{}=]")


@dataclass(frozen=True, slots=True)
class Pasted:
    """An address, and the name beside it; empty if there is none."""

    address: str
    name: str = ""


def pasted(text: str) -> Iterator[Pasted]:
    """The addresses in a line of text, absolute. Names of hosts count only if there is no whole address."""
    found = [*_WHOLE.finditer(text)] or [one for one in _BARE.finditer(text) if one["rest"] or _is_host(one["host"])]
    for match in found:
        address = _ended(match[0])
        meant = _READER.match(address)
        url = absolute(unquote(meant["meant"]) if meant else address, "") or absolute(f"http://{address}", "")
        if url:
            yield Pasted(url, _name(text[: match.start()], text[match.start() + len(address) :]))


def page_of(text: str) -> str:
    """The first address in a text, without trackers. Raises BadInput if there is none."""
    found = next(pasted(text), None)
    if found is None:
        raise BadInput(f"{text[:200]!r} has no address of a web page; write https://HOST/PATH")
    return strip_trackers(found.address)


def _is_host(name: str) -> bool:
    """Whether a name is that of a host: "news.example.com" is, "Mr.Smith" is not."""
    return name.lower().startswith("www.") or bool(registered_domain(name))


def _ended(address: str) -> str:
    """The address without the marks and brackets that close the sentence around it."""
    while address and (address[-1] in _LAST or _is_open(address)):
        address = address[:-1]
    return address


def _is_open(address: str) -> bool:
    """Whether it ends with a bracket that does not begin in it."""
    opening = _BRACKETS.get(address[-1])
    return opening is not None and address.count(opening) < address.count(address[-1])


def _name(before: str, after: str) -> str:
    """The name that stands before an address, or after it."""
    if said := _TITLE.search(after) or _LINK_TEXT.search(after):
        return " ".join(next(filter(None, said.groups()), "").split())
    name = _NUMBER.sub("", before).rstrip(" \t-–—:|,;[](<\"“”„«'*_")
    if not name and _BESIDE.match(after):
        name = _NUMBER.sub("", after).rstrip(' \t|,;"”')
    return "" if _CODE.search(name) or _WHOLE.search(name) else " ".join(name.split())
