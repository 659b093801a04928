"""Tells HTML tags from words in angle brackets, as which some outlets write the title of a show: <Lantern Street>."""

import re

from lxml.html.defs import tags as html_tags

_CDATA_MARK = re.compile(r"<!\[CDATA\[|\]\]>")
_START_TAG = re.compile(r"<(?P<name>[a-zA-Z][^\s<>]*+)(?P<rest>[^<>]*+)>")
_END_TAG = re.compile(r"</([a-zA-Z][^\s<>]*+)[^<>]*+>")
_END_TAG_BEFORE_PUNCTUATION = re.compile(r"</[a-zA-Z]+>(?=[^\w\s<])")
_NOT_PLAIN_WORDS = re.compile(r"[=@]|://|/>")  # an attribute, an address, or an element that closes itself
_PREFIXED_NAME = re.compile(r"[a-z][a-z0-9]*:[a-z]+")  # such as Word's <o:p>
_BREAKS = ("br", "hr")


def escape_bracketed_words(markup: str) -> str:
    """Escape the angle brackets around plain words, so that they stay in the text of this HTML."""
    if "<" not in markup:
        return markup
    closed_names = set(_END_TAG.findall(markup))
    return _START_TAG.sub(lambda tag: tag[0] if _is_tag(tag, closed_names) else f"&lt;{tag[0][1:-1]}&gt;", markup)


def remove_tags(markup: str) -> str:
    """Remove the tags from a line. Its entities and its words in angle brackets stay."""
    closed_names = set(_END_TAG.findall(markup))
    text = _END_TAG.sub(" ", _END_TAG_BEFORE_PUNCTUATION.sub("", markup))
    return _START_TAG.sub(lambda tag: " " if _is_tag(tag, closed_names) else tag[0], text)


def remove_cdata_marks(markup: str) -> str:
    """Remove the wrapper that remains if a feed has escaped its CDATA section."""
    return _CDATA_MARK.sub("", markup)


def _is_tag(tag: re.Match[str], closed_names: set[str]) -> bool:
    name = tag["name"]
    if name in closed_names or name.lower() in _BREAKS or _NOT_PLAIN_WORDS.search(tag[0]):
        return True
    if tag["rest"].strip():  # <A Quiet Ferry>
        return False
    is_capitalised = len(name) > 2 and name.istitle()  # <Time>, but not <B> or <H1>
    is_html = name.lower() in html_tags and not is_capitalised
    return is_html or bool(_PREFIXED_NAME.fullmatch(name))
