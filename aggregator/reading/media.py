"""Pictures and videos of a story, with their captions and credits."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import Any, cast

from lxml import etree, html

from aggregator.model import Media, MediaKind
from aggregator.reading.markup.names import is_outside
from aggregator.reading.page import Reading
from aggregator.reading.surroundings import Ground, ground
from aggregator.text.urls import joined

MOST = 50  # of a story: a gallery has as many
MAX_CAPTION, MAX_CREDIT, MAX_URL = 600, 200, 2000  # characters
AROUND = 3  # elements between a caption and what holds its picture, too
SHOWN = ("img", "video", "embed", "amp-img", "amp-video", "amp-youtube")
CAPTIONS = etree.XPath(".//figcaption|.//*[contains(@class, 'aption')]")
CREDITS = etree.XPath(
    ".//*[contains(@class, 'credit') or contains(@class, 'copyright') or contains(@class, 'photographer')"
    " or contains(@itemprop, 'copyrightHolder') or contains(@itemprop, 'creditText') or self::cite]"
)
LAZY = re.compile(r"data-(?:.*-)?(?:src|srcset|original)")  # attributes from which a script loads a picture
# Files that stand in the place of a picture until a script has loaded it.
STOPGAP = re.compile(
    r"^data:|\{\w+\}|\b(?:blank|placeholder|spacer|transparent|pixel|loading|loader|lqip|dummy|gr[ae]y|1x1)\b[^/]*$",
    re.I,
)
# The address of a logo or of a picture for any story; of a site, without a file.
SITES = re.compile(
    r"/(?:logos?|favicons?)/[^/]*$|/(?:[^\W_]+[-_.]){0,3}(?:logo|favicon|placeholder|blank|apple-touch-icon|no-?image)\d*"
    r"(?:[-_.][^\W_]+){0,3}\.\w{3,4}$|/(?:[^\W_]+[-_.])?default[-_.](?:og|share|social|image|img|thumb)[^/]*$|"
    r"/(?:og|share|social|image|img|thumb)[^/]{0,12}[-_.]default\.\w{3,4}$|"
    r"/(?:og|social|facebook|twitter)[-_](?:share|image|img|card|preview)\.\w{3,4}$|^https?://[^/]*/?$|\.svg$|gravatar\.com/",
    re.I,
)
# Classes of small pictures beside a text, and where a face leads.
FACE = re.compile(r"avatar|author|logo|icon|emoji|pixel|badge|rounded-(?:full|circle)", re.I)
FILE = re.compile(r"(?:^|(?<=\())['\"]?([^\s'\"()]+\.(?:jpe?g|png|webp|avif)(?:\?[^\s'\"()]*)?)")
TINY = re.compile(r"\d{1,2}")  # pixels
UNSEEN = re.compile(r"(?<![\w-])(?:width|height)\s*:\s*\d{1,2}px|display\s*:\s*none")  # in a style
# An address and its width, in a list of pictures for several screens. It matches from the beginning of a word only. A
# picture that is written into the page is one word of a million letters, and would else be searched from each letter.
SIZED = re.compile(r"(?<![^\s,])([^\s,]\S*+)\s+([\d.]+)[wx]\b")
FRAMED = re.compile(r"youtube|youtu\.be|vimeo|dailymotion|jwplayer|jwplatform|brightcove|/video|player", re.I)
# How a credit begins, or what it ends with, where a caption has both.
CREDIT = re.compile(
    r"(?:^|(?<=[\s.)”\"]))[(|]?\s*(?:©|\b(?:source|quelle|fuente|fonte)\s*:|"
    r"\b(?:cr[ée]dits?\s+)?(?:photo(?:graph)?|image|picture|pic|video|foto|bild|crédit|credit|courtesy)s?"
    r"(?:\s+(?:credit|courtesy|supplied))?(?:\s*[:/|]\s*|\s+(?:by|of|from|via)\s+)).{2,120}$|"
    r"(?:^|(?<=[.!?”\"] ))[^.!?]{0,80}\b(?:getty(?: images)?|shutterstock|instagram|backgrid|splash(?: ?news)?|alamy|"
    r"wireimage|filmmagic|reuters|rex|mega|ap|afp|dpa)(?:[/ ][\w /-]{0,60})?\W*$",
    re.I,
)
LABEL = re.compile(
    r"^\W*(?:(?:photo(?:graph)?|image|picture|pic|video|foto|bild)s?\b[\s:]*)?"
    r"(?:(?:credits?|copyright|courtesy|by|of|source|quelle|crédits?(?:\s+photos?)?)\b[\s:.|]*)*[\s:©(|]*",
    re.I,
)


def base(reading: Reading) -> str:
    """The address to which relative addresses in the page refer: its own, or that of its `<base>`."""
    declared = reading.tree.find("head/base")
    return joined(reading.page.url, "" if declared is None else declared.get("href", "")) or reading.page.url


def media(reading: Reading, lines: Collection[str]) -> tuple[Media, ...]:
    """What is shown in a story, in its order. lines: the text of the story, between which it stands."""
    known: dict[html.HtmlElement, bool] = {}
    shown = _figures(_story(ground(reading), set(lines)))
    figures = {figure: None for figure in shown if not is_outside(figure, known=known)}
    found: dict[str, Media] = {}
    start = base(reading)
    for figure in figures:
        if not any(holder in figures for holder in figure.iterancestors()):
            for one in _media(figure, start):
                found.setdefault(one.url, one)
    return tuple(islice(found.values(), MOST))


def _story(around: Ground, lines: Collection[str]) -> Sequence[html.HtmlElement]:
    """The elements between the beginning of a story and its last paragraph.

    The story begins with the article that has the headline, else with the headline or the first paragraph. What stands
    above the headline in the same box belongs to it, if it does not lead to another page as a teaser does.
    """
    paragraphs = [*around.elements[0].iter("p")]
    last = next((one for one in reversed(paragraphs) if _text(one.text_content()) in lines), None)
    for one in around.elements if last is None else ():  # a story without paragraphs
        last = one if _text(one.text) in lines or _text(one.tail) in lines else last
    if last is None:
        return ()
    headline = around.headline
    if headline is None:
        headline = next((one for one in paragraphs if _text(one.text_content()) in lines), last)
    first = next(headline.iterancestors("article"), headline)
    top, end = around.places[first], around.places[last] + 1
    above = () if first is not around.headline else around.elements[around.first : top]
    return [*(one for one in above if _is_picture(one) and not _leads_away(one)), *around.elements[top:end]]


def _is_picture(element: html.HtmlElement) -> bool:
    is_ground = "url(" in (element.get("style") or "") or element.get("data-bg") is not None
    return is_ground or element.tag in SHOWN or element.tag == "figure"


def _leads_away(element: html.HtmlElement) -> bool:
    """Whether a picture is a link to another page, not to its own file."""
    links = (link for picture in (element, *element.iter("img")) for link in picture.iterancestors("a"))
    return any(not FILE.search(link.get("href") or "") for link in links)


def _figures(story: Sequence[html.HtmlElement]) -> Iterable[html.HtmlElement]:
    """The figures of a story; if it has none, what holds a picture with its caption; else what shows a picture."""
    if figures := [one for one in story if one.tag == "figure"]:
        return figures
    captions = (one for one in story if "aption" in (one.get("class") or ""))
    around = (islice((caption, *caption.iterancestors()), AROUND + 1) for caption in captions)
    holders = [next((one for one in some if next(one.iter(*SHOWN), None) is not None), None) for some in around]
    if holders := [holder for holder in holders if holder is not None]:
        return holders
    return [one for one in story if _is_picture(one) and not _is_beside(one, one.getparent())]


def _is_beside(picture: html.HtmlElement, around: html.HtmlElement) -> bool:
    """Whether a picture is a face, a mark, or one that nobody sees."""
    named = f"{picture.get('class')} {around.get('class')} {around.get('href')}"
    return FACE.search(named) is not None or UNSEEN.search(picture.get("style") or "") is not None


def _media(figure: html.HtmlElement, base: str) -> Iterator[Media]:
    caption, credit = _told(figure)
    shown = list(figure.iter(*SHOWN))
    written = [] if shown else [FILE.search(value) for element in figure.iter() for value in element.values()]
    for found in islice(filter(None, written), 1):  # a script makes a picture of it
        yield Media("image", joined(base, found[1]), caption, credit)
    for element in shown:
        if any(TINY.fullmatch(element.get(side) or "") for side in ("width", "height")):
            continue  # an icon, or a point that counts visits
        if poster := joined(base, element.get("poster") or ""):
            yield Media("image", poster, caption, credit)
        kind: MediaKind = "image" if element.tag in ("img", "amp-img") else "video"
        url = joined(base, _address(element))
        is_film = element.tag != "embed" or FRAMED.search(url)
        is_mark = element is figure and not is_of_story(url)  # in a figure, a drawing is the story's
        if url and len(url) <= MAX_URL and is_film and not is_mark:
            yield Media(kind, url, caption, credit)


def is_of_story(address: str) -> bool:
    """Whether a picture may be the story's: not the mark of the site, nor what it shows if there is none."""
    return not SITES.search(address.partition("?")[0])


def _address(element: html.HtmlElement) -> str:
    """The address of a picture or a film: what a script would load, else what the element or its neighbours show."""
    lazy = [value for name, value in element.attrib.items() if LAZY.fullmatch(name)]
    others = (value for value in element.attrib.values() if "/" in value and FILE.fullmatch(value))
    addresses = map(_widest, (*lazy, element.get("srcset"), element.get("src"), *others))
    own = (address for address in addresses if address and not STOPGAP.search(address))
    if (first := next(own, "")) and is_of_story(first):
        return first
    around = element if element.tag == "video" else next(element.iterancestors("picture"), None)
    sources = () if around is None or element.tag == "source" else around.iter("source")
    shown = (address for address in chain(own, map(_address, sources)) if address and is_of_story(address))
    return next(shown, first)  # a drawing may stand in the place of a picture, or be it


def _widest(value: str | None) -> str:
    """The address of the widest picture in a list of them, or the only one."""
    sizes = SIZED.findall(value or "")
    widest = max(sizes, key=lambda size: float(size[1].strip(".") or 0), default=((value or "").strip(),))
    return str(widest[0]).replace(" ", "%20")


def _told(figure: html.HtmlElement) -> tuple[str, str]:
    """(caption, credit) of a figure; a caption that ends in a credit is parted from it."""
    credits = (_text(one.text_content()) for one in cast(list[Any], CREDITS(figure)))
    credit = next((one for one in credits if 1 < len(one) <= MAX_CREDIT), "")
    captions = (_text(one.text_content()) for one in cast(list[Any], CAPTIONS(figure)))
    caption = next(filter(None, captions), "")
    if credit and caption.endswith(credit):
        caption = caption.removesuffix(credit)
    elif not credit and (found := CREDIT.search(caption)):
        caption, credit = caption[: found.start()], found[0]
    credit = LABEL.sub("", credit).rstrip(" )|")
    return caption.rstrip(" |-–—:(/")[:MAX_CAPTION], "" if len(credit) > MAX_CREDIT else credit


def _text(value: str | None) -> str:
    return " ".join((value or "").split())
