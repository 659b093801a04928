"""Extracts the text of embedded posts and gallery captions, which often carries the news but is not in the body."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from lxml import html

from aggregator.people.boilerplate import PHOTO_CREDIT, UI_LABEL
from aggregator.reading.body.other_stories import TEASER_LINK_DENSITY, is_gallery_title
from aggregator.reading.data import any_of
from aggregator.reading.markup.blocks import count_words, text_blocks
from aggregator.reading.markup.element_names import HEADINGS, is_outside_story
from aggregator.reading.media import separate_credit, split_caption
from aggregator.reading.page import Reading
from aggregator.reading.surroundings import PageOutline, page_outline
from aggregator.utils.printable import comparison_key

MAX_CHARS = 50_000
MIN_GALLERY_CAPTIONS = 3
MAX_BUTTON_WORDS = 6  # of a link such as "View this post on Instagram", in any language
POST_CLASS = re.compile(any_of("class_names", "embedded post"))
GALLERY_CLASS = re.compile("gallery|galerie|galeria|slide|carousel", re.I)
CAROUSEL_CLASS = re.compile("carousel", re.I)
# The last line of a post: "— Name (@handle) date", or "A post shared by Name (@handle)".
POST_SIGNATURE = re.compile(r"(?:[—–]|An? \w+ (?:shared|posted) by)\s*(.{0,80}?\(@[\w.-]+\))")


def extract_extra_text(reading: Reading, body: str, last_element: html.HtmlElement | None) -> str:
    """Return the paragraphs of the story's embedded posts and gallery captions that are not in *body*, as one text.

    last_element: where the body ends in the tree; None if it was not found there.
    """
    outline = page_outline(reading)
    container = _find_story_container(outline, last_element)
    if container is None:
        return ""
    paragraphs = dict.fromkeys((*_post_lines(container, outline), *_gallery_captions(container, outline, body)))
    if not paragraphs:
        return ""
    body_key = comparison_key(body)
    return "\n\n".join(paragraph for paragraph in paragraphs if comparison_key(paragraph) not in body_key)[:MAX_CHARS]


def _find_story_container(outline: PageOutline, last_element: html.HtmlElement | None) -> html.HtmlElement | None:
    """Return the <article> that has the headline and the body, else the innermost element with both, or else None."""
    anchors = [element for element in (outline.headline, last_element) if element is not None]
    if not anchors:
        return None
    last_path = {anchors[-1], *anchors[-1].iterancestors()}
    shared = [ancestor for ancestor in anchors[0].iterancestors() if ancestor in last_path]
    return next((ancestor for ancestor in shared if ancestor.tag == "article"), next(iter(shared), None))


def _post_lines(container: html.HtmlElement, outline: PageOutline) -> Iterator[str]:
    """Yield the lines of each embedded social media post, and the name of whoever posted it."""
    for quote in container.iter("blockquote"):
        if not POST_CLASS.search(quote.get("class", "")) or is_outside_story(quote, outline.header_elements):
            continue
        for block in text_blocks(quote):
            if signature := POST_SIGNATURE.match(block.text):
                yield signature[1]
            elif block.link_density < 1 or block.words > MAX_BUTTON_WORDS:
                yield block.text
    for text in container.iter("div", "p"):  # a newsletter draws the post itself, inside a link
        if "tweet-text" in text.get("class", "") and not is_outside_story(text, outline.header_elements):
            yield from (block.text for block in text_blocks(text))


def _gallery_captions(container: html.HtmlElement, outline: PageOutline, body: str) -> list[str]:
    """Return the captions in the story's galleries, or all its captions if they have more text than the body."""
    elements = _caption_elements(outline, container)
    if len(elements) < MIN_GALLERY_CAPTIONS:
        return []
    titles = (heading for heading in container.iter(*HEADINGS) if is_gallery_title(heading))
    promoted = {title.getparent() for title in titles if title is not outline.headline}
    captions, gallery_captions = [], []
    for element in elements:
        ancestors = list(takewhile(lambda ancestor: ancestor is not container, element.iterancestors()))
        if not promoted.isdisjoint(ancestors) or _is_teaser(element, ancestors, outline):
            continue
        lines = list(_caption_lines(element))
        captions += lines
        if any(GALLERY_CLASS.search(ancestor.get("class", "")) for ancestor in (element, *ancestors)):
            gallery_captions += lines
    is_picture_story = sum(map(count_words, captions)) > count_words(body)
    return captions if is_picture_story else gallery_captions


def _caption_elements(outline: PageOutline, container: html.HtmlElement) -> list[html.HtmlElement]:
    """Return the caption elements after the headline, without those that only wrap an image and its caption."""
    captions: dict[html.HtmlElement, None] = {}
    for element in container.iter("figcaption", "div", "p", "span"):
        if element.tag != "figcaption" and "aption" not in element.get("class", ""):
            continue
        if outline.positions.get(element, 0) < outline.headline_at or element.find(".//img") is not None:
            continue
        if not any(ancestor in captions for ancestor in element.iterancestors()):
            captions[element] = None
    return list(captions)


def _is_teaser(caption: html.HtmlElement, ancestors: Sequence[html.HtmlElement], outline: PageOutline) -> bool:
    """Return whether a caption belongs to a link or to a list of other stories."""
    if any(ancestor.tag == "a" for ancestor in ancestors):
        return True
    # A carousel is as often the story's own gallery as a list of other stories.
    carousels = (element for element in (caption, *ancestors) if CAROUSEL_CLASS.search(element.get("class", "")))
    outermost = [caption, *(carousel.getparent() for carousel in carousels)][-1]
    return is_outside_story(outermost, outline.header_elements)


def _caption_lines(caption: html.HtmlElement) -> Iterable[str]:
    """Return the lines of a caption, without links, buttons and photo credits."""
    blocks = [block for block in text_blocks(caption) if block.link_density < TEASER_LINK_DENSITY]
    if blocks or caption.find(".//a") is not None:
        lines = [separate_credit(block.text)[0] for block in blocks]
    else:  # its text is in a <span class="caption">, which the blocks leave out
        lines = [split_caption(caption)[0]]
    return (line for line in lines if " " in line and not UI_LABEL.match(line) and not _is_credit(line))


def _is_credit(line: str) -> bool:
    return count_words(line) <= 2 * MAX_BUTTON_WORDS and PHOTO_CREDIT.match(line) is not None
