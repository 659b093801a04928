"""A page read into a story: title, byline, body, section, image, language and kind."""

import hashlib
import logging
import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Any

from aggregator.model import Page, Story
from aggregator.reading import media, notices, titles
from aggregator.reading.body import cleaning, region, scripts
from aggregator.reading.byline import bylines, profiles
from aggregator.reading.kind import kinds
from aggregator.reading.kind.signs import visible
from aggregator.reading.markup.blocks import size
from aggregator.reading.page import Note, Reading
from aggregator.reading.structured import Candidate
from aggregator.text import printable
from aggregator.text.urls import joined

ACCENT = re.compile("[\u0300-\u036f]")
NOTED = re.compile(r"correction|clarification|retraction|editors?-?note", re.I)  # in a class or id
MAX_HEADLINE = 30  # words; a first line with more is the story's first paragraph
CODE = re.compile(r"[A-Za-z]{2,3}(?![A-Za-z])")  # of a language, with or without a country


def extract(reading: Reading, *, honours_noindex: bool = False) -> Story:
    """What a page would be as a story, without its dates.

    honours_noindex: drop pages that ask robots not to index them; raises NoIndex.
    """
    if reading.is_told:
        return reading.story
    kinds.before(reading, honours_noindex)
    title = titles.title(reading)
    byline, authors = bylines.byline(reading)
    lines, texts = region.read(reading.body, titles.headline(reading))
    cleaned = cleaning.cleaned(lines, title, authors)
    if (words := sum(map(size, cleaned))) < kinds.STUB:
        carried = cleaning.cleaned(scripts.lines(reading), title, authors)
        is_same = words < kinds.MIN_WORDS or cleaned[0] in carried
        cleaned = carried if is_same and sum(map(size, carried)) > 2 * words else cleaned
    body = "\n\n".join(cleaned)
    title, body = _headed(reading, title, body)
    if (is_free := reading.structured.is_free) is not None:
        reading.notes.append(Note("paywall", "no" if is_free else "yes", "declared", 0.9, True, "as the page says"))
    shown = media.media(reading, lines)
    image = _first(reading, "image", reading.structured.images, media.is_of_story) or ""
    return replace(
        reading.story,
        title=title,
        byline=byline,
        authors=authors,
        body=body,
        section=_first(reading, "section", reading.structured.sections),
        publisher=_first(
            reading, "publisher", reading.structured.sites, lambda line: line[0] != "@" and "://" not in line
        ),
        is_free=is_free,
        image=joined(media.base(reading), image.replace(" ", "%20"))
        or next((one.url for one in shown if one.kind == "image"), None),
        language=_language(reading),
        text_hash=text_hash(title, body),
        media=shown,
        author_urls=profiles.profiles(reading, authors),
        notices=notices.found((*_noted(reading), *texts)),  # of what is cut from the body, too
    )


def text_hash(title: str, body: str) -> str:
    """A hash of the words of title and body: equal for the same words whatever their case, accents and marks."""
    text = printable.unmarked(f"{title}\n{body}")
    folded = text.lower() if text.isascii() else ACCENT.sub("", unicodedata.normalize("NFKD", text).casefold())
    return hashlib.sha256(b" ".join(printable.words(folded, kept=b"_"))).hexdigest()[:32]


def bare(page: Page) -> list[str]:
    """The lines that trafilatura alone finds, with its defaults, to compare with."""
    import trafilatura  # takes .4 s and 30 MB, and nothing else needs it

    for name in ("trafilatura", "justext", "readability"):
        logging.getLogger(name).setLevel(logging.CRITICAL)  # they report every odd page as an error
    document = trafilatura.bare_extraction(page.body, url=page.url, include_comments=False)
    text = getattr(document, "text", None) or ""
    return [line for line in text.split("\n") if line.strip()]


def _headed(reading: Reading, title: str, body: str) -> tuple[str, str]:
    """Title and body. On a page without a headline, the first line is the title, if it is short.

    One word that only <title> gives ("Untitled") is no headline.
    """
    is_declared = reading.structured.titles or reading.tree.find(".//h1") is not None
    is_headline = title != "" and (is_declared or " " in title or not title.isascii())
    first, _, rest = body.partition("\n\n")
    return (title, body) if is_headline or not rest or len(first.split()) > MAX_HEADLINE else (first, rest)


def _noted(reading: Reading) -> Iterator[str]:
    """The texts of what stands beside the story and is called a note to it."""
    for beside in reading.tree.iter("aside", "footer"):
        if NOTED.search(f"{beside.get('class')} {beside.get('id')}"):
            yield visible(beside)


def _first(reading: Reading, field: str, told: Iterable[Candidate], is_fit: Callable[[str], Any] = bool) -> str | None:
    """The most trusted value of a field that fits, or the first of them."""
    candidates = sorted(told, key=lambda said: -said.confidence)
    best = next((said for said in candidates if is_fit(said.value)), None)
    for said in candidates:
        reason = "the most trusted, or the first of them" if is_fit(said.value) else "not of this story"
        reading.notes.append(Note(field, said.value, said.source, said.confidence, said is best, reason))
    return best.value if best else None


def _language(reading: Reading) -> str | None:
    """The two- or three-letter code of the declared language."""
    code = CODE.match(_first(reading, "language", reading.structured.languages, CODE.match) or "")
    return code[0].lower() if code else None
