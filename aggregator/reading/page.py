"""One page being read: decoded once, parsed once, and what was found on the way."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import wraps
from itertools import islice
from typing import Any, TypeVar

from lxml import etree, html
from lxml.etree import ParserError

from aggregator.drops import EmptyPage, NotHtml
from aggregator.model import Page, Story
from aggregator.reading import charset, structured
from aggregator.reading.markup import characters, layout, paragraphs
from aggregator.text.urls import BadUrl, canonical, story_id

T = TypeVar("T")

MAX_CHARS = 3_000_000  # after scripts have left; 10 MB of HTML took trafilatura 3.6 s
MAX_SEARCHED = 600_000  # characters of a page of which the scripts are searched, too
MAX_ELEMENTS = 30_000  # twice the largest of 836 real pages (11,527; their 99th percentile is 5,795)
# So many characters without a blank are no text, but a picture or the state of a form.
BLOB = re.compile(r"(?<![^\s<>\"'])[^\s<>\"']{20000,}+")
MAGIC = (b"%PDF", b"{\\rtf")  # of files that begin with letters
OTHER_MARKUP = re.compile(
    r"\s*(?:<\?xml[^>]*>\s*)?(?:<!--.*?-->\s*)*<(?:rss|feed|urlset|sitemapindex|opml|rdf:RDF|svg)\b", re.S
)
TAG = re.compile(
    r"<(?:!--|(?:!doctype|html|head|body|div|p|br|h[1-6]|article|section|table|span|a|meta|title)\b[^<>]{0,2000}>)",
    re.I,
)
UNPRINTABLE = bytes((*range(9), 11, 12, *range(14, 32)))  # none of them is a part of a letter in UTF-8
CONTROLS = bytes((*range(9), *range(14, 27), *range(28, 32)))  # all but white space and the escape of ISO 2022
MAX_CONTROLS = 0.03  # of the first bytes of a text
BLANKED = bytes.maketrans(UNPRINTABLE, b" " * len(UNPRINTABLE))
# The same by number, and two characters more: the parser lets them in, and whoever then writes to the tree fails. Two
# patterns, as each is searched for by its first bytes.
NUMBERED = re.compile(
    rb"&#(?:0*(?:[0-8]|1[124-9]|2\d|3[01]|6553[45])(?!\d)"
    rb"|[xX]0*(?:[0-8bcefBCEF]|1[\da-fA-F]|[fF]{3}[efEF])(?![\da-fA-F]));?"
)
NO_CHARACTERS = re.compile(rb"\xef\xbf[\xbe\xbf]")
# Without huge_tree, a page ends where 256 elements are nested. Some templates never close an element.
PARSER = html.HTMLParser(
    encoding="utf-8", recover=True, huge_tree=True, collect_ids=False, remove_comments=True, remove_pis=True
)
# lxml.html asks a Python function for the class of each element; one class for all of them saves a tenth of a reading.
PARSER.set_element_class_lookup(etree.ElementDefaultClassLookup(element=html.HtmlElement))


@dataclass(frozen=True, slots=True)
class Note:
    """A candidate for one field of a story, and what was decided about it.

    source: where it was found ("json-ld", "meta author", "byline"...). confidence: 0..1. reason: why it was
    taken or left, in a few words.
    """

    field: str
    value: str
    source: str
    confidence: float
    is_chosen: bool
    reason: str


class Reading:
    """A page on its way to a story.

    text: the page's markup, decoded. scripts: what its scripts say. tree: parsed once, without what is not for readers;
    shared by all that read, and changed by none of them. body: the element of this name in it.
    is_told: whether the story comes whole from a feed or a record, so that the page's markup is not read for it.
    story: what is known so far. notes: the candidates of each field, in the order in which they were weighed.
    """

    __slots__ = (
        "_elements",
        "_found",
        "body",
        "is_told",
        "notes",
        "page",
        "scripts",
        "story",
        "structured",
        "text",
        "tree",
    )

    def __init__(self, page: Page, text: str) -> None:
        self.page = page
        self.text = text
        markup, self.scripts = bounded(text)
        self.tree = tree = parsed(markup, page.url)
        self.structured = structured.read(tree, self.scripts)
        layout.silence(tree)
        layout.unclose(tree)
        layout.flatten(tree)
        self._elements = [*tree.iter()]  # kept, because lxml would make them again for each reader, in 2 % of the time
        self.body = tree.find("body")
        self._found: dict[Callable[[Reading], Any], Any] = {}  # by the functions that `once` has marked
        self.notes: list[Note] = []
        self.is_told = False
        declared = self.structured.canonicals[0].value if self.structured.canonicals else None
        address = address_of(page.url, declared)
        self.story = Story(
            id=story_id(address),
            url=page.url,
            canonical_url=address,
            site=page.site,
            fetched=page.fetched,
            first_seen=page.fetched,
        )

    @classmethod
    def open(cls, page: Page) -> "Reading":
        """Decode and parse a page.

        Raises NotHtml for another format, whatever the headers call it, and EmptyPage if no word is in it.
        """
        if is_binary(page.body):
            raise NotHtml(f"{page.url}: the answer is a binary file; ask for the story's HTML page")
        decoded = charset.mended(charset.decoded(page.body, page.headers))
        text = decoded.text
        if not text.strip(" \t\r\n\x00"):
            raise EmptyPage(f"{page.url}: the answer is empty; fetch it again later")
        if OTHER_MARKUP.match(text[:5000]) or text.lstrip()[:1] in ("{", "["):
            raise NotHtml(f"{page.url}: the answer is a feed or data file, not HTML; ask for the story's page")
        reading = cls(page, text)
        if not any(piece.strip() for piece in reading.tree.itertext()):
            raise EmptyPage(f"{page.url}: the page has no words; fetch it again later")
        said = f"{decoded.broken} characters unreadable, mojibake undone in {decoded.mended} lines"
        confidence = 1.0 if not decoded.broken else 0.5
        reading.notes.append(Note("charset", decoded.charset, decoded.source, confidence, True, said))
        return reading


def once(find: Callable[[Reading], T]) -> Callable[[Reading], T]:
    """Marks a function that several readers of a page ask. Its answer is kept as long as the page, and no longer."""

    @wraps(find)
    def kept(reading: Reading) -> T:
        if find not in reading._found:
            reading._found[find] = find(reading)
        found: T = reading._found[find]
        return found

    return kept


def address_of(url: str, declared: str | None) -> str:
    """The canonical URL of a page; of one that was not fetched (a file), what it declares, else the name it came by."""
    for address, other in ((url, declared), (declared or "", None)):
        with suppress(BadUrl):
            return canonical(address, other)
    return url


def is_binary(body: bytes) -> bool:
    """Whether bytes are no text, by their first bytes and by the share of control bytes."""
    if body.startswith(MAGIC):
        return True
    start = body[:2048]
    if start.startswith((b"\xff\xfe", b"\xfe\xff")) or start[:80].replace(b"\x00", b"").lstrip().startswith(b"<"):
        return False  # UTF-16 or UTF-32
    return len(start) - len(start.translate(None, CONTROLS)) > MAX_CONTROLS * len(start)


def bounded(text: str) -> tuple[str, list[str]]:
    """The markup that readers see, at most `MAX_CHARS` long, and what the scripts say that were in it."""
    markup, scripts = layout.parted(text[: 4 * MAX_CHARS])
    markup = markup if len(markup) <= MAX_CHARS else BLOB.sub("", markup)[:MAX_CHARS]
    return markup, scripts if len(text) <= MAX_SEARCHED else []


def parsed(text: str, url: str) -> html.HtmlElement:
    """The tree of a page, however broken its markup; plain text becomes paragraphs.

    Raises EmptyPage if nothing readable is in it.
    """
    if not TAG.search(text):
        text = paragraphs.markup(text)
    elif "<?xml" in text[:100]:
        text = text.replace("<![CDATA[", "").replace("]]>", "")
    try:
        markup = writable(characters.mended(text).encode("utf-8", "replace"))
        tree = html.document_fromstring(markup, parser=PARSER)
    except ParserError as error:
        raise EmptyPage(f"{url}: no HTML could be read in the answer ({error}); fetch it again later") from error
    layout.rejoin(tree)
    for element in list(islice(tree.iter(), MAX_ELEMENTS, None)) if text.count("<") > MAX_ELEMENTS else ():
        parent = element.getparent()
        if parent is not None:
            parent.remove(element)
    return tree


def writable(markup: bytes) -> bytes:
    """The markup with a blank for each character that no tree may hold, however it is written."""
    markup = NUMBERED.sub(b" ", markup.translate(BLANKED))
    return NO_CHARACTERS.sub(b" ", markup) if b"\xef" in markup else markup
