"""Records what sites answer during a check, or answers its requests from an earlier recording."""

from base64 import b64decode
from contextlib import suppress
from string import punctuation
from typing import Self
from urllib.parse import quote

from scrapy.crawler import Crawler
from scrapy.http import Headers, Request, Response
from scrapy.responsetypes import responsetypes

from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.discovery.feed_keys import MIN_SECRET_CHARS, PLACEHOLDER
from aggregator.fetch import failures
from aggregator.fetch.reasons import REASONS, failure_reason
from aggregator.fetch.transfer.bodies import Bodies
from aggregator.fetch.transfer.challenge import CHALLENGE_HEADERS
from aggregator.pipeline.archive.saved_check import Recording, SavedResponse

# Any other header may identify the user.
SAVED_HEADERS = ("content-type", "content-encoding", "content-language", "last-modified", "location", "refresh",
                 "retry-after", "server", "x-robots-tag")  # fmt: skip
_FETCH_ERRORS = (
    cls for cls in vars(failures).values() if isinstance(cls, type) and issubclass(cls, failures.FetchError)
)
ERRORS_BY_REASON = {cls.reason: cls for cls in _FETCH_ERRORS} | {reason: cls for cls, reason in REASONS}


class NotSaved(failures.FetchError):
    """The saved check has no answer for this URL."""

    reason = "not in the saved check"


class Recorder:
    """Downloader middleware, the last before the network. It fills or replays the `recording` of its spider."""

    def __init__(self, crawler: Crawler) -> None:
        self._recording: Recording = getattr(crawler.spider, "recording")  # noqa: B009 - `Spider` doesn't declare it
        self._bodies = Bodies.from_crawler(crawler)
        for url in list(self._recording.answers) if self._recording.is_replay else ():
            # Another version of Scrapy may have saved the check, and spelt the URL without its final slash.
            self._recording.answers.setdefault(Request(url).url, self._recording.answers[url])

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Self:
        return cls(crawler)

    def process_request(self, request: Request) -> Response | None:
        """In a replay, return the next recorded response for the URL, or raise the recorded error.

        The last answer is repeated. Outside a replay, return None so that the request is downloaded.
        """
        if not self._recording.is_replay:
            return None
        saved = self._recording.answers
        answers = saved.get(request.url) or saved.get(self._hide_url(request)) or [NotSaved.reason]
        answer = answers.pop(0) if len(answers) > 1 else answers[0]
        if isinstance(answer, str):
            raise ERRORS_BY_REASON.get(answer, NotSaved)(request.url)
        headers = Headers(answer.headers)
        cls = responsetypes.from_args(headers=headers, url=request.url, body=answer.body)
        return cls(request.url, status=answer.status, headers=headers, body=answer.body)

    def process_response(self, request: Request, response: Response) -> Response:
        """Record the response, decompressed and without cookies, passwords or keys."""
        if self._recording.is_replay:
            return response
        plain = response
        with suppress(failures.FetchError):  # it is saved as it is, and fails again in the replay
            plain = self._bodies.process_response(request, response)
        headers = {
            name: quote(self._scrub(value, request), safe=f"{punctuation} ")  # warcio would garble a non-ASCII URL
            for name in SAVED_HEADERS
            if (value := plain.headers.get(name))
        }
        headers.update((name, "removed") for name in CHALLENGE_HEADERS if name in plain.headers)
        body = self._scrub(plain.body, request)
        self._recording.answers[self._hide_url(request)].append(SavedResponse(plain.status, headers, body))
        return response

    def process_exception(self, request: Request, exception: Exception) -> None:
        """Record a failure. What follows from robots.txt is decided again in a replay."""
        is_verdict = isinstance(exception, failures.RobotsForbidden | failures.RobotsUnreachable)
        if not self._recording.is_replay and not is_verdict:
            self._recording.answers[self._hide_url(request)].append(failure_reason(exception))

    def _hide_url(self, request: Request) -> str:
        return self._recording.hide_secrets(request.url)

    def _scrub(self, data: bytes, request: Request) -> bytes:
        text = _remove_password(data, request).decode(errors="surrogateescape")
        return self._recording.hide_secrets(text).encode(errors="surrogateescape")


def _remove_password(data: bytes, request: Request) -> bytes:
    """Remove the password of the request, which a private feed may repeat."""
    authorization = request.headers.get("Authorization") or b""
    if not authorization.startswith(b"Basic "):
        return data
    data = strip_credentials(data.decode("latin-1")).encode("latin-1")
    token = authorization.removeprefix(b"Basic ")
    for secret in (token, b64decode(token).partition(b":")[2]):
        if len(secret) >= MIN_SECRET_CHARS:
            data = data.replace(secret, PLACEHOLDER.encode())
    return data
