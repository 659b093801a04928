"""Author lines that a reader sees: marked in the markup, begun by a label such as "By", or a name beside the date."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import islice
from operator import itemgetter
from typing import Any, NamedTuple, cast

from lxml import etree, html

from aggregator.people.english.words import words as word_set
from aggregator.people.spelling import fold
from aggregator.reading import surroundings, titles
from aggregator.reading.byline import authors, name_kinds
from aggregator.reading.dates.expressions import expressions
from aggregator.reading.markup.blocks import INLINE, line_of
from aggregator.reading.markup.names import FRAMES
from aggregator.reading.page import Reading
from aggregator.reading.surroundings import ABOVE, NEAR, PARAGRAPH, Ground

SOURCES = frozenset({"byline", "text", "alone"})
MAX_LINE = 160  # characters of a printed author line
MAX_NAMES = 60  # characters of a line of names alone
MAX_TEXT = 200  # characters of a text that may begin an author line, with the blanks of the markup
MAX_BOX = 1000  # characters of a box that begins with the author's name
TRUST, STEP = 0.35, 0.1  # confidence of a line, and what its label and its markup add each; its place twice as much
ALONE = 0.45  # confidence of a name that stands alone
FAR = (60, 800)  # elements before and after the headline that may be about the story
AROUND = 3  # elements around a name of which one may be marked
NEXT = 20  # elements after a label among which the names stand
BESIDE = 2  # texts between a name and the date
# In an attribute of an author line.
MARKS = ("uthor", "yline", "autor", "auteur", "olumnist", "journalist", "username", "/profile", "/staff/")
WRITER = re.compile(r"writers?\b")
SUBJECT = re.compile("/(?:tags?|topics?|categor(?:y|ies)|sections?|thema)/")  # leads to stories about somebody
# A label has one of these words. They are looked for first: to parse a line takes fifty times as long.
HINTS = word_set(
    "about af auteur auteure author authors autor autore autoren autorin av by contributor contributors da di door "
    "haber interview opr. par penulis por protokoll reporter story szerzo tekst teksto text texte texto told vom von "
    "words writer yazan yazar συντάκτης автор текст 작성자"
)
JOINTS = frozenset({",", "and", "&", "und", "et", "y", "e", ", and", "/", "|"})  # between two names
SIGNS, LABEL_ENDS = frozenset("•·–—-"), frozenset("：／・")  # between texts; in scripts without blanks
BOLD = frozenset({"strong", "b", "em", "i"})
DIGIT = re.compile(r"\d")
CAMEL = re.compile(r"[A-Z][a-z]+[A-Z][a-z]+$")  # a login made of a name
BLOCKS = ("a", "br", "div", "p", "li", "dd", "dt", "h2", "h3", "h4", "h5")
PIECES = etree.XPath("|".join(("descendant::text()", *(f"descendant::{tag}" for tag in BLOCKS))))


class Text(NamedTuple):
    """A short text of a page: the innermost element that holds it, its words in one line, its place on the page."""

    holder: html.HtmlElement
    words: str
    place: int


@dataclass(frozen=True, slots=True)
class Line:
    """A candidate for the byline: the line as printed, its names, where it was found and how much that is worth."""

    text: str
    names: tuple[str, ...]
    source: str
    confidence: float


def seen(reading: Reading) -> Iterator[tuple[Line, ...]]:
    """Marked lines beside the headline; then all others near it; then those of the rest of the page.

    One group after the other, as each is looked for only when it is asked for.
    """
    ground = surroundings.ground(reading)
    elements, top = ground.elements, ground.top
    first, last = max(0, top - ABOVE), top + NEAR
    near = min(last, ground.near)
    yield tuple(marked((*elements[top + 1 : near], *elements[first : top + 1][::-1]), ground))
    texts = _texts(elements[first:last], first)
    title = f"{titles.window_title(reading)} {titles.text(ground.headline)}"
    yield (*marked(elements[near:last], ground), *labelled(texts, ground), *alone(texts, ground, title))
    start, end = max(0, top - FAR[0]), top + FAR[1]
    far = (*_texts(elements[start:first], start, is_far=True), *_texts(elements[last:end], last, is_far=True))
    named = (text.holder for text in far if len(text.words) <= MAX_NAMES)
    paths = ((*[*islice(holder.iterancestors(), AROUND)][::-1], holder) for holder in named)
    yield (
        *marked(dict.fromkeys(one for path in paths for one in path), ground, is_near=False),
        *labelled(far, ground, is_near=False),
        *closing((*texts, *far), ground),
    )


@cache
def _starts() -> frozenset[str]:
    """Words of which an author line has one: of a label, or a given name."""
    known = name_kinds.known()
    return HINTS.union(filter(known.is_given, known.given))


def _texts(elements: Sequence[html.HtmlElement], first: int, *, is_far: bool = False) -> list[Text]:
    """The short texts of elements in the order in which they are read; of far ones, those that may name an author.

    first: the place of the first element.
    """
    found: list[tuple[float, int, Text]] = []
    end = 0
    for place, element in enumerate(elements, first):
        if is_far and element.tag in FRAMES and next(element.iterancestors("article"), None) is None:
            end = place + sum(1 for _ in element.iter())  # nothing in it is about the story
        for words, is_tail in ((element.text, False), (element.tail, True)) if place >= end else ():
            line = " ".join(words.split()) if words and len(words) < MAX_TEXT else ""
            if line and line not in SIGNS and (not is_far or _has(line, _starts())):
                last = place + (sum(1 for _ in element.iterdescendants()) if is_tail and len(element) else 0)
                text = Text(element.getparent() if is_tail else element, line, last)
                found.append((last + 0.5 * is_tail, -place, text))
    return [text for *_, text in sorted(found, key=itemgetter(0, 1))]


def _has(words: str, wanted: frozenset[str]) -> bool:
    """Whether a text begins with a label or has one of these words. To parse it takes fifty times as long."""
    start = words[:MAX_NAMES]
    folded = start.lower().replace(":", " ") if start.isascii() else fold.fold(start).words
    return start[0] in SIGNS or not LABEL_ENDS.isdisjoint(start) or not wanted.isdisjoint(folded.split())


def marked(elements: Iterable[html.HtmlElement], ground: Ground, *, is_near: bool = True) -> Iterator[Line]:
    """Lines that the markup calls the author's."""
    done: set[html.HtmlElement] = set()
    for element in elements:
        if element in done or not is_marked(element):
            continue
        line = _line(_row(element), "byline", is_near)
        is_subject = any(SUBJECT.search(link.get("href") or "") for link in element.iter("a"))
        if line and not is_subject and not ground.is_outside(element):
            done.update(element.iter() if any(map(name_kinds.is_person, line.names)) else ())
            yield line


def is_marked(element: html.HtmlElement) -> bool:
    """Whether an attribute of an element says that it is an author line, or leads to an author."""
    said = " ".join(element.values())
    return said != "" and (any(map(said.__contains__, MARKS)) or WRITER.search(said) is not None)


def _row(element: html.HtmlElement) -> str:
    """The text of an element, or of all links to authors that stand together."""
    around = element.getparent() if element.tag == "a" else None
    is_row = around is not None and any(link is not element and is_marked(link) for link in around.iterchildren("a"))
    return (_lines(around) if is_row and around is not None else "") or _lines(element)


def _lines(element: html.HtmlElement) -> str:
    """The text of an element: a line for each of its blocks, and a tab before each link to an author.

    Of a box that tells more of an author, only the beginning.
    """
    pieces = cast(list[Any], PIECES(element)) if line_of(element, MAX_BOX) else []
    others = (one if isinstance(one, str) or one.tag != "a" or is_marked(one) else "" for one in pieces)
    signs = (" ".join(one.split()) if isinstance(one, str) else "\t" if one.tag == "a" else "\n" for one in others)
    row = ""
    for line in " ".join(signs).split("\n"):
        line = "\t".join(filter(None, map(str.strip, line.split("\t"))))
        if len(row) + len(line) > MAX_LINE:
            return row if name_kinds.is_given(row) else ""
        row += f"\n{line}" if row and line else line
    return row


def _line(row: str, source: str, is_near: bool) -> Line | None:
    """A line that names people, or nothing but a desk, an agency or a login; None if it does neither."""
    text = " ".join(row.split())
    if not 3 <= len(text) <= MAX_LINE:
        return None
    names, (rest, is_said) = authors.people(row), authors.said(row)
    if source == "text" and not is_said:
        return None
    are_people, is_marked = [*map(name_kinds.is_person, names)], source == "byline"
    if not is_near and not any(are_people) and not (is_marked and is_said):
        return None  # so far off it may be a word of the page
    # A name has the capitals of one. A sentence that goes on after "by" has not.
    printed = [name for name in names[:1] if name in text or name.upper() in text]
    is_printed = bool(printed) and all(are_people[: 1 if is_said else None])
    if not is_printed and not (is_marked and is_said and any(are_people)):
        names = (rest,) if name_kinds.is_unsigned(rest) else names
        is_sentence = rest.islower() and rest.count(" ") > 1
        is_all = len(names) == 1 and len(text) <= MAX_NAMES and len(rest) <= len(names[0]) + 4 and not is_sentence
        if not is_all or not (is_said or (is_near and not name_kinds.is_told(text))):
            return None
    return Line(text, names, source, TRUST + STEP * (2 * is_near + is_marked + is_said))


def labelled(texts: Iterable[Text], ground: Ground, *, is_near: bool = True) -> Iterator[Line]:
    """Lines that begin with a label such as "By" or "Words:". A "by" inside a sentence begins none.

    Nor does "About" in a link, or with a name from the headline: the story is about that person.
    """
    for text in texts:
        rest, is_said = authors.said(text.words) if _has(text.words, HINTS) else ("", False)
        is_about = text.words.startswith("About") and (rest in titles.text(ground.headline) or text.holder.tag == "a")
        if is_said and not is_about and not ground.is_outside(text.holder):
            before, around = text.holder.getprevious(), text.holder.getparent()
            words = before.tail if before is not None else around.text if around is not None else ""
            is_inside = text.holder.tag in INLINE and (words or "").rstrip()[-1:].isalpha()
            if not is_inside and (line := _line(_whole(text, ground), "text", is_near)):
                yield line


def _whole(text: Text, ground: Ground) -> str:
    """The line that begins with a label. If the label stands alone, the names in the next texts belong to the line."""
    if authors.said(text.words)[0]:
        lines = (line for line in _lines(text.holder).split("\n") if line.startswith(text.words))
        starts = (text.holder.text, *(one.tail for one in text.holder.iterchildren("br")))  # of lines in a long text
        is_line = len(starts) > 1 and text.words in (" ".join((start or "").split()) for start in starts)
        return next(lines, text.words if is_line else "")
    first = text.place + (ground.elements[text.place] is not text.holder)  # it may follow the element in this place
    names = [one.words for one in _texts(ground.elements[first : first + NEXT], first) if one != text]
    end = 1
    while end + 1 < len(names) and names[end] in JOINTS:
        end += 2
    return " ".join((text.words, *names[:end]))


def alone(texts: Sequence[Text], ground: Ground, title: str) -> Iterator[Line]:
    """Names alone beside the date, or the only ones between headline and story. Those in the title do not count."""
    told = {word.removesuffix("s") for word in name_kinds.WORD.findall(title.lower())}
    named: dict[int, tuple[str, ...]] = {}
    for at, text in enumerate(texts):
        if text.place >= ground.end:  # there is none without a headline
            break
        is_label = at > 0 and texts[at - 1].words[-1] in authors.COLONS  # of who did something else
        names = () if is_label or SUBJECT.search(text.holder.get("href", "")) else _only_names(text.words)
        if names and not any(name in title or name.lower().split()[-1].removesuffix("s") in told for name in names):
            named[at] = names
    numbers = (at for at, text in enumerate(texts if named else ()) if DIGIT.search(text.words))
    dated = [at for at in numbers if texts[at].holder.tag == "time" or any(expressions(texts[at].words))]
    plain = [at for at in named if texts[at].place > ground.top and texts[at].holder.tag not in {"a", *BOLD}]
    for at, names in named.items():
        is_only = _is_bold(texts, at) if at not in plain else plain == [at] and any(map(name_kinds.is_given, names))
        distance = 1 if is_only else min((abs(at - other) for other in dated), default=BESIDE + 1)
        are_people = all(map(name_kinds.is_person, names))
        is_plain = not any(name.count(" ") > 1 or name_kinds.is_ordinary(name) for name in names)
        is_near = distance <= 1 and is_plain and (are_people or len(names) == 1)
        is_given = are_people and any(map(name_kinds.is_given, names))
        if distance <= BESIDE and (is_near or is_given) and not ground.is_outside(texts[at].holder):
            yield Line(texts[at].words, names, "alone", ALONE + 0.05 * is_only)


def _is_bold(texts: Sequence[Text], at: int) -> bool:
    """Whether a name is alone on its line, in bold. If there are several of them, the story is about these people."""
    bold = (text for text in texts[at:] if text.holder.tag in BOLD)
    alone = (text for text in bold if line_of(text.holder.getparent(), MAX_LINE) == text.words)
    return [text for text in alone if any(map(name_kinds.is_person, _only_names(text.words)))] == [texts[at]]


def closing(texts: Iterable[Text], ground: Ground) -> Iterator[Line]:
    """The name below the last paragraph: "— Ida Falk, New Quay". It stands only there, and not behind a quotation."""
    for holder, words, _ in texts:
        signed = words.lstrip("—–- ")
        block = next(one for one in (holder, *holder.iterancestors()) if one.tag not in INLINE)
        before = block.getprevious() if signed != words or name_kinds.is_given(words) else None
        is_below = before is not None and before.tag == "p" and len(before.text or "") > PARAGRAPH
        names = _only_names(signed.partition(",")[0]) if is_below and not ground.is_outside(block) else ()
        if before is not None and names and (signed != words or all(map(name_kinds.is_given, names))):
            body, after = ground.elements[0].text_content(), block.getnext()
            is_last = after is None or len(after.text_content().strip()) <= PARAGRAPH
            is_quoted = before.text_content().rstrip().endswith(("”", "“", '"', "»", "«"))
            if is_last and not is_quoted and all(body.count(name.split()[-1]) == 1 for name in names):
                yield Line(words, names, "alone", ALONE)


def _only_names(words: str) -> tuple[str, ...]:
    """The names in a text that holds nothing else but a date, and what people do."""
    is_dated = DIGIT.search(words) is not None
    is_titled = is_dated or not any(word[0].islower() for word in {*words.split()} - name_kinds.PARTICLES - JOINTS)
    is_word = " " not in words and not CAMEL.match(words) and not name_kinds.is_given(words)
    is_name = is_dated or not (is_word or ":" in words or name_kinds.is_ordinary(words))
    is_aged = words[-4:-2] == ", " and words[-2:].isdecimal()  # "Ann Lee, 41" is told of
    if not 3 <= len(words) <= MAX_NAMES * (1 + is_dated) or not is_titled or not is_name or is_aged:
        return ()
    rest, is_said = authors.said(words := words.strip(" |•·–—-"))
    first = rest.partition("|")[0].strip()
    names = () if is_said or not first[:1].isupper() else authors.people(first)
    is_sure = first == words or all(name_kinds.is_person(name) and name_kinds.is_given(name) for name in names)
    return names if is_sure and sum(map(len, names)) + 5 * len(names) >= len(first) else ()
