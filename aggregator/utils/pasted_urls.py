"""Removes what Markdown and HTML leave in the addresses that users import."""

import re

_MARKDOWN_LINK = re.compile(
    r"\[(?P<label>(?>(?:[^\[\]]|\[[^\[\]]*+\])*))\]"
    r"""\(\s*+(?P<target>(?>(?:[^\s()]|\([^\s()]*+\))+))(?:\s++"[^"]*+")?\s*+\)"""
)
_MARKS = "<>`*"  # around an address: an automatic link, code or emphasis
# No other entity is decoded, because "&copy=2" is a parameter. One that is escaped twice stays, or the id would change.
_ESCAPED_AMPERSAND = re.compile(r"&amp;(?!amp;|#0?38;)")


def clean_url(text: str) -> str:
    """Return the address in a cell that has nothing else, without its Markdown and its `&amp;`."""
    text = _strip_marks(text)
    if link := _MARKDOWN_LINK.fullmatch(text):
        text = _strip_marks(link["target"])
    return unescape_ampersands(text)


def flatten_links(text: str) -> str:
    """Write each Markdown link in a line as its label and its address. A label that is an address itself goes."""
    return _MARKDOWN_LINK.sub(_flatten_link, text)


def unescape_ampersands(url: str) -> str:
    """Replace `&amp;`, as in an address that was copied from HTML."""
    return _ESCAPED_AMPERSAND.sub("&", url)


def _strip_marks(text: str) -> str:
    return text.strip(_MARKS) if text.startswith(tuple(_MARKS)) else text


def _flatten_link(link: re.Match[str]) -> str:
    label = "" if "://" in link["label"] else link["label"]
    return f"{label} {link['target']} "
