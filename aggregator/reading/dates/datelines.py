"""Dates that a page shows, and what the words and the markup around them say; and those of addresses and scripts."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice

from lxml import html

from aggregator.reading.dates.expressions import RELATIVE, YEARLESS, expressions
from aggregator.reading.markup.blocks import line_of
from aggregator.reading.surroundings import Ground
from aggregator.text.named_times import MONTH

MARKED, PRINTED, FRAMED = 0.65, 0.6, 0.4  # confidence of a date in an element for dates, in another, in a sidebar
DOUBT = 0.15  # subtracted for the day of a change, a day without a year, and one far from the headline
MAX_LINE = 200  # characters of a text that is more than a paragraph's beginning
# The beginning of a paragraph that may begin with its place and date; "On 3 March 1998" begins a sentence.
START = re.compile(
    r"^\s*(?:.{4,50}?(?=\s*[–—|(]|\s--?\s)|(?!(?:on|in|am|le|el|il|em|op|den)\s).{0,19}\d(?!\d)\)?)", re.I
)
SHORT = 40  # characters of a text that is nothing but a date
UPDATED = re.compile(
    r"(?i:\b(?:[uo]pp?dat|modifi|edited|revised|reviewed|changed|z?a[ck]?tuali[sz]|a[ck]t\.|(?:ge)?änder|mise? à jour|"
    r"aggiorna|bijgewerkt|gewijzigd|päivite|güncelle|об?новлен|diperbarui|cập nhật|stand\b)|更新|修改|수정|تحديث|עודכן)"
)
SAID = re.compile(r"(?i:\b(?:o?pub+li|о?публи|post(?:ed|é|ad|at| time)|veröff|erschienen|en ligne|\w*mitteilung vom))")
# What a label begins with: one word at most ("First published on"), or the page ("This page was last modified on").
BEFORE = r"\W*(?:.*\()?(?:th[ei]s\s.{0,40}?|diese\w?\s.{0,40}?|[^\W\d_]+\W+)?"
LABEL = re.compile(rf"{BEFORE}(?:{SAID.pattern}|{UPDATED.pattern})|\W*(?:dat(?:e|um|a)|fecha)\b", re.I)
ANOTHER = re.compile(
    r"©|\(c\)|\b(?:copyright|born|birth|bday|died|death|event|premier|tour|concert|gig|received|accepted|"
    r"(?<!press )(?<!immediate )releas\w*:?\s|geboren|geb\.|gestorben|nacid|née? le|nat[oa] )",
    re.I,
)
APART = re.compile(r"[|•·⋅,–—>]|[:：](?=.*\w)|\s-\s|//|\b(?:by|von|par|por|av)\s|\.\s(?=publi)", re.I)
WORD = re.compile(r"[^\W\d_]{2,}")
SMALL = re.compile(r"\b[^\W\d_A-Z][^\W\d_]{1,14}")  # a word that is no name, or a part of a line without blanks
BYLINE = re.compile(r"avatar|author|\b[Bb]y\s|[|•·]")  # in the class of a portrait, or in the text below it
PICTURES = ("img", "picture", "amp-img", "figure")
# ISO 8601, seconds or milliseconds since 1970, or what JavaScript makes of a date.
MACHINE = re.compile(r"\s*(?:\d{4}-\d\d-\d\d|1\d{9}(?:\d{3})?\s*$|[A-Z][a-z]{2} [A-Z][a-z]{2} \d\d \d{4} \d\d:)")
NAMED = re.compile(r"date|time|publish|posted|byline|meta", re.I)  # what the markup calls an element with a date
DATED = re.compile(r"\d(?:\d{3}|[./-]\s?\d\d?[./-]\s?\d)")  # in every date that has its year
NEAR_DATED = re.compile(rf"\d|{RELATIVE.pattern}", re.I)  # in those that only stand between the headline and the text
# Elements with dates of their own, by their class or id: comments, and lists of other stories.
OTHERS = re.compile(r"comments?\b|respond|disqus|related|recommend|latest|popular|trending|most-|more-|upcoming", re.I)
# /2026/11/23/, /2026/1/5/, /20261123-, /2026/nov/23/
ADDRESS = re.compile(
    rf"/((?:19|20)\d\d)(?=\D|\d{{4}}(?!\d))([/-]?)(0?[1-9]|1[0-2]|{MONTH})\2(0?[1-9]|[12]\d|3[01])(?=[/_-]|$)"
)
# What the script of a page that is made in the browser says, whatever it is written in. The search begins with two
# letters: from a quote it would take ten times as long.
SCRIPTED = re.compile(
    r"""ub(?<!n.ub)(?:lish|licat|_?[dD]ate)\w*(?:\\?["']|&quot;)\s*:\s*(?:\\?["']|&quot;)?"""
    r"""(20\d\d-?(?:0\d|1[0-2])-?[0-3]\d(?!\d)[^"'\\&]{0,20}|1\d{9}(?:\d{3})?\b)"""
)


@dataclass(frozen=True, slots=True)
class DateLine:
    """A date as a page gives it: in words, or as programs write it.

    source: where it stands. confidence: that it is the day of the publication, 0..1. is_updated: whether the page says
    that it is the day of a later change. is_sole: whether nothing but a label stands beside it.
    """

    expression: str
    source: str
    confidence: float
    is_updated: bool = False
    is_sole: bool = False


def addressed(address: str, confidence: float) -> Iterator[DateLine]:
    """The day in an address."""
    for match in ADDRESS.finditer(address):
        yield DateLine("-".join(match.group(1, 3, 4)), "url", confidence)


def scripted(markup: str) -> Iterator[DateLine]:
    """The date in the scripts of a page; none if they have several days, as most are those of other stories."""
    found = (match[1] for match in SCRIPTED.finditer(markup))
    first = next(found, "")
    if first and all(other[:10] == first[:10] for other in found):
        yield DateLine(first, "script", 0.51)


def seen(ground: Ground, first: int, last: int) -> Iterator[DateLine]:
    """The dates that stand alone in the elements from *first* to *last*.

    Those of captions, comments and other stories are left out. Those of sidebars and footers are trusted least.
    """
    for place, element in enumerate(ground.elements[first:last], first):
        is_opening = ground.top <= place < ground.end
        for holder, words in texts(element, is_opening):
            for expression, said, is_marked, is_sole in _dated(element, holder, words):
                is_near = ground.first <= place < (ground.near if is_marked else ground.end)
                is_told = (is_near and holder is not ground.headline) or is_marked or (is_sole and holder.tag != "td")
                is_comment = not is_opening and RELATIVE.fullmatch(expression)  # "2 hours ago"
                if not is_told or is_comment or _is_quoted(holder, is_sole):  # a table may be one of concerts
                    continue
                is_framed = ground.is_outside(holder)
                if not (is_framed and (_is_of_others(holder) or ground.is_card(holder))):
                    is_updated = bool(UPDATED.search(SAID.split(said)[-1]))  # the last label counts
                    trust = (MARKED if is_marked else PRINTED) - DOUBT * (is_updated or not is_near)
                    source = "time" if is_marked else "text"
                    yield DateLine(expression, source, FRAMED if is_framed else trust, is_updated, is_sole)


def texts(element: html.HtmlElement, is_opening: bool) -> Iterator[tuple[html.HtmlElement, str]]:
    """The texts at an element that may have a date: (the element that holds the text, its words).

    An element without words counts if it has a date as an attribute, from which a script makes them.
    """
    for is_tail, words in (False, element.text or ""), (True, element.tail or ""):
        is_said = words != "" and not words.isspace()
        is_dated = is_said and bool(DATED.search(words, 0, MAX_LINE) or (is_opening and NEAR_DATED.search(words)))
        if not is_dated and not is_tail and (is_opening or not (words or len(element))):
            is_dated = any(map(MACHINE.match, element.values()))
        holder = element.getparent() if is_tail and is_dated else element  # to ask each element takes long
        if is_dated and holder.getparent() is not None:
            yield holder, " ".join((words if len(words) <= MAX_LINE else "".join(START.findall(words))).split())


def _before(element: html.HtmlElement, holder: html.HtmlElement) -> str:
    """The words before a text at an element, which may say of what it is the date; those since the last number."""
    words = "" if holder is element else line_of(element, SHORT)
    for before in islice(element.itersiblings(preceding=True), 2):
        words = f"{line_of(before, SHORT)} {before.tail or ''} {words}"
    return re.split(r"\d", f"{element.getparent().text or ''} {words}")[-1][-SHORT:]


def _dated(element: html.HtmlElement, holder: html.HtmlElement, words: str) -> Iterator[tuple[str, str, bool, bool]]:
    """The dates of a text at an element that are in no sentence, and not of a birth or an event.

    Each with the words before it, whether the markup calls it a date, and whether nothing but a label is beside it.
    """
    around = holder.getparent()
    names = (str(one.get(key)) for one in (holder, around) for key in ("class", "id", "itemprop", "property"))
    called = " ".join((*names, holder.tag, *holder.keys()))
    is_marked = bool(NAMED.search(called))
    if words.isdecimal() or holder.find("sup") is not None:  # a day, its month and its year may have an element each
        words = line_of(around if words.isdecimal() else holder, SHORT) or words
    machine = next(filter(MACHINE.match, (*holder.values(), *around.values())), None)
    named = "updated" if UPDATED.search(called) and "publi" not in called.lower() else ""
    if machine and is_marked:
        yield machine, f"{named} {_before(element, holder)} {words or line_of(holder, SHORT)}", True, True
        return
    for expression, before, after in (found := list(expressions(words))):
        # What else its part of the line has; behind it, that may be the rest of a sentence.
        parts = APART.split(before)[-1], after if after.endswith(".") else APART.split(after)[0]
        is_labelled = bool(LABEL.match(" ".join(parts)))
        is_told = is_labelled or all(len(SMALL.findall(part)) <= 1 for part in parts)
        if is_told and not ANOTHER.search(f"{before} {called}"):
            said = f"{named} {_before(element, holder)} {before}"
            yield expression, said, is_marked, is_labelled or not WORD.search(before + after)
    if not found and "date" in called and len(words) <= SHORT and (day := YEARLESS.search(words)):
        yield day[0], words, is_marked, False


def _is_of_others(element: html.HtmlElement) -> bool:
    """Whether an element stands in comments, beside the story, or in a list of other stories."""
    around = (one for one in (element, *element.iterancestors()) if one.tag not in ("body", "html"))
    return any(one.tag == "aside" or OTHERS.search(f"{one.get('class')} {one.get('id')}") for one in around)


def _is_quoted(element: html.HtmlElement, is_sole: bool) -> bool:
    """Whether an element with a date is a picture's caption. is_sole: whether only a label stands beside the date."""
    for around in (element, *element.iterancestors()):
        place = around.getparent() if "caption" in (around.get("class") or "") else None
        if around.tag == "figure" or (place is not None and next(place.iter(*PICTURES), None) is not None):
            return True
    before = element.getprevious()
    is_below = not is_sole and element.tag == "p" and before is not None and before.tag in PICTURES
    is_byline = is_below and BYLINE.search(f"{before.get('class')} {element.text}")
    return is_below and not is_byline and before.find(".//figcaption") is None  # one caption is enough
