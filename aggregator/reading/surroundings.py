"""Locates the header of a story: the elements around its headline, where the byline and the date are."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice

from lxml import html

from aggregator.reading.markup.blocks import short_text
from aggregator.reading.markup.element_names import is_outside_story
from aggregator.reading.page import Reading, cached_per_page
from aggregator.reading.titles import find_headline

MIN_PARAGRAPH_CHARS = 100
MAX_HEADER_PARAGRAPHS = 1  # the standfirst
HEADER_CONTAINERS = 2  # ancestors of the headline; what is above the headline and outside them is not the story's
NEAR_BEFORE, NEAR_AFTER = 20, 100  # elements around the headline that count as near
MIN_HEADER_ELEMENTS = 15  # after the headline
MAX_CARD_DEPTH, MAX_CARD_CHARS = 3, 300
MAX_NAME_WORDS = 4  # "Juan Carlos Muñoz Pérez"; a longer link is a headline
SECTION_HEADINGS = frozenset({"h2", "h3"})
QUOTATION_TAGS = ("blockquote", "figcaption")
CONTAINER_TAGS = ("div", "header", "section", "article", "main")


@dataclass(frozen=True)
class PageOutline:
    """All elements of a page's body in document order, and where the story's header is among them.

    positions: the index of each element. Without a headline, the three indexes are 0.
    header_start: the index of the headline's containers. text_start: of the story's text, or of the next heading.
    header_elements: the headline's ancestors, and the elements from just before it to `text_start`.
    """

    elements: Sequence[html.HtmlElement]
    positions: Mapping[html.HtmlElement, int]
    headline: html.HtmlElement | None = None
    header_start: int = 0
    headline_at: int = 0
    text_start: int = 0
    header_elements: frozenset[html.HtmlElement] = frozenset()
    _outside_cache: dict[html.HtmlElement, bool] = field(default_factory=dict)

    @property
    def header_end(self) -> int:
        """The index up to which byline and date are expected, even if the text starts earlier."""
        return max(self.text_start, self.headline_at + MIN_HEADER_ELEMENTS)

    def is_outside(self, element: html.HtmlElement) -> bool:
        """Return whether an element is in navigation, comments, a teaser, a caption or a quotation."""
        if element.tag in QUOTATION_TAGS or next(element.iterancestors(*QUOTATION_TAGS), None) is not None:
            return True
        return is_outside_story(element, self.header_elements, self._outside_cache) or self.is_card(element)

    def is_card(self, element: html.HtmlElement) -> bool:
        """Return whether an element is in a teaser card: a small box in which it follows a linked headline."""
        box = element
        for ancestor in islice(element.iterancestors(), MAX_CARD_DEPTH):
            if ancestor in self.header_elements or not short_text(ancestor, MAX_CARD_CHARS):
                break
            box = ancestor
        for link in box.iter("a"):
            precedes = self.positions[link] < self.positions[element] and element not in link.iter()
            if precedes and len(short_text(link, MAX_CARD_CHARS).split()) > MAX_NAME_WORDS:
                return True
        return False


@cached_per_page
def page_outline(reading: Reading) -> PageOutline:
    """Return the outline of a page: its elements in order, and where its header, headline and text start.

    It is computed once for each page.
    """
    headline, elements = find_headline(reading), list(reading.body.iter())
    positions = {element: index for index, element in enumerate(elements)}
    if headline is None or headline not in positions:
        return PageOutline(elements, positions)
    headline_at = positions[headline]
    containers = islice(headline.iterancestors(*CONTAINER_TAGS), HEADER_CONTAINERS)
    header_start = min(
        (positions[container] for container in containers if container in positions), default=headline_at
    )
    after_headline = headline_at + sum(1 for _ in headline.iter())
    text_start = _find_text_start(elements, after_headline)
    above = elements[max(header_start, headline_at - NEAR_BEFORE) : headline_at]
    header = frozenset((*headline.iterancestors(), *above, *elements[after_headline:text_start]))
    return PageOutline(elements, positions, headline, header_start, headline_at, text_start, header)


def _find_text_start(elements: Sequence[html.HtmlElement], start: int) -> int:
    paragraphs = 0
    for index in range(start, len(elements)):
        element = elements[index]
        paragraphs += _is_paragraph(element.text) or _is_paragraph(element.tail)
        if element.tag in SECTION_HEADINGS or paragraphs > MAX_HEADER_PARAGRAPHS:
            return index
    return len(elements)


def _is_paragraph(text: str | None) -> bool:
    return text is not None and len(" ".join(text.split())) > MIN_PARAGRAPH_CHARS
