"""Interprets the entries of a feed: where they really lead, what a plugin added, and whether they are the story."""

import re
from dataclasses import replace
from html import unescape
from textwrap import shorten
from urllib.parse import parse_qsl, unquote, urlsplit

from lxml.html import fromstring

from aggregator.crawl.discovery.links import Link, absolute_url
from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.raw_entries import with_originals
from aggregator.model import Headline
from aggregator.reading.feed_summaries import remove_footer, remove_more_link
from aggregator.reading.jsonld import plain_text
from aggregator.reading.markup.blocks import text_blocks
from aggregator.utils.printable import sanitize
from aggregator.utils.sentences import split_sentences

TARGET_PARAMETERS = frozenset({"url", "u", "q"})  # in which a redirecting link names its target
MAX_TITLE_CHARS = 140  # of a title that is made from the text of a post
MAX_START_CHARS = 2000  # of a post's HTML, which is searched for its first sentence
_SLUG = re.compile(r"[^\W\d_]+(?:[-_][^\W\d_]+){2}")
_VIDEO_PATH = re.compile(r"/(?:watch|shorts|videos?|w)(?:/|$)")
_POST_PATH = re.compile(r"/(?:[^/]+/status(?:es)?|@[^/]+|profile/[^/]+/post)/\w+/?$")
_SUBMITTED_LINK = re.compile(r'<a href="([^"]+)">\[link\]</a>')  # Reddit's entries link to the comments instead
# What platforms put around a post. Mastodon translates the label of a content warning, so only its markup is known.
_POST_BOILERPLATE = re.compile(
    r"\[contains quote post or other embedded content\]"
    r'|<p class="quote-inline">.{0,1000}?</p>'
    r"|\A\s*<p><strong>[^<]*</strong>.{0,1000}?</p>\s*<hr\s*/?>"
    r"|\bRE: https?://[^\s<]+"
)
_URL = re.compile(r"(?:\bRE: )?https?://\S+")
_BLOCK_TAG = re.compile(r"<(?:p|br|div)\b", re.IGNORECASE)


def interpret_entry(link: Link, feed_title: str, raw_entry: str = "") -> Link:
    """Correct the link of an entry for what alert services, link forums, plugins and social networks do.

    raw_entry: the entry's XML or JSON, if it is known.
    """
    cleaned = _clean_entry(link, feed_title)
    if link.headline is None or cleaned.headline is None or not raw_entry:
        return cleaned
    return replace(cleaned, headline=with_originals(cleaned.headline, link.headline, raw_entry))


def _clean_entry(link: Link, feed_title: str) -> Link:
    if link.headline is None:
        return link
    summary = remove_footer(link.headline.summary, link.url, link.title, feed_title)
    headline = replace(link.headline, summary=remove_more_link(summary, link.url))
    link = replace(link, text=remove_footer(link.text, link.url, link.title, feed_title))
    if (url := _unwrap_redirect(link.url)) != link.url:
        link = replace(link, url=url, entry_url=link.url)
    submitted = _SUBMITTED_LINK.search(link.text or summary)
    target = absolute_url(unescape(submitted[1]), link.url) if submitted else None
    if target and outlet_domain(target) != outlet_domain(link.url):  # the text and the author are the forum's
        return replace(link, url=target, text="", headline=replace(headline, summary="", authors=()))
    if headline.publisher:
        headline = _remove_publisher(headline)
    elif kind := _story_kind(link, headline):
        text = _with_paragraphs(_POST_BOILERPLATE.sub("", max(link.text, summary, key=len)))
        title = headline.title if kind == "video" else _without_urls(_POST_BOILERPLATE.sub("", headline.title))
        headline = replace(headline, title=title or _first_sentence(text), summary=text, kind=kind)
    return replace(link, title=headline.title, headline=headline)


def is_empty_post(link: Link) -> bool:
    """Return whether an interpreted feed entry is a post without words of its own, such as a bare link or quotation."""
    return link.headline is not None and link.headline.kind == "post" and not link.title


def has_slug(url: str) -> bool:
    """Return whether the URL's path has words of a headline, as that of an article does, unlike a redirect or post."""
    return bool(_slugs(url))


def have_same_slug(first_url: str, second_url: str) -> bool:
    """Return whether both paths have the same headline, as those of a story in two editions of an outlet do."""
    return bool(_slugs(first_url)) and _slugs(first_url)[-1] in _slugs(second_url)


def _slugs(url: str) -> list[str]:
    segments = unquote(urlsplit(url).path).split("/")
    return [segment for segment in segments if segment == segment.lower() and _SLUG.search(segment[:200])]


def _unwrap_redirect(url: str) -> str:
    """Return the target of a redirecting link such as /url?url=https://…, or any other URL unchanged.

    This way the redirecting service is never requested.
    """
    if "=http" not in url or has_slug(url):
        return url
    for name, value in parse_qsl(urlsplit(url).query):
        target = absolute_url(value, "") if name.lower() in TARGET_PARAMETERS else None
        if target and outlet_domain(target) not in ("", outlet_domain(url)):
            return target
    return url


def _remove_publisher(headline: Headline) -> Headline:
    """Remove the outlet's name from the end of a headline, and drop a summary that only repeats both.

    A news search writes "Headline - Outlet", and repeats both as the summary.
    """
    title = re.sub(rf"\s+[-–—|]\s+{re.escape(headline.publisher)}$", "", headline.title)
    is_repeat = plain_text(headline.summary).startswith(f"{title} {headline.publisher}")
    return replace(headline, title=title, summary="" if is_repeat else headline.summary)


def _story_kind(link: Link, headline: Headline) -> str:
    """Return "video" or "post" if the entry's page has no more text than the entry, or else an empty string."""
    if has_slug(link.url):
        return ""
    path = urlsplit(link.url).path
    if headline.title and _VIDEO_PATH.search(path):
        return "video"
    if headline.title and not _POST_PATH.search(path):
        return ""
    return "post" if plain_text((link.text or headline.summary)[:MAX_START_CHARS]) else ""


def _with_paragraphs(text: str) -> str:
    """Wrap each line of a text in a <p> element, unless the text already has HTML block tags."""
    return text if _BLOCK_TAG.search(text) else "".join(f"<p>{line}</p>" for line in text.splitlines() if line.strip())


def _without_urls(text: str) -> str:
    return " ".join(_URL.sub("", text).split())


def _first_sentence(html: str) -> str:
    blocks = text_blocks(fromstring(f"<div>{sanitize(html[:MAX_START_CHARS])}</div>"))
    sentence = next((sentence for block in blocks for sentence in split_sentences(_without_urls(block.text))), "")
    title = shorten(sentence, MAX_TITLE_CHARS, placeholder="…")
    return sentence[:MAX_TITLE_CHARS] if title == "…" else title  # some scripts have no spaces
