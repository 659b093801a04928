"""Finds the label or the markup with which an outlet marks a page as paid for."""

import re
from itertools import islice, takewhile

from lxml import html

from aggregator.happenings.promotions import is_sponsored_label
from aggregator.reading.kind.features import declared_types
from aggregator.reading.markup.blocks import ends_sentence
from aggregator.reading.page import Reading
from aggregator.reading.titles import find_headline

SPONSORED_TYPE = "AdvertiserContentArticle"  # of schema.org
MAX_TEXTS_BEFORE = 3  # the headline; further away, a label may belong to a teaser or a banner
MAX_TEXTS_AFTER = 6
MAX_ANCESTORS = 2
ADVERTISEMENT_CLASS = re.compile(r"\bcta-card\b")  # Ghost's "call to action", which may also open a post


def is_sponsored(reading: Reading) -> bool:
    """Whether the page's type, its category in the feed, or a label next to its headline says so."""
    entry = reading.page.headline
    if SPONSORED_TYPE in declared_types(reading) or (entry and is_sponsored_label(entry.section)):
        return True
    return any(map(is_sponsored_label, _texts_around_headline(reading)))


def _texts_around_headline(reading: Reading) -> list[str]:
    headline = find_headline(reading)
    if headline is None:
        return []
    before: list[str] = []
    after: list[str] = []
    for element in (headline, *islice(headline.iterancestors(), MAX_ANCESTORS - 1)):
        if element.tag in ("article", "main", "body"):
            break
        for sibling in islice(element.itersiblings(preceding=True), MAX_TEXTS_BEFORE):
            before += reversed([*filter(None, map(str.strip, sibling.itertext()))])
        for sibling in islice(element.itersiblings(), MAX_TEXTS_AFTER):
            texts = islice(filter(None, map(str.strip, sibling.itertext())), MAX_TEXTS_AFTER)
            after += ("" if _labels_advertisement(text, sibling) else text for text in texts)
    return before[:MAX_TEXTS_BEFORE] + after[:MAX_TEXTS_AFTER]


def _labels_advertisement(text: str, section: html.HtmlElement) -> bool:
    """Whether a text is the label of a box inside the story. section: the element below the headline that has it."""
    if not is_sponsored_label(text):
        return False
    label = next((element for element in section.iter() if (element.text or "").strip() == text), section)
    boxes = list(takewhile(lambda box: box is not section, (label, *label.iterancestors())))
    if section.find(".//p") is not None or section.tag == "aside":  # a mere line there may follow the standfirst
        boxes.append(section)
    return any(ADVERTISEMENT_CLASS.search(box.get("class", "")) or _interrupts_text(box) for box in boxes)


def _interrupts_text(box: html.HtmlElement) -> bool:
    """Whether a box follows a paragraph, and the text goes on after it."""
    preceding, following = box.itersiblings("p", preceding=True), box.itersiblings("p")
    return any(map(_is_sentence, preceding)) and any(map(_is_sentence, following))


def _is_sentence(paragraph: html.HtmlElement) -> bool:
    return ends_sentence(paragraph.text_content().strip())
