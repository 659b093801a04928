"""The title of a story: the headline without the name of the site."""

import re
from collections.abc import Collection
from itertools import combinations, islice
from typing import Any, cast
from unicodedata import normalize
from urllib.parse import urlsplit

from lxml import etree, html

from aggregator.reading.markup import blocks, names
from aggregator.reading.page import Note, Reading, once
from aggregator.reading.structured import Candidate
from aggregator.text.printable import letters

# Between the title and the names of the section and the site. A quotation mark before such a sign is none itself.
SEPARATOR = re.compile(r"\s+(?:[|·•–—\-:]+|[»«]+(?!\s+[|·•–—\-:]))\s+|\s*[|｜]\s*|(?<=[\u3040-\u9fff])[-_]")
WORD = re.compile(r"\w+")
UNSEEN = " or ".join(f"contains(@class, '{name}')" for name in ("sr-only", "visually", "screen-reader"))
PIECES = etree.XPath(f".//text()[not(ancestor::button or ancestor::span[{UNSEEN}])]|.//br")
EMPHASIS = ("em", "i", "b", "strong", "cite", "q")  # what stands in these is a part of the title
MAX_TITLE = 400  # characters
MAX_LINKS = 60  # of a page, among which its name leads to the first page of the site
MIN_SITE = 8  # characters of a name before a colon, which may else be a word of the title
MAX_PARTS = 8  # between such signs


def title(reading: Reading) -> str:
    """The headline: as declared and seen, without the site's name; empty if the page has none."""
    sites, head = site_names(reading), window_title(reading)
    seen = _without_kicker(headline(reading), SEPARATOR.split(head)[0])
    declared = [said for said in reading.structured.titles if not _is_cut(said.value, seen)]
    told = [said.value for said in declared]
    is_own = not _words(seen).isdisjoint(_words(" ".join((*told, head))))  # else it is the heading of something else
    candidates = (*declared, Candidate(head, "title", 0.5), Candidate(seen, "h1", 0.84 if is_own else 0.65))
    shown, weighed = letters(seen), []
    for said in candidates:
        line = without_site(said.value[:MAX_TITLE], sites)
        ends = (line[: sign.start()] for sign in SEPARATOR.finditer(line))
        line = next((end for end in ends if letters(end) == shown), line)  # what follows the heading may be the section
        if line and (key := letters(line)) not in sites:
            support = 0.2 if key and key == shown else 0.1 if key and key in letters(head) else 0.0
            weighed.append(Candidate(line, said.source, said.confidence + support))
    # Of two that are trusted alike, the longer one has the section.
    best = max(weighed, key=lambda said: (said.confidence, -len(said.value)), default=Candidate("", "", 0.0))
    same = [said for said in weighed if letters(said.value) == letters(best.value)]  # the first has all its signs
    best = min(same, key=lambda said: said.value.isupper(), default=best)
    for said in weighed:
        reason = "declared and seen" if said is best else "less support"
        reading.notes.append(Note("title", said.value, said.source, min(1.0, said.confidence), said is best, reason))
    return normalize("NFC", best.value)  # some systems write an accent as a character of its own


@once
def window_title(reading: Reading) -> str:
    """What the page calls itself in the browser's window; empty if it says nothing."""
    return " ".join((reading.tree.findtext(".//title") or "").split())


@once
def site_names(reading: Reading) -> frozenset[str]:
    """Keys of the names by which the site calls itself: declared, in its address, and in links to its first page."""
    address = urlsplit(reading.page.url)
    host = (address.hostname or "").removeprefix("www.")
    homes = {"/", f"{address.scheme}://{address.netloc}", f"{address.scheme}://{address.netloc}/"}
    said = [candidate.value for candidate in reading.structured.sites]
    links = islice(reading.tree.iter("a"), MAX_LINKS)
    said += [link.text_content() for link in links if link.get("href") in homes]
    labels = host.split(".")[:-1]
    called = (*said, host, *labels, *(label.replace("and", "") for label in labels), reading.page.site)  # "Lamp & Son"
    return frozenset(letters(name) for name in called if len(name) > 2) - {""}


@once
def headline(reading: Reading) -> html.HtmlElement | None:
    """The heading of the story itself: the one with the declared title, else the first; None if there is none.

    Where each <h1> has the site's name, or no word of the title, it is what else has a part of the title.
    """
    titles = [said.value for said in reading.structured.titles]
    head = without_site(window_title(reading), sites := site_names(reading))
    told, wanted = _words(" ".join((head, *titles))), set(map(letters, titles))
    headings = {heading: text(heading) for heading in reading.tree.iter("h1")}
    if not any(told & _words(line) and letters(line) not in sites for line in headings.values()):
        keys = [letters(part) for part in SEPARATOR.split(head)[:MAX_PARTS]]
        runs = {"".join(keys[first:end]) for first, end in combinations(range(len(keys) + 1), 2)}
        wanted |= {run for run in runs if run == keys[0] or max(keys, key=len) in run}
        lines = {one: letters(one.text) for one in reading.body.iter() if one.text and len(one.text) <= MAX_TITLE}
        found = {one: key for one, key in lines.items() if key and key in wanted and key not in sites}
        ranks = {one: (one.tag in names.HEADINGS, key.startswith(keys[0]), len(key)) for one, key in found.items()}
        own = [heading for heading, line in headings.items() if letters(line) not in sites]
        return max(ranks, key=ranks.__getitem__, default=next(iter((*own, *headings)), None))

    def likeness(heading: html.HtmlElement) -> tuple[bool, bool, int]:
        key = letters(headings[heading])
        return key in wanted, key not in sites, len(key) if key in letters(head) else 0

    return max(headings, key=likeness)


def _words(line: str) -> set[str]:
    return set(WORD.findall(line.casefold()))


def without_site(line: str, sites: Collection[str]) -> str:
    """A title without the parts that only name the site, at either end."""
    line = " ".join(line.split()).strip("|｜ ")
    name, _, rest = line.partition(": ")
    line = rest if rest and len(name) > MIN_SITE and letters(name) in sites else line
    while True:
        breaks = list(SEPARATOR.finditer(line))
        if breaks and letters(line[breaks[-1].end() :]) in sites:
            line = line[: breaks[-1].start()]
        elif breaks and letters(line[: breaks[0].start()]) in sites:
            line = line[breaks[0].end() :]
        else:
            return line


def _without_kicker(heading: html.HtmlElement | None, head: str) -> str:
    """The text of a heading without the part before or after the title ("Exclusive"), if the window leaves it out."""
    line = text(heading)
    other = line.replace(head, "", 1).strip() if line.startswith(head) or line.endswith(head) else ""
    if heading is None or not head or not 0 < len(other) <= len(head) or other.endswith(":"):
        return line
    return head if any(text(part) == other for part in heading if part.tag not in EMPHASIS) else line


def _is_cut(line: str, heading: str) -> bool:
    """Whether a title is the heading cut off: in a word, with dots, or by a quotation mark that ended the attribute."""
    told = line.rstrip(" .…")
    rest = heading[len(told) :] if told and heading.startswith(told) else ""
    return bool(rest) and (line[-1] in ".…" or (told[-1].isalnum() and (rest[0].isalnum() or rest.lstrip()[:1] == '"')))


def text(element: html.HtmlElement | None) -> str:
    """The text of a heading in one line."""
    pieces = [] if element is None else cast(list[Any], PIECES(element))
    return blocks.joined([piece if isinstance(piece, str) else " " for piece in pieces] or [""])
