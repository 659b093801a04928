"""Removes what plugins append to the text of a feed's entry, for crawls and imports alike."""

import re
from html import unescape
from urllib.parse import urlsplit

from aggregator.reading.jsonld import plain_text
from aggregator.utils.printable import comparison_key
from aggregator.utils.urls import strip_trackers

MAX_FOOTER_CHARS = 1500  # with its markup
_LAST_BLOCK = re.compile(r".*(<p[\s>]|<br|\n(?=\s*[^\s<]))", re.IGNORECASE | re.DOTALL)


def remove_footer(html: str, url: str, title: str, feed_title: str) -> str:
    """Remove a last line such as "The post TITLE appeared first on SITE.", in any language."""
    tail = html[-MAX_FOOTER_CHARS:]
    if not title or not (block := _LAST_BLOCK.match(tail)):
        return html
    footer = tail[block.start(1) :]
    before, found_title, after = plain_text(footer).partition(title)
    names_site = bool(feed_title) and comparison_key(after).endswith(comparison_key(feed_title))
    links_to_story_and_site = url in unescape(footer) and footer.count("<a ") == 2
    is_footer = found_title and len(before.split()) <= 3 and len(after.split()) <= 8 + len(feed_title.split())
    return html[: -len(footer)] if is_footer and (names_site or links_to_story_and_site) else html


def remove_more_link(html: str, url: str) -> str:
    """Remove a link to the story itself at the end of a summary, such as "Continue reading"."""
    summary, start, rest = html.rpartition("<a ")
    tag, _, after = rest.partition("</a>")
    path_url, _, _ = url.partition("?")
    story_url = path_url if urlsplit(url).path.strip("/") else strip_trackers(url)  # as in "/?p=7"
    is_to_story = start and story_url in unescape(tag) and not plain_text(after).strip(" .…→»")
    if not is_to_story or not (text := plain_text(summary)):
        return html
    ends_sentence = text[-1].isalnum() and plain_text(start + tag)[:1].islower()
    return html if ends_sentence else summary
