"""Finds the label or the markup with which an outlet marks a page as paid for."""

import re
from itertools import islice, takewhile
from typing import cast

from lxml import etree, html

from aggregator.happenings.promotions import discloses_sponsor, is_sponsored_label
from aggregator.reading.kind.features import declared_types
from aggregator.reading.markup.blocks import ends_sentence
from aggregator.reading.markup.names import is_marked_as_standfirst, is_marked_as_story
from aggregator.reading.page import Reading
from aggregator.reading.titles import find_headline
from aggregator.text.urls import find_domain, join_url

SPONSORED_TYPE = "AdvertiserContentArticle"  # of schema.org
MAX_TEXTS_BEFORE = 3  # the headline; further away, a label may belong to a teaser or a banner
MAX_TEXTS_AFTER = 6
MAX_ANCESTORS = 2
ADVERTISEMENT_CLASS = re.compile(r"\bcta-card\b")  # Ghost's "call to action", which may also open a post
WORD = re.compile(r"[^\W\d_]{2}")
BYLINE_OR_DATE = re.compile(r"^[Bb]y(?:$| [A-Z])|^.{0,30}\b(?:20\d\d|ago|min read)$")
IS_AUTHOR = "@rel='author' or contains(@class, 'author') or contains(@href, 'author')"
TEXTS_WITHOUT_BYLINE = etree.XPath(f".//text()[not(parent::time or parent::*[{IS_AUTHOR}])]")


def is_sponsored(reading: Reading) -> bool:
    """Whether the page's type, its category in the feed, or a label next to its headline says so."""
    entry = reading.page.headline
    if SPONSORED_TYPE in declared_types(reading) or (entry and is_sponsored_label(entry.section)):
        return True
    return any(is_sponsored_label(text) or discloses_sponsor(text) for text in _texts_around_headline(reading))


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
            after += ("" if _labels_advertisement(text, sibling, reading.page.url) else text for text in texts)
    return before[:MAX_TEXTS_BEFORE] + after[:MAX_TEXTS_AFTER]


def _labels_advertisement(text: str, section: html.HtmlElement, url: str) -> bool:
    """Whether a text is the label of a box inside the story. section: the element below the headline that has it.

    A label that stands alone, or with a byline, is that of the story.
    """
    if not is_sponsored_label(text):
        return False
    label = next((element for element in section.iter() if (element.text or "").strip() == text), section)
    inner_boxes = list(takewhile(lambda box: box is not section, (label, *label.iterancestors())))
    if " " not in text and any(map(_may_head_empty_slot, inner_boxes)):
        return True
    return any(_is_advertisement(box, text, url) for box in (*inner_boxes, section))


def _may_head_empty_slot(box: html.HtmlElement) -> bool:
    """Whether a bare "Sponsored" stands in the middle of the text, where a script adds the advertisement."""
    previous = box.getprevious()
    follows_standfirst = previous is not None and is_marked_as_standfirst(previous)
    return _interrupts_text(box) and not follows_standfirst


def _is_advertisement(box: html.HtmlElement, label: str, url: str) -> bool:
    """Whether a box with this label has an advertiser's content, and the story's text goes on after it."""
    if ADVERTISEMENT_CLASS.search(box.get("class", "")):
        return True
    texts = [text.strip() for text in cast(list[str], TEXTS_WITHOUT_BYLINE(box)) if WORD.search(text)]
    other_texts = [text for text in texts if text != label and not BYLINE_OR_DATE.search(text)]
    has_link = any(_leads_off_site(link, url) for link in box.iter("a"))
    if _interrupts_text(box):
        has_slot = box.find(".//ins") is not None  # which a script fills
        return bool(other_texts) or has_link or has_slot
    # Before the first paragraph, a box with less may be the story's header, or a note on its sponsor.
    has_offer = texts[:1] == [label] and has_link and any(map(ends_sentence, other_texts))
    return has_offer and not is_marked_as_story(box) and any(map(_is_sentence, box.itersiblings("p")))


def _leads_off_site(link: html.HtmlElement, url: str) -> bool:
    target = join_url(url, link.get("href", ""))
    return find_domain(target) not in ("", find_domain(url))


def _interrupts_text(box: html.HtmlElement) -> bool:
    """Whether a box follows a paragraph, and the text goes on after it."""
    preceding, following = box.itersiblings("p", preceding=True), box.itersiblings("p")
    return any(map(_is_sentence, preceding)) and any(map(_is_sentence, following))


def _is_sentence(paragraph: html.HtmlElement) -> bool:
    return ends_sentence(paragraph.text_content().strip())
