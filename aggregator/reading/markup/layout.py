"""The markup of a page as its readers see it: without what is not for them, and with broken parts mended."""

import re
from itertools import islice

from lxml import etree, html

from aggregator.reading.markup import paragraphs

# They leave before the parser, for which they are half of the work.
UNSEEN = re.compile(r"<(?:!--|script|style)")
ENDS = {"<!--": "-->", "<script": "</script", "<style": "</style"}
TOLD = 3  # paragraphs; a <noscript> with as many has the story, one with fewer asks to turn scripts on
SILENT = ("script", "style", "noscript", "svg", "template", "iframe")
DECLARING = frozenset({"base", "link", "meta", "noscript", "script", "style", "template", "title"})  # in a <head>
FRAMES = ("aside", "button", "dialog", "fieldset", "footer", "label", "menu", "nav")
PRE_SHARE = 0.5  # of a page's characters that stand in fixed text: an e-mail, a print view, a wire's text
SWALLOWED = 0.5  # of a page's characters; no closed frame of 1,473 real pages holds a headline and more than .42
LONG = 300  # characters of the paragraphs of a story
MAX_PARAGRAPHS = 5000  # of a fixed text; the rest is nobody's story


def parted(markup: str) -> tuple[str, list[str]]:
    """The markup without scripts, styles and comments, and what the scripts say. Structured data stays."""
    markup = markup.replace("</SCRIPT", "</script")  # some pages begin and end one in different letters
    kept, scripts, place = [], [], 0
    while (found := UNSEEN.search(markup, place)) and (end := markup.find(ENDS[found[0]], found.start())) >= 0:
        begin, after = markup.find(">", found.end()) + 1, markup.find(">", end) + 1 or len(markup)
        is_linked = "ld+json" in markup[found.end() : begin]
        kept.append(markup[place : after if is_linked else found.start()])
        if found[0] == "<script" and not is_linked:
            scripts.append(markup[begin:end])
        place = after
    return "".join((*kept, markup[place:])), scripts


def silence(tree: html.HtmlElement) -> None:
    """Take out of a tree what is not for readers."""
    for frame in tree.iter("iframe"):
        if next(frame.iterancestors("figure"), None) is not None:
            frame.tag, frame.text = "embed", None  # a video of the story; what is written in it is not for readers
            frame[:] = []
    for hidden in list(tree.iter("noscript")):
        if len(hidden.findall(".//p")) >= TOLD:
            hidden.tag = "div"
        elif hidden.find(".//img") is not None and not hidden.text_content().strip():
            hidden.drop_tag()  # a picture that a script loads into the element before it
    for shadow in tree.iter("template"):
        if shadow.get("shadowrootmode") is not None:
            shadow.tag = "div"  # browsers show it in the place of the element around it
    etree.strip_elements(tree, *SILENT, with_tail=False)


def rejoin(tree: html.HtmlElement) -> None:
    """Put into the body of a page, in place, what stands after its end: a template may close a page too early.

    If a page has no <body>, the parser leaves an <article> in the <head>. Then that gets one.
    """
    body = tree.find("body")
    if body is None:
        body = etree.SubElement(tree, "body")
        body.extend([one for one in tree.iterfind("head/*") if one.tag not in DECLARING])
    for rest in list(tree.itersiblings()):
        body.extend(list(rest))


def unclose(tree: html.HtmlElement) -> None:
    """Make blocks, in place, of parts of the frame that hold most of the page's text, and of its paragraphs.

    Such a menu or button was never closed. Some templates have the story in an <aside> or a <fieldset>.
    """
    long = {frame: size for frame in tree.iter(*FRAMES) if (size := _told(frame)) > LONG}
    of_page = _told(tree) if long else 0
    for frame, size in long.items():
        if size > SWALLOWED * of_page and len(frame.text_content()) > SWALLOWED * len(tree.text_content()):
            frame.tag = "div"


def _told(part: html.HtmlElement) -> int:
    """The characters of the paragraphs in a part of a page."""
    return sum(len(paragraph.text_content()) for paragraph in part.iter("p"))


def flatten(tree: html.HtmlElement) -> None:
    """Make paragraphs, in place, of a page that is one fixed text."""
    fixed = next(tree.iter("pre"), None)
    if fixed is not None and len(fixed) == 0 and len(fixed.text or "") > PRE_SHARE * len(tree.text_content()):
        for paragraph in islice(paragraphs.paragraphs(fixed.text or ""), MAX_PARAGRAPHS):
            etree.SubElement(fixed, "p").text = paragraph
        fixed.tag, fixed.text = "div", None
