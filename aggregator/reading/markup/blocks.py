"""The blocks of a page, in its order: each run of words that stands for itself, and the place that it stands in."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from lxml import etree, html
from lxml.html import defs

from aggregator.reading.markup import names

INLINE = defs.phrase_tags | defs.font_style_tags | {
    "a", "bdi", "bdo", "data", "font", "mark", "nobr", "q", "rb", "ruby", "span", "sub", "sup", "wbr",
}  # fmt: skip
CONTROLS = frozenset({"button", "label", "time"})  # they are words of a sentence if it goes on after them
SPANS = INLINE | CONTROLS
# Elements that no story stands in: the frame of a page, its controls, and what is not for readers.
FRAME = frozenset((
    "head", "script", "style", "noscript", "svg", "template", "iframe", "math", "aside", "embed", "footer", "menu",
    "object", "audio", "canvas", "map", "picture", "video", "datalist", "dialog", "fieldset", "link", "input", "legend",
    "nav", "noindex", "output", "progress", "rp", "rt", "rtc", "select", "textarea", "img", "amp-img",
))  # fmt: skip
KNOWN = defs.tags | SPANS | FRAME | {"main"}  # the elements of HTML; a page may have others of its own
START = 40  # letters at the beginning of a line that show its script
UNSPACED = re.compile("[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3000-\u9fff]")  # Thai to Khmer, Chinese, Japanese
NOTE = etree.XPath("boolean(a[starts-with(@href, '#')])")  # the number of a footnote, which is a link
TWICE = 12  # letters; a shorter text may be a name that consists of the same word twice
PHRASES = SPANS | names.HEADINGS | {"p"}  # elements that hold only a sentence or a part of one
STOPS = frozenset(".!?…。！？")
FIELDS = frozenset({"email", "radio", "tel", "text"})  # types of fields in which a reader answers
PICTURES = frozenset({"amp-img", "img", "picture"})
MAX_INLINE = 300  # characters; a span with more may hold a story
# Two words of neighbours in the markup that only a style keeps apart: "Exclusive", "Solano buys a boat".
GLUED = re.compile("\0(?<=[a-zß-ÿ][a-zß-ÿ.:!?]\0)(?=[A-ZÀ-Þ])")


@dataclass(slots=True, eq=False)
class Place:
    """An element that is no mere span.

    around: the place that it stands in. has_picture: directly, beside its words. has_form: it is one, or has a field to
    fill in, directly. size, linked, blocks: the words in it, those of them in links, its blocks.
    """

    element: html.HtmlElement
    tag: str
    around: "Place | None"
    has_picture: bool = False
    has_form: bool = False
    size: int = 0
    linked: float = 0.0
    blocks: int = 0

    def path(self) -> Iterator["Place"]:
        """The place, and those around it."""
        place: Place | None = self
        while place:
            yield place
            place = place.around


class Block(NamedTuple):
    """A run of words. size: how many. links: the share of its characters that is in links, 0..1."""

    text: str
    size: int
    links: float
    place: Place


def is_closed(line: str) -> bool:
    """Whether a line ends as a sentence does."""
    return line.rstrip("”’'\"»“)")[-1:] in STOPS


def size(text: str) -> int:
    """Words of a line; of a script without spaces, half its letters."""
    spaced = text.count(" ") + 1
    if text.isascii() or not UNSPACED.search(text, 0, START):
        return spaced
    return max(spaced, len(UNSPACED.findall(text)) // 2)


def joined(pieces: Sequence[str]) -> str:
    """The text of neighbouring elements in one line. A text that is repeated for narrow screens is given once."""
    if len(pieces) == 1:
        return " ".join(pieces[0].split())
    line = " ".join(GLUED.sub(" ", "\0".join(pieces)).replace("\0", "").split())
    half = line[: len(line) // 2].rstrip()
    return half if len(half) >= TWICE and line in (half * 2, f"{half} {half}") else line


def line_of(element: html.HtmlElement, most: int) -> str:
    """The text of an element in one line; empty if it has more characters."""
    pieces: list[str] = []
    for piece in element.itertext():
        pieces.append(piece)
        most -= len(piece)
        if most < 0:
            return ""
    return " ".join(" ".join(pieces).split())


def blocks(root: html.HtmlElement) -> list[Block]:
    """The blocks below an element; a line break parts two of them."""
    return walked(root)[0]


def walked(root: html.HtmlElement) -> tuple[list[Block], list[Place]]:
    """The blocks below an element, and their places, each after the one that it stands in."""
    found: list[Block] = []
    places: list[Place] = []
    for place, pieces, linked in _runs(root, places):
        line = joined(pieces)
        found.append(Block(line, size(line), min(1.0, linked / len(line)), place))
    measure(found, places)
    return found, places


def _runs(root: html.HtmlElement, places: list[Place]) -> Iterator[tuple[Place, list[str], int]]:
    """The texts of each block below an element, with its place and how many of its characters are in links.

    places: to be filled with the places that are passed.
    """
    path: list[tuple[Place | None, bool]] = []  # of each open element: the place around it, and whether that is a link
    place: Place | None = None
    pieces: list[str] = []
    is_linked, linked = False, 0
    events = etree.iterwalk(root, events=("start", "end"))
    for event, element in events:
        before = place
        if event == "end":
            (place, is_linked), text = path.pop(), element.tail
        else:
            path.append((place, is_linked))
            tag, text = element.tag, element.text
            tag = tag if tag in KNOWN else _unknown(element)
            if place and (tag in FRAME or tag == "br" or (tag in SPANS and _is_aside(element, tag))):
                text = _passed(element, tag, place)
                events.skip_subtree()
            elif place is None or tag not in SPANS:
                place = Place(element, tag, place, False, tag == "form")
                places.append(place)
            is_linked = is_linked or tag == "a"
        if pieces and before and (place is not before or text == ""):
            yield before, pieces, linked
            pieces, linked = [], 0
        if text and (pieces or not text.isspace()):
            pieces.append(text)
            linked += len(text.strip()) if is_linked else 0


def _passed(element: html.HtmlElement, tag: str, place: Place) -> str | None:
    """Note what is no text: a picture, or a field. Of a line break, give what stands for it."""
    if tag in PICTURES:
        place.has_picture = True
    elif tag == "label" or (tag == "input" and element.get("type", "text") in FIELDS):
        place.has_form = True
    return None if tag != "br" else " " if place.tag in names.HEADINGS else ""


def _unknown(element: html.HtmlElement) -> str:
    """The tag of an element that HTML does not know, such as `<x-name>`; of one that stands in a sentence "span"."""
    around = next((one for one in element.iterancestors() if one.tag in KNOWN), None)
    return "span" if around is not None and around.tag in PHRASES else str(element.tag)


def _is_aside(element: html.HtmlElement, tag: str) -> bool:
    """Whether a span is no part of the text around it. The first letter of a word is a part, though drawn large."""
    if tag == "sup" and NOTE(element):
        return True
    if tag in CONTROLS:  # a heading may be a button that opens what stands below it
        return not (element.tail or "").strip() and element.getparent().tag not in names.HEADINGS
    if tag == "a" or not names.name(element):
        return False
    is_initial = len(element.text or "") == 1 and (element.tail or "")[:1].isalpha()
    return not is_initial and len(element.text_content()) <= MAX_INLINE


def measure(found: Iterable[Block], places: Sequence[Place]) -> None:
    """Count in each place what these blocks have."""
    for place in places:
        place.size, place.linked, place.blocks = 0, 0.0, 0
    for block in found:
        place = block.place
        place.size += block.size
        place.linked += block.size * block.links
        place.blocks += 1
    for place in reversed(places):
        if (around := place.around) is not None:
            around.size += place.size
            around.linked += place.linked
            around.blocks += place.blocks
