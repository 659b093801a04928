"""Recognises pages that are empty until a browser runs their JavaScript."""

from lxml import etree, html

MAX_WORDS = 50  # a menu and "please enable JavaScript"; a video page or a paywall has more
MAX_BYTES = 1 << 20  # parsing a larger page would block the event loop


def needs_javascript(body: bytes) -> bool:
    """Return whether a page has a script to run, and next to no text."""
    if len(body) > MAX_BYTES:
        return False
    try:
        tree = html.document_fromstring(body)
    except etree.ParserError, ValueError:
        return False
    has_script = tree.xpath("boolean(//script[not(contains(@type, 'json'))])")
    if not has_script:
        return False
    etree.strip_elements(tree, "head", "script", "style", "noscript", "template", with_tail=False)
    text = " ".join(str(part) for part in tree.itertext())
    words = text.split(maxsplit=MAX_WORDS)
    return len(words) < MAX_WORDS
