"""Finds the dates that a page prints, and those in its URL and scripts. Nothing is parsed here."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice
from typing import NamedTuple

from lxml import html

from aggregator.reading.dates.expressions import DATE_WITHOUT_YEAR, RELATIVE_DATE, find_date_expressions
from aggregator.reading.markup.blocks import INLINE, short_text
from aggregator.reading.surroundings import PageOutline
from aggregator.utils.named_times import MONTH

MARKED_CONFIDENCE = 0.65  # in <time>, or an element with a class such as "date"
PRINTED_CONFIDENCE = 0.6
SCRIPT_CONFIDENCE = 0.51
SIDEBAR_CONFIDENCE = 0.4
PENALTY = 0.15  # for the date of an update, an ambiguous date, or one far from the headline
MAX_LINE_CHARS = 200  # of a longer text, only the start is searched
MAX_DATE_CHARS = 40

# The place and date with which a paragraph may start. "On 3 March 1998" starts a sentence instead.
PARAGRAPH_DATELINE = re.compile(
    r"^\s*(?:.{4,50}?(?=\s*[–—|(]|\s--?\s)|(?!(?:on|in|am|le|el|il|em|op|den)\s).{0,19}\d(?!\d)\)?)", re.I
)
UPDATED_LABEL = re.compile(
    r"(?i:\b(?:[uo]pp?dat|modifi|edited|revised|reviewed|changed|z?a[ck]?tuali[sz]|a[ck]t\.|(?:ge)?änder|mise? à jour|"
    r"aggiorna|bijgewerkt|gewijzigd|päivite|güncelle|об?новлен|diperbarui|cập nhật|stand\b)|更新|修改|수정|تحديث|עודכן)"
)
PUBLISHED_LABEL = re.compile(
    r"(?i:\b(?:o?pub+li|о?публи|post(?:ed|é|ad|at| time)|veröff|erschienen|en ligne|\w*mitteilung vom))"
)
# A label may follow one word ("First published on"), or a phrase such as "This page was".
_LABEL_PREFIX = r"\W*(?:.*\()?(?:th[ei]s\s.{0,40}?|diese\w?\s.{0,40}?|[^\W\d_]+\W+)?"
DATE_LABEL = re.compile(
    rf"{_LABEL_PREFIX}(?:{PUBLISHED_LABEL.pattern}|{UPDATED_LABEL.pattern})|\W*(?:dat(?:e|um|a)|fecha)\b", re.I
)
OTHER_KIND_OF_DATE = re.compile(
    r"©|\(c\)|\b(?:copyright|born|birth|bday|died|death|event|premier|tour|concert|gig|received|accepted|"
    r"(?<!press )(?<!immediate )releas\w*:?\s|geboren|geb\.|gestorben|nacid|née? le|nat[oa] )",
    re.I,
)
PART_SEPARATOR = re.compile(r"[|•·⋅,–—>]|[:：](?=.*\w)|\s-\s|//|\b(?:by|von|par|por|av)\s|\.\s(?=publi)", re.I)
WORD = re.compile(r"[^\W\d_]{2,}")
LOWER_CASE_WORD = re.compile(r"\b[^\W\d_A-Z][^\W\d_]{1,14}")  # or a piece of a script without case
BYLINE_HINT = re.compile(r"avatar|author|\b[Bb]y\s|[|•·]")  # in the class of a portrait, or in the text below it
IMAGE_TAGS = ("img", "picture", "amp-img", "figure")
# ISO 8601, a Unix timestamp, or JavaScript's Date.toString().
MACHINE_DATE = re.compile(r"\s*(?:\d{4}-\d\d-\d\d|1\d{9}(?:\d{3})?\s*$|[A-Z][a-z]{2} [A-Z][a-z]{2} \d\d \d{4} \d\d:)")
DATE_CLASS = re.compile(r"date|time|publish|posted|byline|meta", re.I)
POST_DATE_CLASS = re.compile(
    r"(?:post|entry|article|story|blog|news|pub(?:lish|lication)?)[-_]*(?:date|meta|time)|published|posted|byline", re.I
)
OTHER_STORIES_CLASS = re.compile(
    r"comments?\b|respond|disqus|related|recommend|latest|popular|trending|most-|more-|upcoming", re.I
)
# Quick tests before the search: for a date with a year, and for any date in the story's header.
MAY_HAVE_FULL_DATE = re.compile(r"\d(?:\d{3}|[./-]\s?\d\d?[./-]\s?\d)")
MAY_HAVE_DATE = re.compile(rf"\d|{RELATIVE_DATE.pattern}", re.I)
# /2026/11/23/, /2026/1/5/, /20261123-, /2026/nov/23/
DATE_IN_URL = re.compile(
    rf"/((?:19|20)\d\d)(?=\D|\d{{4}}(?!\d))([/-]?)(0?[1-9]|1[0-2]|{MONTH})\2"
    # In "/2026/12/10-things", the number begins the headline. With a leading zero or before an id, it is a day.
    r"(?!(?<=/)[1-9]\d?[_-](?!\d+(?:/|$)))"
    r"(0?[1-9]|[12]\d|3[01])(?=[/_-]|$)"
)
# A key such as "datePublished" and its value. Starting with two letters is ten times as fast as starting with a quote.
DATE_IN_SCRIPT = re.compile(
    r"""ub(?<!n.ub)(?:lish|licat|_?[dD]ate)\w*(?:\\?["']|&quot;)\s*:\s*(?:\\?["']|&quot;)?"""
    r"""(20\d\d-?(?:0\d|1[0-2])-?[0-3]\d(?!\d)[^"'\\&]{0,20}|1\d{9}(?:\d{3})?\b)"""
)


@dataclass(frozen=True, slots=True)
class DateLine:
    """An unparsed date.

    confidence: that it is the publication date, 0..1. is_updated: it is labelled as the date of an update.
    is_sole: nothing but a label is beside it. is_published: its label or class says that it dates the post.
    """

    expression: str
    source: str
    confidence: float
    is_updated: bool = False
    is_sole: bool = False
    is_published: bool = False


class _DateInText(NamedTuple):
    expression: str
    label: str  # the words before it
    is_marked: bool
    is_sole: bool


def dates_in_url(url: str, confidence: float) -> Iterator[DateLine]:
    """Yield the dates in a URL's path."""
    for match in DATE_IN_URL.finditer(url):
        yield DateLine("-".join(match.group(1, 3, 4)), "url", confidence)


def dates_in_scripts(markup: str) -> Iterator[DateLine]:
    """Yield the publication date that a page's scripts contain.

    If they contain different days, yield nothing, because those are the dates of other stories.
    """
    values = (match[1] for match in DATE_IN_SCRIPT.finditer(markup))
    first = next(values, "")
    if first and all(other[:10] == first[:10] for other in values):
        yield DateLine(first, "script", SCRIPT_CONFIDENCE)


def printed_dates(outline: PageOutline, start: int, end: int) -> Iterator[DateLine]:
    """Yield the dates in `outline.elements[start:end]`, except those in sentences, captions, comments and teasers."""
    for index, element in enumerate(outline.elements[start:end], start):
        is_in_header = outline.headline_at <= index < outline.text_start
        for holder, text in texts_with_dates(element, is_in_header):
            for date in _dates_in_text(element, holder, text):
                is_comment_age = not is_in_header and RELATIVE_DATE.fullmatch(date.expression)  # "2 hours ago"
                if not is_comment_age and (line := _to_dateline(date, holder, index, outline)):
                    yield line


def texts_with_dates(element: html.HtmlElement, is_in_header: bool) -> Iterator[tuple[html.HtmlElement, str]]:
    """Yield the element's text and tail if they may have a date, each with the element that contains it."""
    text, tail = element.text or "", element.tail or ""
    may_be_script_filled = is_in_header or not (text or len(element))
    has_date = _may_have_date(text, is_in_header) or (
        may_be_script_filled and any(map(MACHINE_DATE.match, element.values()))
    )
    if has_date and element.getparent() is not None:
        yield element, _searchable_part(text)
    if _may_have_date(tail, is_in_header) and (parent := element.getparent()).getparent() is not None:
        yield parent, _searchable_part(tail)


def _may_have_date(text: str, is_in_header: bool) -> bool:
    if not text or text.isspace():
        return False
    return bool(MAY_HAVE_FULL_DATE.search(text, 0, MAX_LINE_CHARS) or (is_in_header and MAY_HAVE_DATE.search(text)))


def _searchable_part(text: str) -> str:
    if len(text) > MAX_LINE_CHARS:
        text = "".join(PARAGRAPH_DATELINE.findall(text))
    return " ".join(text.split())


def _to_dateline(date: _DateInText, holder: html.HtmlElement, index: int, outline: PageOutline) -> DateLine | None:
    """Rate a date by its position on the page. None if it can't be the story's."""
    is_near = outline.header_start <= index < (outline.header_end if date.is_marked else outline.text_start)
    stands_alone = date.is_sole and holder.tag != "td"  # a table may list concerts
    if not (date.is_marked or stands_alone or (is_near and holder is not outline.headline)):
        return None
    if _is_caption(holder, date.is_sole):
        return None
    is_updated = bool(UPDATED_LABEL.search(PUBLISHED_LABEL.split(date.label)[-1]))  # the last label counts
    source, confidence = ("time", MARKED_CONFIDENCE) if date.is_marked else ("text", PRINTED_CONFIDENCE)
    if outline.is_outside(holder):
        if _is_of_other_story(holder) or outline.is_card(holder):
            return None
        confidence = SIDEBAR_CONFIDENCE
    elif is_updated or not is_near:
        confidence -= PENALTY
    is_published = PUBLISHED_LABEL.search(date.label) is not None or _is_marked_as_post_date(holder)
    return DateLine(date.expression, source, confidence, is_updated, date.is_sole, is_published)


def _is_marked_as_post_date(holder: html.HtmlElement) -> bool:
    """Return whether an element, or its small parent, has a class, id or itemprop such as "post-date"."""
    parent = holder.getparent()
    elements = (holder, parent) if short_text(parent, MAX_LINE_CHARS) else (holder,)
    names = (element.get(name, "") for element in elements for name in ("class", "id", "itemprop"))
    return any(map(POST_DATE_CLASS.search, names))


def _dates_in_text(element: html.HtmlElement, holder: html.HtmlElement, text: str) -> Iterator[_DateInText]:
    """Yield the dates in the text or tail of *element*, or in its attributes.

    holder: the element that contains the text.
    """
    parent = holder.getparent()
    names = (str(node.get(name)) for node in (holder, parent) for name in ("class", "id", "itemprop", "property"))
    markup = " ".join((*names, holder.tag, *holder.keys()))
    is_marked = bool(DATE_CLASS.search(markup))
    is_marked_update = UPDATED_LABEL.search(markup) or "dateModified" in markup
    markup_label = "updated" if is_marked_update and "publi" not in markup.lower() else ""
    if text.isdecimal():  # day, month and year may each have an element
        text = short_text(parent, MAX_DATE_CHARS) or text
    elif holder.find("sup") is not None:
        text = short_text(holder, MAX_DATE_CHARS) or text

    attribute = next(filter(MACHINE_DATE.match, (*holder.values(), *parent.values())), None)
    if attribute and is_marked and not _is_stale(attribute, text):
        if markup_label and len(printed := list(find_date_expressions(text))) > 1:
            expression, before, _ = printed[0]  # the publication, beside the update that the attribute repeats
            yield _DateInText(expression, before, True, True)
        label = f"{markup_label} {_preceding_text(element, holder)} {text or short_text(holder, MAX_DATE_CHARS)}"
        yield _DateInText(attribute, label, True, True)
        return
    expressions = list(find_date_expressions(text))
    for expression, before, after in expressions:
        # The date's own part of the line. If a full stop follows, it may be the rest of a sentence.
        context = PART_SEPARATOR.split(before)[-1], after if after.endswith(".") else PART_SEPARATOR.split(after)[0]
        has_label = bool(DATE_LABEL.match(" ".join(context)))
        is_in_sentence = not has_label and any(len(LOWER_CASE_WORD.findall(part)) > 1 for part in context)
        if not is_in_sentence and not OTHER_KIND_OF_DATE.search(f"{before} {markup}"):
            label = f"{markup_label} {_preceding_text(element, holder)} {before}"
            yield _DateInText(expression, label, is_marked, has_label or not WORD.search(before + after))
    is_called_date = "date" in markup or _is_lone_time(holder)
    may_lack_year = not expressions and is_called_date and len(text) <= MAX_DATE_CHARS
    day = DATE_WITHOUT_YEAR.search(text) if may_lack_year else None
    if day and not OTHER_KIND_OF_DATE.search(f"{text[: day.start()]} {holder.get('class')}"):
        yield _DateInText(day[0], text, is_marked, False)


def _is_lone_time(element: html.HtmlElement) -> bool:
    """Return whether an element is a <time> beside the <h1>, with no words around it.

    Any other <time> may give the date of something else, such as a concert.
    """
    parent = element.getparent()
    if element.tag != "time" or parent.find("h1") is None:
        return False
    texts = [parent.text or "", *(child.tail or "" for child in parent)]
    texts += [child.text_content() for child in parent if child is not element and child.tag in INLINE]
    return not any(map(str.isalnum, "".join(texts)))


def _is_stale(attribute: str, text: str) -> bool:
    """Return whether an ISO date in an attribute is years away from the date that its element prints."""
    attribute_year = re.match(r"\s*(\d{4})-", attribute)
    printed_years = re.findall(r"(?<!\d)(?:19|20)\d\d(?!\d)", text)
    if attribute_year is None or not printed_years or UPDATED_LABEL.search(text):
        return False
    return all(abs(int(year) - int(attribute_year[1])) > 1 for year in printed_years)


def _preceding_text(element: html.HtmlElement, holder: html.HtmlElement) -> str:
    """Return the words before a text, back to the last digit, which may be the label of its date."""
    text = "" if holder is element else short_text(element, MAX_DATE_CHARS)
    for sibling in islice(element.itersiblings(preceding=True), 2):
        text = f"{short_text(sibling, MAX_DATE_CHARS)} {sibling.tail or ''} {text}"
    return re.split(r"\d", f"{element.getparent().text or ''} {text}")[-1][-MAX_DATE_CHARS:]


def _is_of_other_story(element: html.HtmlElement) -> bool:
    """Return whether an element is in comments, an <aside> or a list of other stories."""
    path = (node for node in (element, *element.iterancestors()) if node.tag not in ("body", "html"))
    return any(
        node.tag == "aside" or OTHER_STORIES_CLASS.search(f"{node.get('class')} {node.get('id')}") for node in path
    )


def _is_caption(element: html.HtmlElement, is_sole: bool) -> bool:
    """Return whether an element with a date is an image's caption.

    is_sole: nothing but a label is beside the date.
    """
    for node in (element, *element.iterancestors()):
        if node.tag == "figure":
            return True
        parent = node.getparent() if "caption" in (node.get("class") or "") else None
        if parent is not None and next(parent.iter(*IMAGE_TAGS), None) is not None:
            return True
    image = element.getprevious()
    if is_sole or element.tag != "p" or image is None or image.tag not in IMAGE_TAGS:
        return False
    is_byline = BYLINE_HINT.search(f"{image.get('class')} {element.text}") is not None
    return not is_byline and image.find(".//figcaption") is None
