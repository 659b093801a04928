"""Downloader middleware that keeps the cookies without which a redirect would loop."""

from scrapy.http import Request, Response
from scrapy.http.cookies import CookieJar

REDIRECTS = range(300, 400)
MAX_BYTES = 4096  # of the cookies in one response; a cookie test needs only a few


class RedirectCookies:
    """Sends back the cookies that redirects set, to the hosts that set them, until the crawl ends.

    Some sites redirect every new visitor to a URL that sets a cookie, and back. Cookies of other responses are ignored:
    the crawler has no session.
    """

    def __init__(self) -> None:
        self._jar = CookieJar()

    def process_request(self, request: Request) -> None:
        """Add the cookies of earlier redirects of the host."""
        if request.meta.get("redirect_times"):
            request.headers.pop("Cookie", None)  # copied from the last request; the jar would not replace it
        if len(self._jar):
            self._jar.add_cookie_header(request)

    def process_response(self, request: Request, response: Response) -> Response:
        """Keep the cookies of a redirect."""
        if response.status in REDIRECTS and sum(map(len, response.headers.getlist("Set-Cookie"))) <= MAX_BYTES:
            self._jar.extract_cookies(response, request)
        return response
