"""Tells the story from boilerplate by the class, id, role and style of an element."""

import re
from collections.abc import Container
from functools import lru_cache

from lxml import html

from aggregator.reading.data import any_of
from aggregator.utils.printable import comparison_key

BOILERPLATE_CLASS = re.compile(
    rf"(?<![^\W_])(?:(?P<unrelated>{any_of('class_names', 'unrelated')})|{any_of('class_names', 'not text')})"
    rf"s?(?![^\W\d_])|{any_of('class_names', 'not text, anywhere')}"
)
NEVER_STORY = "never"  # a result of `boilerplate_name`
NEVER_STORY_CLASS = re.compile(any_of("class_names", "never"))
SIDEBAR_CLASS = re.compile(any_of("class_names", "sidebar"))
STORY_CLASS = re.compile(
    r"(?:article|story|post|entry|blog|single)[_-]*(?:body|content|text|copy|inner|main|detail)|entry\b|rich-?text"
)
STANDFIRST_CLASS = re.compile(r"stand-?first|sub-?(?:title|head)|excerpt|summary|(?<![a-z])(?:dek|lede|lead|intro)\b")
LAYOUT_NAMES = frozenset({"container", "content", "layout", "main", "page", "wrapper"})
STORY_CONTAINERS = frozenset({"body", "html", "article", "main"})
FRAME_TAGS = frozenset({"aside", "footer", "nav"})
BOX_TAGS = frozenset({"article", "div", "section", "details", "ol", "ul"})
HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
ITEMS = frozenset({"li", "td", "th", "dd", "dt"})
NEVER_BOILERPLATE_TAGS = ITEMS | {"body", "html", "main", "h1", "tr", "a"}
DIALOG_ROLES = frozenset({"dialog", "alertdialog"})
BOILERPLATE_ROLES = frozenset(
    {"complementary", "contentinfo", "menu", "menubar", "navigation", "search", "toolbar", "tooltip"}
)
HIDING_STYLE = re.compile(
    r"display\s*:\s*none|visibility\s*:\s*hidden|font-size\s*:\s*0(?![.\d])|"
    r"(?:(?<![\w-])(?:left|top)|text-indent)\s*:\s*-(?:999|\d{4})"
)
MIN_ANCHOR_WORDS = 3  # a shorter id, such as "related-stories", also describes its element
CAMEL_CASE_BOUNDARY = re.compile("(?<=[a-z])(?=[A-Z])")


def boilerplate_name(element: html.HtmlElement, headline: html.HtmlElement | None = None) -> str:
    """Return the class word or role that marks an element as boilerplate, or "hidden", or else an empty string.

    The result NEVER_STORY means that the element can't be the story, however much text it holds.
    headline: the page's headline. Without it, any <h1> in the element may be the headline.
    """
    tag = str(element.tag)
    if tag in NEVER_BOILERPLATE_TAGS:
        return ""
    if tag == "figcaption":
        return "caption"
    attributes = dict(element.items())  # as fast as two calls of get()
    is_custom = "-" in tag  # such as <amp-consent>, whose tag counts as a class
    if not attributes and not is_custom:
        return ""
    classes, element_id, role = attributes.get("class", ""), attributes.get("id", ""), attributes.get("role", "")
    if is_custom:
        classes = f"{tag} {classes}"
    if element_id and is_heading_anchor(element, element_id):
        element_id = ""
    name, is_never = _classify(classes, element_id)
    is_never = is_never or role in DIALOG_ROLES or attributes.get("itemprop") == "comment"
    if is_never and (tag in BOX_TAGS or is_custom) and not _may_have_headline(element, headline):
        return NEVER_STORY
    if tag == "article":
        return ""
    return name or _name_by_attributes(attributes)


def _may_have_headline(box: html.HtmlElement, headline: html.HtmlElement | None) -> bool:
    """Return whether a box contains the headline or repeats it. If the headline is unknown, any <h1> counts.

    An <h1> alone proves little, because a dialog or an appended story has one of its own.
    """
    if headline is None:
        return box.find(".//h1") is not None
    headline_key = comparison_key(headline.text_content())
    return any(comparison_key(heading.text_content()) == headline_key for heading in box.iter("h1"))


def _name_by_attributes(attributes: dict[str, str]) -> str:
    if attributes.get("role") in BOILERPLATE_ROLES:
        return attributes["role"]
    if "hidden" in attributes or attributes.get("aria-hidden") == "true":
        return "hidden"
    return "hidden" if "style" in attributes and HIDING_STYLE.search(attributes["style"].lower()) else ""


def is_heading_anchor(element: html.HtmlElement, element_id: str) -> bool:
    """Return whether an id was generated from a heading's text, and so says nothing about the element's purpose."""
    if element.tag in HEADINGS:
        return True
    words = element_id.count("-") + element_id.count("_") + 1
    if words < MIN_ANCHOR_WORDS or not _classify("", element_id)[0]:
        return False
    heading = next(element.iter(*HEADINGS), None)
    return heading is not None and comparison_key(heading.text_content()) == comparison_key(element_id)


def is_marked_as_sidebar(element: html.HtmlElement) -> bool:
    """Return whether the class, id or role of an element marks it as a sidebar or a list of other stories."""
    return element.get("role") == "complementary" or bool(SIDEBAR_CLASS.search(_class_and_id(element)))


def is_named_as_layout(element: html.HtmlElement) -> bool:
    """Return whether the id or a class of an element is a layout word such as "container"."""
    return not LAYOUT_NAMES.isdisjoint(_class_and_id(element).split())


def is_marked_as_story(element: html.HtmlElement) -> bool:
    """Return whether an element is an <article>, or has a class or id such as "entry-content"."""
    return element.tag == "article" or bool(STORY_CLASS.search(_class_and_id(element)))


def is_marked_as_standfirst(element: html.HtmlElement) -> bool:
    """Return whether the class or id of an element marks it as the summary between the headline and the text."""
    return bool(STANDFIRST_CLASS.search(_class_and_id(element)))


def is_outside_story(
    element: html.HtmlElement,
    story: Container[html.HtmlElement] = (),
    cache: dict[html.HtmlElement, bool] | None = None,
) -> bool:
    """Return whether an element is in comments, a list of other stories, a sidebar or the navigation.

    story: elements that belong to the story whatever their class is ("with-sidebar").
    cache: earlier results for this page.
    """
    if cache is None:
        cache = {}
    path, is_outside = [], False
    for ancestor in (element, *element.iterancestors()):
        if ancestor in cache:
            is_outside = cache[ancestor]
            break
        path.append(ancestor)
        if ancestor in story or ancestor.tag in STORY_CONTAINERS:
            break
        if ancestor.tag == "footer" and next(ancestor.iterancestors("article"), None) is not None:
            continue  # an article's footer may name the author
        if ancestor.tag in FRAME_TAGS or any(_match_word(word)[1] for word in _class_and_id(ancestor).split()):
            is_outside = True
            break
    cache.update(dict.fromkeys(path, is_outside))
    return is_outside


def _class_and_id(element: html.HtmlElement) -> str:
    return f"{element.get('class') or ''} {element.get('id') or ''}".lower()


@lru_cache(maxsize=20_000)
def _classify(classes: str, element_id: str) -> tuple[str, bool]:
    """Return the first boilerplate word in the classes and id, and whether the element can never be the story."""
    classes, element_id = _to_kebab_case(classes), _to_kebab_case(element_id)
    words = f"{classes} {element_id}".split()
    for name, _ in map(_match_word, words):
        if name:
            return name, bool(NEVER_STORY_CLASS.search(classes) or NEVER_STORY_CLASS.search(element_id))
    is_hidden = "hidden" in words and ":" not in classes  # with "md:block", it is visible on some screens
    return "hidden" if is_hidden else "", False


def _to_kebab_case(name: str) -> str:
    lower = name.lower()
    return lower if lower == name else CAMEL_CASE_BOUNDARY.sub("-", name).lower()


@lru_cache(maxsize=50_000)
def _match_word(word: str) -> tuple[str, bool]:
    """Return the boilerplate part of one class or id, and whether it marks content unrelated to the story."""
    match = BOILERPLATE_CLASS.search(word)
    return (match[0], match["unrelated"] is not None) if match else ("", False)
