"""Decides whether a body that is shorter than its Content-Length is complete anyway."""

import re

from scrapy.http import Headers

from aggregator.fetch.failures import FetchError
from aggregator.fetch.transfer.decompress import inflate

HEAD_BYTES = 1024  # searched for the opening tag
TAIL_BYTES = 4096  # searched for the closing tag; scripts and comments may follow it
HTML_START = re.compile(rb"<(?:!doctype\s+)?html\b", re.IGNORECASE)
FEED_END_TAGS = (b"</rss>", b"</feed>", b"</rdf:rdf>", b"</urlset>", b"</sitemapindex>")


def is_complete(body: bytes, headers: Headers, limit: int, *, is_repeated: bool = False) -> bool:
    """Return whether a body that seems cut off is complete, as it has the closing tag of a page, feed or sitemap.

    limit: the maximum size after decompression.
    is_repeated: an earlier attempt ended at the same byte, so the server has no more. A page is then complete if
    it ends with any tag, and any other document is always complete.
    """
    encodings = b",".join(headers.getlist("Content-Encoding")).decode("latin-1")
    try:
        content = inflate(body, limit, tuple(encodings.split(","))) if encodings else body
    except FetchError:
        return False
    if is_repeated and (not HTML_START.search(content, 0, HEAD_BYTES) or content.rstrip().endswith(b">")):
        return True
    return has_feed_end_tag(content) or b"</html>" in content[-TAIL_BYTES:].lower()


def has_feed_end_tag(content: bytes) -> bool:
    """Return whether a decompressed body ends like a feed or a sitemap."""
    tail = content[-TAIL_BYTES:].lower()
    return any(tag in tail for tag in FEED_END_TAGS)
