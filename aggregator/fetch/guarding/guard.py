"""Downloader middleware that rejects requests to private addresses and blocked ports."""

import logging

from scrapy import Spider, signals
from scrapy.crawler import Crawler
from scrapy.http import Request

from aggregator.fetch.failures import Forbidden
from aggregator.fetch.guarding.targets import allowed_hosts, check_url, parse_target

log = logging.getLogger(__name__)


class Guard:
    """Checks each URL before any other middleware sees it, and gives each host and port its own download slot.

    Redirects, meta refreshes and robots.txt requests pass through here, too. A redirect from https to http is allowed,
    because nothing secret is sent. The addresses that a host name resolves to are checked when connecting.
    """

    def __init__(self, crawler: Crawler) -> None:
        self._stats = crawler.stats
        self._allowed = allowed_hosts(crawler.settings.getlist("ALLOWED_PRIVATE_HOSTS"))
        crawler.signals.connect(self.request_scheduled, signal=signals.request_scheduled)

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Guard:
        """Create the middleware, which exempts the hosts in ALLOWED_PRIVATE_HOSTS from its checks."""
        return cls(crawler)

    def request_scheduled(self, request: Request, spider: Spider) -> None:
        """Set the download slot before the request is queued. A forbidden request is rejected and counted later."""
        try:
            request.meta["download_slot"] = parse_target(request.url).slot
        except Forbidden:
            log.debug("queued a request that will be rejected %s", request.url)

    def process_request(self, request: Request) -> None:
        """Check that the request's URL may be fetched, and set its download slot.

        Raises Forbidden for a private address, a blocked port, or a proxy in the request's meta.
        """
        request.meta["download_slot"] = check_url(request.url, self._allowed).slot
        # A proxy resolves host names itself, which bypasses our checks. Only the one in PROXY is trusted.
        if request.meta.get("proxy"):
            raise Forbidden(f"{request.url!r} has a proxy in its meta, which is not supported. Use the PROXY setting")

    def process_exception(self, request: Request, exception: Exception) -> None:
        """Count the requests that were rejected, here or when connecting."""
        if isinstance(exception, Forbidden):
            self._stats.inc_value("fetch/forbidden")
            log.info("rejected a request: %s", exception)
