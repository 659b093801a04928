"""Recognises the index of a site's posts, whose excerpts may be so long that it reads like a story."""

import re
from collections import Counter
from urllib.parse import urlsplit

from lxml import html

from aggregator.reading.dates.datelines import printed_dates
from aggregator.reading.markup.blocks import count_words
from aggregator.reading.page import Reading
from aggregator.reading.surroundings import page_outline
from aggregator.utils.printable import comparison_key
from aggregator.utils.urls import join_url

MAX_TITLE_WORDS = 4  # of the name of a section; a round-up has a headline
MIN_TEASERS, MAX_TEASERS = 2, 200
MAX_LINES = 200  # of the body, that are looked up in the teasers
MIN_TEASER_SHARE = 0.8  # of the body; the rest may describe the section
HEADLINE_TAGS = ("h1", "h2", "h3")
LIVE_OR_ROUND_UP = re.compile(r"\blive|\bround[- ]?up\b", re.I)  # each of their entries may have a page too


def is_post_index(reading: Reading, title: str, body: str) -> bool:
    """Return whether a page is an index of posts, whose text consists mostly of excerpts from other pages.

    Such a page has neither a headline nor a printed date of its own.
    """
    if count_words(title) > MAX_TITLE_WORDS or LIVE_OR_ROUND_UP.search(title):
        return False
    teasers = _find_teasers(reading)
    if len(teasers) < MIN_TEASERS:
        return False
    outline = page_outline(reading)
    if any(printed_dates(outline, outline.headline_at, outline.positions[teasers[0]])):
        return False
    teaser_text = comparison_key("".join(teaser.text_content() for teaser in teasers))
    lines = body.split("\n\n")[:MAX_LINES]
    teaser_chars = sum(len(line) for line in lines if comparison_key(line) in teaser_text)
    return teaser_chars > MIN_TEASER_SHARE * sum(map(len, lines))


def _find_teasers(reading: Reading) -> list[html.HtmlElement]:
    """Return the boxes below the title that have one headline each, and lead to its page."""
    outline = page_outline(reading)
    below_title = outline.elements[outline.headline_at + 1 :]
    headings = [element for element in below_title if element.tag in HEADLINE_TAGS][:MAX_TEASERS]
    heading_counts = Counter(ancestor for heading in headings for ancestor in heading.iterancestors())
    first_headings: dict[html.HtmlElement, html.HtmlElement] = {}
    for heading in headings:
        ancestors = [box for box in heading.iterancestors() if outline.positions.get(box, 0) > outline.headline_at]
        # An excerpt in an <article> may have subheadings.
        boxes = [box for box in ancestors if heading_counts[box] == 1 or box.tag == "article"]
        if boxes:
            first_headings.setdefault(boxes[-1], heading)
    return [box for box, heading in first_headings.items() if _leads_to_post(box, heading, reading.page.url)]


def _leads_to_post(box: html.HtmlElement, heading: html.HtmlElement, page_url: str) -> bool:
    """Return whether a box has a link that stands for the whole box and leads to another page of the site.

    Such a link has the heading as its text or label, or is empty because a style sheet stretches it over the box.
    """
    headline = comparison_key(heading.text_content())
    page = urlsplit(page_url)
    for link in box.iter("a"):
        target = urlsplit(join_url(page_url, link.get("href", "")) or page_url)
        is_other_page = target.netloc == page.netloc and target.path != page.path
        if headline and headline in comparison_key(f"{link.text_content()} {link.get('aria-label', '')}"):
            return is_other_page
        is_empty = not len(link) and not link.text_content().strip()
        if is_empty and is_other_page and not target.query:  # an empty link with a query is a button for sharing
            return True
    return False
