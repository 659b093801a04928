"""The download handler: one HTTP request, within the limits on address, time, size and concurrency."""

import asyncio
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import aiohttp
from scrapy import signals
from scrapy.core.downloader.handlers.base import BaseDownloadHandler
from scrapy.crawler import Crawler
from scrapy.exceptions import (
    CannotResolveHostError,
    DownloadConnectionRefusedError,
    DownloadFailedError,
    DownloadTimeoutError,
    ResponseDataLossError,
    StopDownload,
)
from scrapy.http import Headers, Request, Response
from scrapy.responsetypes import responsetypes
from twisted.python.failure import Failure
from yarl import URL

from aggregator.fetch.addon import get_throttles, size_limit
from aggregator.fetch.failures import Forbidden, NotHttp, Offline, OutOfTime, Stopped, TlsFailed, TooLarge
from aggregator.fetch.guarding.targets import allowed_hosts, check_url
from aggregator.fetch.network import network
from aggregator.fetch.transfer.connection import ANNOUNCED_LENGTH
from aggregator.fetch.transfer.sessions import choose_connection, create_crawl_session, parse_proxy
from aggregator.fetch.transfer.truncation import is_complete

EXTRA_BYTES_WAIT_S = 0.5  # how long to wait for bytes beyond the announced length
MAX_LENGTH_DIGITS = 18
BODILESS_STATUSES = (204, 304)
CONNECTION_ERRORS = (aiohttp.ClientPayloadError, aiohttp.ClientOSError, aiohttp.ServerDisconnectedError)


class _DownloadSignals:
    """Sends Scrapy's signals about one download. stop: the StopDownload that a receiver raised, if any."""

    def __init__(self, crawler: Crawler, request: Request) -> None:
        self.stop: StopDownload | None = None
        self._crawler = crawler
        self._request = request

    def send_headers(self, headers: Headers) -> None:
        length = _content_length(headers)
        self._send(signals.headers_received, headers=headers, body_length=-1 if length is None else length)

    def send_bytes(self, data: bytes) -> bool:
        """Send Scrapy's `bytes_received` signal, and return whether the download is to continue."""
        self._send(signals.bytes_received, data=data)
        return self.stop is None

    def _send(self, signal: object, **arguments: object) -> None:
        crawler = self._crawler
        for _, result in crawler.signals.send_catch_log(
            signal, request=self._request, spider=crawler.spider, **arguments
        ):
            if isinstance(result, Failure) and isinstance(result.value, StopDownload):
                self.stop = result.value


class Handler(BaseDownloadHandler):
    """Downloads HTTP and HTTPS with aiohttp.

    Unlike Scrapy's handler, it lets us choose the resolver and the socket for one crawl, so the address that was
    checked is the one that is connected to. The timeout covers the whole response, which stops a slow drip.

    It reads these keys of Request.meta: "download_timeout", "download_maxsize", and "cut_bytes", a length at which the
    body is cut off without an error. It writes "cut_off_at", the length of a truncated body, for the retry.
    """

    lazy = False

    def __init__(self, crawler: Crawler) -> None:
        super().__init__(crawler)
        settings = crawler.settings
        self._crawler = crawler
        self._allowed = allowed_hosts(settings.getlist("ALLOWED_PRIVATE_HOSTS"))
        self._throttles = get_throttles(crawler)
        self._max_bytes = settings.getint("DOWNLOAD_MAXSIZE")
        self._timeout_s = settings.getfloat("DOWNLOAD_TIMEOUT")
        self._verify_certificates = settings.getbool("DOWNLOAD_VERIFY_CERTIFICATES")
        self._proxy = parse_proxy(settings.get("PROXY") or "")
        self._sessions: dict[bool, aiohttp.ClientSession] = {}  # by `is_exempt`

    async def download_request(self, request: Request) -> Response:
        """Download a request within its host's rate limits, and return the response, whatever its status.

        Raises FetchError, or one of Scrapy's errors if a retry may help.
        """
        target = check_url(request.url, self._allowed)
        if self._throttles.is_stopping():
            self._release_waiting(request)
            raise Stopped(f"{request.url!r} was not requested, because the crawl was stopped")
        try:
            async with self._throttles.get(target.slot).acquire():
                with translate_errors(request.url):
                    if target.slot in self._allowed:
                        return await self._download(self._session(is_exempt=True), request)
                    return await self._download_public(request, target.host)
        except OutOfTime:
            self._release_waiting(request)
            raise

    def _release_waiting(self, request: Request) -> None:
        """Let the host's other requests fail at once. Scrapy would release them one DOWNLOAD_DELAY apart."""
        self._crawler.engine.downloader.slots[request.meta["download_slot"]].delay = 0.0

    async def close(self) -> None:
        """Close the connections that are kept alive."""
        for session in self._sessions.values():
            await session.close()

    def _session(self, *, is_exempt: bool) -> aiohttp.ClientSession:
        """Return the session for the hosts in ALLOWED_PRIVATE_HOSTS, or else that for all other hosts."""
        if is_exempt not in self._sessions:
            connector, proxy = choose_connection(
                self._proxy, is_exempt=is_exempt, verify_certificates=self._verify_certificates
            )
            self._sessions[is_exempt] = create_crawl_session(connector, proxy)
        return self._sessions[is_exempt]

    async def _download_public(self, request: Request, host: str) -> Response:
        if network.is_down:
            raise Offline(f"{request.url!r} was not requested, because no host answers. Check the network connection")
        try:
            response = await self._download(self._session(is_exempt=False), request)
        except TimeoutError, aiohttp.ClientConnectorError:
            network.record_failure(host)
            raise
        network.record_success()
        return response

    async def _download(self, session: aiohttp.ClientSession, request: Request) -> Response:
        timeout = aiohttp.ClientTimeout(total=request.meta.get("download_timeout") or self._timeout_s)
        start_s = time.monotonic()
        async with session.request(
            request.method,
            URL(request.url, encoded=True),
            data=request.body or None,
            headers=request.headers.to_tuple_list(),
            timeout=timeout,
            allow_redirects=False,
        ) as response:
            request.meta["download_latency"] = time.monotonic() - start_s
            headers = Headers(list(response.raw_headers))
            if length := headers.pop(ANNOUNCED_LENGTH, None):
                headers["Content-Length"] = length
            progress = _DownloadSignals(self._crawler, request)
            progress.send_headers(headers)
            body, flags = await self._read_body(request, response, headers, progress)
        cls = responsetypes.from_args(headers=headers, url=request.url, body=body)
        protocol = f"HTTP/{response.version.major}.{response.version.minor}" if response.version else None
        result = cls(request.url, status=response.status, headers=headers, body=body, flags=flags, protocol=protocol)
        if progress.stop and progress.stop.fail:
            progress.stop.response = result
            raise progress.stop
        return result

    async def _read_body(
        self, request: Request, response: aiohttp.ClientResponse, headers: Headers, progress: _DownloadSignals
    ) -> tuple[bytes, list[str]]:
        """Read a response's body within the size limit, and return it with the flags for the Scrapy response.

        Raises TooLarge or ResponseDataLossError.
        """
        if progress.stop:
            return b"", ["download_stopped"]
        if request.method == "HEAD" or response.status in BODILESS_STATUSES:
            return b"", []
        cut_bytes = request.meta.get("cut_bytes")
        limit = cut_bytes or size_limit(request, self._max_bytes)
        announced = _content_length(headers)
        if cut_bytes is None and (announced or 0) > limit:
            raise TooLarge(f"{request.url!r} announces {announced} bytes, more than {limit}; see DOWNLOAD_MAXSIZE")
        body, ended_normally = await _read_stream(response.content, announced, limit, progress.send_bytes)
        if progress.stop:
            return body[:limit], ["download_stopped"]
        if len(body) > limit and cut_bytes is None:
            raise TooLarge(f"{request.url!r} sends more than {limit} bytes; see DOWNLOAD_MAXSIZE")
        if len(body) > limit or (ended_normally and len(body) >= (announced or 0)):
            return body[:limit], []
        is_repeated = request.meta.get("cut_off_at") == len(body)
        if response.status == 200 and not is_complete(body, headers, limit, is_repeated=is_repeated):
            request.meta["cut_off_at"] = len(body)
            raise ResponseDataLossError(f"{request.url!r} was cut off after {len(body)} bytes")
        return body, ["dataloss"]


def _content_length(headers: Headers) -> int | None:
    text = (headers.get("Content-Length") or b"").decode("latin-1")
    return int(text) if text.isascii() and text.isdigit() and len(text) <= MAX_LENGTH_DIGITS else None


async def _read_stream(
    stream: aiohttp.StreamReader, announced: int | None, limit: int, on_chunk: Callable[[bytes], bool]
) -> tuple[bytes, bool]:
    """Read up to one chunk beyond the limit. Returns the bytes, and False if the connection broke.

    on_chunk: returns whether to continue.
    """
    chunks: list[bytes] = []
    size = 0
    while size <= limit:
        has_announced_length = announced is not None and size >= announced
        try:
            async with asyncio.timeout(EXTRA_BYTES_WAIT_S if has_announced_length else None):
                chunk = await stream.readany()
        except TimeoutError:
            if has_announced_length:
                break
            raise
        except CONNECTION_ERRORS:
            return b"".join(chunks), False
        if not chunk:
            break
        chunks.append(chunk)
        size += len(chunk)
        if not on_chunk(chunk):
            break
    return b"".join(chunks), True


@contextmanager
def translate_errors(url: str) -> Iterator[None]:
    """Turn aiohttp's errors into Scrapy's where a retry may help, and into a FetchError otherwise."""
    try:
        yield
    except TimeoutError as error:
        raise DownloadTimeoutError(f"{url!r} took too long; see DOWNLOAD_TIMEOUT") from error
    except aiohttp.ClientSSLError as error:
        raise TlsFailed(f"The TLS connection to {url!r} failed ({error})") from error
    except aiohttp.InvalidURL as error:
        raise Forbidden(f"{url!r} is not a valid URL ({error})") from error
    except aiohttp.ClientConnectorDNSError as error:
        raise CannotResolveHostError(str(error)) from error
    except aiohttp.ClientConnectorError as error:
        raise DownloadConnectionRefusedError(str(error)) from error
    except aiohttp.ClientResponseError as error:
        raise NotHttp(f"The response from {url!r} is not valid HTTP ({error.message[:100]})") from error
    except aiohttp.ClientError as error:
        raise DownloadFailedError(str(error)) from error
