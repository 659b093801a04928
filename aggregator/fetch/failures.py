"""Download errors that a retry would not fix. Each `reason` is stored in the page log and counted in the statistics."""

from typing import ClassVar

from scrapy.exceptions import IgnoreRequest

from aggregator.errors import AggregatorError, ForbiddenAddress
from aggregator.fetch.reason_groups import LONG_DELAY, PAUSED


class FetchError(AggregatorError, IgnoreRequest):
    """A request ended without a response. Scrapy passes it to the errback and logs no traceback."""

    reason: ClassVar[str] = "failed"


class Forbidden(ForbiddenAddress, FetchError):
    """The crawler must not connect to this address."""

    reason = "forbidden address"


class TooLarge(FetchError):
    """The body is larger than DOWNLOAD_MAXSIZE, before or after decompression."""

    reason = "too large"


class BadEncoding(FetchError):
    """The body does not match its Content-Encoding."""

    reason = "bad encoding"


class NotHttp(FetchError):
    """The response cannot be parsed as HTTP."""

    reason = "not http"


class TlsFailed(FetchError):
    """The TLS handshake or the verification of the certificate failed."""

    reason = "tls"


class RobotsForbidden(FetchError):
    """The site's robots.txt disallows the URL."""

    reason = "robots"


class SearchForbidden(RobotsForbidden):
    """The site's robots.txt has `Content-Signal: search=no` for the URL."""

    reason = "search=no"


class RobotsUnreachable(FetchError):
    """The site's robots.txt cannot be fetched, which disallows everything (RFC 9309, 2.3.1.4).

    cause: why the host could not be reached; empty if it answered with an error status.
    """

    reason = "robots unreachable"

    def __init__(self, message: str, cause: str = "") -> None:
        super().__init__(message)
        self.cause = cause


class Offline(FetchError):
    """The request was not sent, because this machine seems to have no network."""

    reason = "no network"


class HostSkipped(FetchError):
    """The request was not sent, because the host was given up for this crawl."""

    reason = PAUSED


class CrawlerBlocked(HostSkipped):
    """The host was given up because it answered several pages in a row with 401, 402, 403 or 451."""

    reason = "refuses programs"


class OutOfTime(HostSkipped):
    """The host was given up because its Crawl-delay would keep the crawl waiting beyond CRAWL_LIMIT_S."""

    reason = LONG_DELAY


class NoBrowser(FetchError):
    """The site needs a browser, and none is installed or it does not start."""

    reason = "no browser"


class RenderFailed(FetchError):
    """The browser crashed on the page, or its scripts did not end."""

    reason = "not rendered"


class Stopped(FetchError):
    """The crawl ended before the request was sent. This does not count against the page."""

    reason = "stopped"
