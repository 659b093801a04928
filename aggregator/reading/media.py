"""Extracts the images and videos of a story, with their captions and credits."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import Any, cast

from lxml import etree, html

from aggregator.model import Media, MediaKind
from aggregator.reading.markup.element_names import is_outside_story
from aggregator.reading.page import Reading
from aggregator.reading.structured import is_portrait_or_logo
from aggregator.reading.surroundings import PageOutline, page_outline
from aggregator.utils.urls import join_url

MAX_MEDIA = 50
MAX_CAPTION_CHARS, MAX_CREDIT_CHARS, MAX_URL_CHARS = 600, 200, 2000
MAX_CAPTION_DEPTH = 3  # levels between a caption and the element that also holds its image
MEDIA_TAGS = ("img", "video", "embed", "amp-img", "amp-video", "amp-youtube")
CAPTION_ELEMENTS = etree.XPath(".//figcaption|.//*[contains(@class, 'aption')]")
CREDIT_ELEMENTS = etree.XPath(
    ".//*[contains(@class, 'credit') or contains(@class, 'copyright') or contains(@class, 'photographer')"
    " or contains(@itemprop, 'copyrightHolder') or contains(@itemprop, 'creditText') or self::cite]"
)
LAZY_ATTRIBUTE = re.compile(r"data-(?:.*-)?(?:src|srcset|original)")
# What is shown until a script has loaded the image.
PLACEHOLDER_URL = re.compile(
    r"^data:|\{\w+\}|\b(?:blank|placeholder|spacer|transparent|pixel|loading|loader|lqip|dummy|gr[ae]y|1x1)\b[^/]*$",
    re.I,
)
# A logo, a site's default image, or a URL without a file.
GENERIC_IMAGE_URL = re.compile(
    r"/(?:logos?|favicons?)/[^/]*$|/(?:[^\W_]+[-_.]){0,3}(?:logo|favicon|placeholder|blank|apple-touch-icon|no-?image)\d*"
    r"(?:[-_.][^\W_]+){0,3}\.\w{3,4}$|/(?:[^\W_]+[-_.])?default[-_.](?:og|share|social|image|img|thumb)[^/]*$|"
    r"/(?:og|share|social|image|img|thumb)[^/]{0,12}[-_.]default\.\w{3,4}$|"
    r"/(?:og|social|facebook|twitter)[-_](?:share|image|img|card|preview)\.\w{3,4}$|^https?://[^/]*/?$|\.svg$|gravatar\.com/",
    re.I,
)
# An emoji that WordPress, Facebook, Twitter or a forum has replaced with a small image.
EMOJI_URL = re.compile(r"/(?:tw)?emoji(?:s|one|\.php|@[\w.]+)?/|/(?:smilies|wpcom-smileys)/", re.I)
# In the class or the link of a small image beside the text.
DECORATION_HINT = re.compile(r"avatar|author|logo|icon|emoji|pixel|badge|rounded-(?:full|circle)", re.I)
IMAGE_FILE = re.compile(r"(?:^|(?<=\())['\"]?([^\s'\"()]+\.(?:jpe?g|png|webp|avif)(?:\?[^\s'\"()]*)?)")
TINY_SIZE = re.compile(r"\d{1,2}")  # in pixels
TINY_OR_HIDDEN_STYLE = re.compile(r"(?<![\w-])(?:width|height)\s*:\s*\d{1,2}px|display\s*:\s*none")
# A URL and its width in a srcset. The lookbehind keeps the search linear in a data URL of a million characters.
SRCSET_ENTRY = re.compile(r"(?<![^\s,])([^\s,]\S*+)\s+([\d.]+)[wx]\b")
VIDEO_PLAYER_URL = re.compile(r"youtube|youtu\.be|vimeo|dailymotion|jwplayer|jwplatform|brightcove|/video|player", re.I)
# A credit at the end of a caption: it starts with a label, or names an agency.
TRAILING_CREDIT = re.compile(
    r"(?:^|(?<=[\s.)”\"]))[(|]?\s*(?:©|\b(?:source|quelle|fuente|fonte)\s*:|"
    r"\b(?:cr[ée]dits?\s+)?(?:photo(?:graph)?|image|picture|pic|video|foto|bild|crédit|credit|courtesy)s?"
    r"(?:\s+(?:credit|courtesy|supplied))?(?:\s*[:/|]\s*|\s+(?:by|from|via)\s+|(?<=courtesy)\s+of\s+)).{2,120}$|"
    r"(?:^|(?<=[.!?”\"] ))[^.!?]{0,80}\b(?:getty(?: images)?|shutterstock|instagram|backgrid|splash(?: ?news)?|alamy|"
    r"wireimage|filmmagic|reuters|rex|mega|ap|afp|dpa)(?:[/ ][\w /-]{0,60})?\W*$",
    re.I,
)
CREDIT_LABEL = re.compile(
    r"^\W*(?:(?:photo(?:graph)?|image|picture|pic|video|foto|bild)s?\b[\s:]*)?"
    r"(?:(?:credits?|copyright|courtesy|by|of|source|quelle|crédits?(?:\s+photos?)?)\b[\s:.|]*)*[\s:©(|]*",
    re.I,
)


def base_url(reading: Reading) -> str:
    """Return the URL against which relative URLs are resolved: that of <base>, or else the page's."""
    base = reading.tree.find("head/base")
    return join_url(reading.page.url, "" if base is None else base.get("href", "")) or reading.page.url


def extract_media(reading: Reading, lines: Collection[str]) -> tuple[Media, ...]:
    """Return the story's images and videos, in document order.

    lines: the story's text, which shows where the story ends.
    """
    elements = _story_elements(page_outline(reading), set(lines))
    cache: dict[html.HtmlElement, bool] = {}
    figures = {figure: None for figure in _find_figures(elements) if not is_outside_story(figure, cache=cache)}
    base = base_url(reading)
    by_url: dict[str, Media] = {}
    for figure in figures:
        if len(by_url) >= MAX_MEDIA:
            break
        if not any(ancestor in figures for ancestor in figure.iterancestors()):
            for item in _media_in_figure(figure, base):
                by_url.setdefault(item.url, item)
    return tuple(islice(by_url.values(), MAX_MEDIA))


def is_story_image(url: str) -> bool:
    """Return whether an image may belong to the story, and is not the site's logo, its default image or an emoji."""
    path = url.partition("?")[0]
    return not GENERIC_IMAGE_URL.search(path) and not EMOJI_URL.search(path)


def split_caption(figure: html.HtmlElement) -> tuple[str, str]:
    """Return the caption and the picture credit that an element contains, as two strings."""
    credits = (_one_line(element.text_content()) for element in cast(list[Any], CREDIT_ELEMENTS(figure)))
    credit = next((text for text in credits if 1 < len(text) <= MAX_CREDIT_CHARS), "")
    captions = (_one_line(element.text_content()) for element in cast(list[Any], CAPTION_ELEMENTS(figure)))
    return separate_credit(next(filter(None, captions), ""), credit)


def separate_credit(caption: str, credit: str = "") -> tuple[str, str]:
    """Return a caption without its credit, and the credit without its label. credit: its text, if that is known."""
    if credit:
        caption = caption.removesuffix(credit)
    elif match := TRAILING_CREDIT.search(caption):
        caption, credit = caption[: match.start()], match[0]
    credit = CREDIT_LABEL.sub("", credit).rstrip(" )|")
    return caption.rstrip(" |-–—:(/")[:MAX_CAPTION_CHARS], credit if len(credit) <= MAX_CREDIT_CHARS else ""


def _story_elements(outline: PageOutline, lines: Collection[str]) -> Sequence[html.HtmlElement]:
    """Return the elements from the story's start to its last paragraph.

    The story starts with its <article>, or else its headline or first paragraph. Images just above the headline are
    included, unless they link to another page.
    """
    paragraphs = list(outline.elements[0].iter("p"))

    def is_story_paragraph(paragraph: html.HtmlElement) -> bool:
        return _one_line(paragraph.text_content()) in lines

    def has_story_text(element: html.HtmlElement) -> bool:
        return _one_line(element.text) in lines or _one_line(element.tail) in lines

    last_candidates = chain(
        filter(is_story_paragraph, reversed(paragraphs)), filter(has_story_text, reversed(outline.elements))
    )
    last = next(last_candidates, None)
    if last is None:
        return ()
    first = outline.headline
    if first is None:
        first = next(filter(is_story_paragraph, paragraphs), last)
    first = next(first.iterancestors("article"), first)
    start, end = outline.positions[first], outline.positions[last] + 1
    above = outline.elements[outline.header_start : start] if first is outline.headline else ()
    lead_images = [element for element in above if _shows_media(element) and not _links_to_other_page(element)]
    return [*lead_images, *outline.elements[start:end]]


def _shows_media(element: html.HtmlElement) -> bool:
    has_background = "url(" in (element.get("style") or "") or element.get("data-bg") is not None
    return has_background or element.tag in MEDIA_TAGS or element.tag == "figure"


def _links_to_other_page(element: html.HtmlElement) -> bool:
    links = (link for image in (element, *element.iter("img")) for link in image.iterancestors("a"))
    return any(not IMAGE_FILE.search(link.get("href") or "") for link in links)


def _find_figures(elements: Sequence[html.HtmlElement]) -> Iterable[html.HtmlElement]:
    """Return the <figure> elements, or else the boxes with an image and a caption, or else the images themselves."""
    if figures := [element for element in elements if element.tag == "figure"]:
        return figures
    captions = (element for element in elements if "aption" in (element.get("class") or ""))
    if boxes := [box for box in map(_box_with_image, captions) if box is not None]:
        return boxes
    return [element for element in elements if _shows_media(element) and not _is_decoration(element)]


def _box_with_image(caption: html.HtmlElement) -> html.HtmlElement | None:
    for box in (caption, *islice(caption.iterancestors(), MAX_CAPTION_DEPTH)):
        if next(box.iter(*MEDIA_TAGS), None) is not None:
            return box
    return None


def _is_decoration(image: html.HtmlElement) -> bool:
    """Return whether an image is an avatar, an icon, or invisible."""
    if image.get("itemprop") == "image" and is_portrait_or_logo(image):
        return True
    parent = image.getparent()
    hints = f"{image.get('class')} {parent.get('class')} {parent.get('href')}"
    return bool(DECORATION_HINT.search(hints) or TINY_OR_HIDDEN_STYLE.search(image.get("style") or ""))


def _media_in_figure(figure: html.HtmlElement, base: str) -> Iterator[Media]:
    caption, credit = split_caption(figure)
    elements = list(figure.iter(*MEDIA_TAGS))
    if not elements:  # a script or a style loads the image from an attribute
        files = (IMAGE_FILE.search(value) for element in figure.iter() for value in element.values())
        if file := next(filter(None, files), None):
            yield Media("image", join_url(base, file[1]), caption, credit)
    for element in elements:
        if any(TINY_SIZE.fullmatch(element.get(side) or "") for side in ("width", "height")):
            continue  # an icon or a tracking pixel
        if poster := join_url(base, element.get("poster") or ""):
            yield Media("image", poster, caption, credit)
        url = join_url(base, _source_url(element))
        is_other_embed = element.tag == "embed" and not VIDEO_PLAYER_URL.search(url)
        is_logo = element is figure and not is_story_image(url)  # inside a figure, even an SVG is the story's
        if 0 < len(url) <= MAX_URL_CHARS and not is_other_embed and not is_logo and not EMOJI_URL.search(url):
            kind: MediaKind = "image" if element.tag in ("img", "amp-img") else "video"
            yield Media(kind, url, caption, credit)


def _source_url(element: html.HtmlElement) -> str:
    """Return the URL of an image or video: the one a script would load, or else the element's or its <source>'s."""
    lazy = [value for name, value in element.attrib.items() if LAZY_ATTRIBUTE.fullmatch(name)]
    other_files = (value for value in element.attrib.values() if "/" in value and IMAGE_FILE.fullmatch(value))
    values = chain(lazy, (element.get("srcset"), element.get("src")), other_files)
    own_urls = (url for url in map(_widest_url, values) if url and not PLACEHOLDER_URL.search(url))
    first = next(own_urls, "")
    urls = chain((first,), own_urls, map(_source_url, _source_elements(element)))
    return next((url for url in urls if url and is_story_image(url)), first)  # an SVG may be a placeholder or the image


def _source_elements(element: html.HtmlElement) -> Iterator[html.HtmlElement]:
    if element.tag == "video":
        yield from element.iter("source")
    elif element.tag != "source" and (picture := next(element.iterancestors("picture"), None)) is not None:
        yield from picture.iter("source")


def _widest_url(value: str | None) -> str:
    """Return the URL of the widest image in a srcset, or the value itself if it is a single URL."""
    url = (value or "").strip()
    if entries := SRCSET_ENTRY.findall(url):
        url = max(entries, key=lambda entry: float(entry[1].strip(".") or 0))[0]
    return url.replace(" ", "%20")


def _one_line(text: str | None) -> str:
    return " ".join((text or "").split())
