"""Rewrites a page with the tags that mail programs keep. They drop those of HTML5, together with their styles."""

import quopri
import re
from html import escape

MAX_HTML_BYTES = 100_000  # Gmail cuts a mail at 102 KB, and the link to unsubscribe is added later
_REPLACEMENTS = {"main": "div", "article": "div", "section": "div", "header": "div", "footer": "div", "mark": "span"}
_TAG = re.compile(r'<(?P<slash>/?)(?P<name>\w++)(?P<attributes>(?>(?:"[^"]*+"|[^"<>])*))>')
# Outlook for Windows limits the width only of a table. No other program reads what these comments contain.
_COLUMN_START = (
    '<!--[if mso]><table role="presentation" align="center" width="640"><tr><td style="padding: 20px"><![endif]-->'
)
_COLUMN_END = "</div><!--[if mso]></td></tr></table><![endif]-->"
_CONTENT_END = re.compile(rf"{re.escape(_COLUMN_END)}|</main>|</body>|\Z")


def replace_dropped_tags(page: str) -> str:
    """Turn each such tag into a <div> or <span> with a class such as "as-article", by which media queries find it.

    page: with its styles inlined, and all attributes in double quotes.
    """
    return _TAG.sub(_replace_tag, page)


def count_sent_bytes(page: str) -> int:
    """Return the size of a page in a mail, which is encoded as quoted-printable."""
    return len(quopri.encodestring(page.encode("utf-8", "replace")))


def add_notice(page: str, text: str) -> str:
    """Return the page with a paragraph of bold text below its heading."""
    return page.replace("</h1>", f"</h1><p><b>{escape(text)}</b></p>", 1)


def append_to_content(page: str, markup: str) -> str:
    """Return the page with this markup at the end of its column of text."""
    return _CONTENT_END.sub(lambda end: markup + end[0], page, count=1)


def _replace_tag(tag: re.Match[str]) -> str:
    name, attributes = tag["name"], tag["attributes"]
    if name not in _REPLACEMENTS:
        return tag[0]
    if tag["slash"]:
        return _COLUMN_END if name == "main" else f"</{_REPLACEMENTS[name]}>"
    if ' class="' in attributes:
        attributes = attributes.replace(' class="', f' class="as-{name} ', 1)
    else:
        attributes += f' class="as-{name}"'
    if name == "main":
        return f'{_COLUMN_START}<div role="main"{attributes}>'
    if name == "section":  # a <div> may have a label only if it has a role
        attributes += ' role="region"'
    return f"<{_REPLACEMENTS[name]}{attributes}>"
