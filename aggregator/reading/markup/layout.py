"""Removes what readers don't see from a page, and repairs what broken templates do to its tree."""

import re
from itertools import islice
from typing import cast

from lxml import etree, html

from aggregator.reading.markup.paragraphs import split_paragraphs

CODE_START = re.compile(r"<(?:!--|script|style)")
CODE_END = {"<!--": "-->", "<script": "</script", "<style": "</style"}
INVISIBLE_TAGS = ("script", "style", "noscript", "svg", "template", "iframe")
HEAD_TAGS = frozenset({"base", "link", "meta", "noscript", "script", "style", "template", "title"})
FRAME_TAGS = ("aside", "button", "dialog", "fieldset", "footer", "label", "menu", "nav")
POPOVERS = etree.XPath("body/descendant::*/@popover/parent::*")
# With another value, the attribute is a script's: it holds the text of a tooltip for a visible element.
POPOVER_STATES = frozenset({"", "auto", "hint", "manual", "popover"})
MIN_NOSCRIPT_PARAGRAPHS = 3  # a <noscript> with fewer only asks to enable JavaScript
MIN_PREFORMATTED_SHARE = 0.5  # of the text is in one <pre> on an e-mail, a print view or a wire story
MAX_FRAME_SHARE = 0.5  # of the text; on 1,473 real pages, no closed frame with a headline holds more than .42
MIN_STORY_CHARS = 300
MAX_PARAGRAPHS = 5000  # taken from one <pre>


def split_scripts(markup: str) -> tuple[str, list[str]]:
    """Return the HTML without scripts, styles and comments, and the code of the scripts. JSON-LD stays in the HTML.

    Doing this before parsing halves the parser's work.
    """
    markup = markup.replace("</SCRIPT", "</script")  # some pages open and close the tag in different case
    pieces, scripts, offset = [], [], 0
    while opening := CODE_START.search(markup, offset):
        closing = markup.find(CODE_END[opening[0]], opening.start())
        if closing < 0:
            break
        code_start = markup.find(">", opening.end()) + 1
        end = markup.find(">", closing) + 1 or len(markup)
        if "ld+json" in markup[opening.end() : code_start]:
            pieces.append(markup[offset:end])
        else:
            pieces.append(markup[offset : opening.start()])
            if opening[0] == "<script":
                scripts.append(markup[code_start:closing])
        offset = end
    return "".join((*pieces, markup[offset:])), scripts


def remove_invisible(tree: html.HtmlElement) -> None:
    """Remove the elements whose text a browser doesn't show."""
    for iframe in tree.iter("iframe"):
        if next(iframe.iterancestors("figure"), None) is not None:
            iframe.tag, iframe.text = "embed", None  # keep the story's video, but not its fallback text
            iframe[:] = []
    for noscript in list(tree.iter("noscript")):
        if len(noscript.findall(".//p")) >= MIN_NOSCRIPT_PARAGRAPHS:
            noscript.tag = "div"
        elif noscript.find(".//img") is not None and not noscript.text_content().strip():
            noscript.drop_tag()  # the fallback of a lazily loaded image
    for template in tree.iter("template"):
        if template.get("shadowrootmode") is not None:
            template.tag = "div"  # browsers render a declarative shadow root
    for popover in cast(list[html.HtmlElement], POPOVERS(tree)):
        if popover.get("popover", "").lower() in POPOVER_STATES and popover.find(".//h1") is None:
            popover.drop_tree()
    etree.strip_elements(tree, *INVISIBLE_TAGS, with_tail=False)


def repair_body(tree: html.HtmlElement) -> None:
    """Move content into <body> that follows an early </html>, or that the parser left in <head>."""
    body = tree.find("body")
    if body is None:
        body = etree.SubElement(tree, "body")
        body.extend([element for element in tree.iterfind("head/*") if element.tag not in HEAD_TAGS])
    for sibling in list(tree.itersiblings()):
        body.extend(list(sibling))


def repair_unclosed_frames(tree: html.HtmlElement) -> None:
    """Turn a <nav>, <aside> or the like into a <div> if it holds most of the page's text and paragraphs.

    Either it was never closed, or the template puts the story there.
    """
    long_frames = {
        frame: chars for frame in tree.iter(*FRAME_TAGS) if (chars := _paragraph_chars(frame)) > MIN_STORY_CHARS
    }
    if not long_frames:
        return
    page_chars = _paragraph_chars(tree)
    for frame, chars in long_frames.items():
        has_most_paragraphs = chars > MAX_FRAME_SHARE * page_chars
        if has_most_paragraphs and len(frame.text_content()) > MAX_FRAME_SHARE * len(tree.text_content()):
            if frame.tag == "aside":
                frame.set("role", "complementary")  # it may still turn out to be a long list of teasers
            frame.tag = "div"


def _paragraph_chars(element: html.HtmlElement) -> int:
    return sum(len(paragraph.text_content()) for paragraph in element.iter("p"))


def split_preformatted(tree: html.HtmlElement) -> None:
    """Replace the text of a <pre> with paragraphs, if that one element makes up most of the page."""
    pre = next(tree.iter("pre"), None)
    if pre is None or len(pre) > 0:
        return
    text = pre.text or ""
    if len(text) > MIN_PREFORMATTED_SHARE * len(tree.text_content()):
        for paragraph in islice(split_paragraphs(text), MAX_PARAGRAPHS):
            etree.SubElement(pre, "p").text = paragraph
        pre.tag, pre.text = "div", None
