"""Tells by the distance from the headline which texts of a page belong to the story."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice

from lxml import html

from aggregator.reading import titles
from aggregator.reading.markup import names
from aggregator.reading.markup.blocks import line_of
from aggregator.reading.page import Reading, once

PARAGRAPH = 100  # characters
STANDFIRST = 1  # paragraphs that may stand between the headline and the lines about the story
BESIDE = 2  # containers of the headline; a text above the headline and outside of them is not the story's
ABOVE, NEAR = 20, 100  # elements before and after the headline among which its author and its date stand
BELOW = 15  # elements after the headline
CARD, BOX = 3, 300  # elements around a line of another story; characters of it all
NAME = 3  # spaces in the name of an author, such as "Juan Carlos Muñoz Pérez"; one link with more is a headline
HEADINGS = frozenset({"h2", "h3"})  # of lists of other stories
QUOTED = ("blockquote", "figcaption")
CONTAINERS = ("div", "header", "section", "article", "main")


@dataclass(frozen=True)
class Ground:
    """All elements of a page's body in order, and the place of the headline among them.

    places: the index of each element. first, top and end are indexes, or 0 without a headline. first: where its
    innermost containers begin. top: the headline. end: where the story's text or a list of other stories begins.
    story: the elements around the headline, right before it, and to the end.
    """

    elements: Sequence[html.HtmlElement]
    places: Mapping[html.HtmlElement, int]
    headline: html.HtmlElement | None = None
    first: int = 0
    top: int = 0
    end: int = 0
    story: frozenset[html.HtmlElement] = frozenset()
    _known: dict[html.HtmlElement, bool] = field(default_factory=dict)

    @property
    def near(self) -> int:
        """Where the elements end among which author and date mostly stand, even if the story's text begins there."""
        return max(self.end, self.top + BELOW)

    def is_outside(self, element: html.HtmlElement) -> bool:
        """Whether an element stands in the frame of the page, in a caption, or in the post of somebody else."""
        is_quoted = element.tag in QUOTED or next(element.iterancestors(*QUOTED), None) is not None
        return is_quoted or names.is_outside(element, self.story, self._known) or self.is_card(element)

    def is_card(self, element: html.HtmlElement) -> bool:
        """Whether an element stands in a small box, below a headline that is a link."""
        box = element
        for around in islice(element.iterancestors(), CARD):
            if around in self.story or not line_of(around, BOX):
                break
            box = around
        above = (link for link in box.iter("a") if self.places[link] < self.places[element])
        return any(line_of(link, BOX).count(" ") > NAME and element not in link.iter() for link in above)


@once
def ground(reading: Reading) -> Ground:
    """The elements of a page and the place of its headline."""
    headline, elements = titles.headline(reading), list(reading.body.iter())
    places = {element: place for place, element in enumerate(elements)}
    if headline is None or headline not in places:
        return Ground(elements, places)
    top = places[headline]
    first = min(places.get(holder, top) for holder in (headline, *islice(headline.iterancestors(*CONTAINERS), BESIDE)))
    begin = top + sum(1 for _ in headline.iter())
    end, paragraphs = begin, 0
    while end < len(elements) and elements[end].tag not in HEADINGS:
        texts = (elements[end].text or "", elements[end].tail or "")
        paragraphs += any(len(" ".join(words.split())) > PARAGRAPH for words in texts)
        if paragraphs > STANDFIRST:
            break
        end += 1
    story = frozenset((*headline.iterancestors(), *elements[max(first, top - ABOVE) : top], *elements[begin:end]))
    return Ground(elements, places, headline, first, top, end, story)
