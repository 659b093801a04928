"""Downloader middleware that decompresses bodies, and recognises HTML that has no content type."""

import re

from scrapy.crawler import Crawler
from scrapy.http import HtmlResponse, Request, Response, TextResponse
from scrapy.responsetypes import responsetypes

from aggregator.fetch.addon import size_limit
from aggregator.fetch.transfer.cookies import REDIRECTS
from aggregator.fetch.transfer.decompress import GZIP_MAGIC, inflate

ACCEPT_ENCODING = "gzip, deflate, br, zstd"
HTML_TAG = re.compile(rb"<(?:!doctype\s+html|html|head|body|title|meta|article|script)\b", re.IGNORECASE)
SNIFFED_BYTES = 1024
UNKNOWN_TYPES = (b"", b"application/octet-stream", b"application/unknown", b"unknown/unknown", b"*/*")


class Bodies:
    """Replaces Scrapy's HttpCompressionMiddleware.

    That one decodes any number of nested encodings, lets a zstd body claim 128 MiB of memory, and drops a page that is
    labelled gzip but is not compressed.
    """

    def __init__(self, limit: int) -> None:
        self._max_bytes = limit

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Bodies:
        """Create the middleware with DOWNLOAD_MAXSIZE as the limit for a decompressed body.

        A request may have its own limit instead.
        """
        return cls(crawler.settings.getint("DOWNLOAD_MAXSIZE"))

    def process_request(self, request: Request) -> None:
        """Announce the encodings that we can decode."""
        request.headers.setdefault("Accept-Encoding", ACCEPT_ENCODING)

    def process_response(self, request: Request, response: Response) -> Response:
        """Return the response decompressed, and recognised as HTML if it is a page without a content type.

        Raises TooLarge or BadEncoding.
        """
        encodings = b",".join(response.headers.getlist("Content-Encoding")).decode("latin-1")
        is_text = (response.headers.get("Content-Type") or b"").startswith(b"text/")
        if not encodings and is_text and response.body.startswith(GZIP_MAGIC):
            encodings = "gzip"
        if not encodings or request.method == "HEAD" or not response.body or response.status in REDIRECTS:
            return _sniff_html(response)
        limit = size_limit(request, self._max_bytes)
        body = inflate(response.body, limit, tuple(encodings.split(",")))
        headers = response.headers.copy()
        headers.pop("Content-Encoding", None)
        cls = responsetypes.from_args(headers=headers, url=response.url, body=body)
        if isinstance(response, TextResponse):  # `replace` would keep the charset that the compressed bytes suggest
            return _sniff_html(response.replace(headers=headers, body=body, encoding=None))
        return _sniff_html(response.replace(cls=cls, headers=headers, body=body))


def _sniff_html(response: Response) -> Response:
    """Make it an HtmlResponse if its content type says nothing and its body starts like HTML."""
    if isinstance(response, HtmlResponse):
        return response
    content_type = (response.headers.get("Content-Type") or b"").split(b";")[0].strip().lower()
    if content_type in UNKNOWN_TYPES and HTML_TAG.search(response.body[:SNIFFED_BYTES]):
        return response.replace(cls=HtmlResponse)
    return response
