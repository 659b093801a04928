"""Streams one large file outside a crawl, with the crawler's address checks, proxy and user agent."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from io import RawIOBase
from typing import Any

import aiohttp
from yarl import URL

from aggregator.config import Config
from aggregator.errors import REDIRECT_STATUSES, AggregatorError
from aggregator.fetch.guarding.targets import allowed_hosts, check_url
from aggregator.fetch.identity import user_agent
from aggregator.fetch.retry import BACKOFF_MAX_S
from aggregator.fetch.transfer.connection import ANNOUNCED_LENGTH
from aggregator.fetch.transfer.sessions import choose_connection, create_crawl_session, parse_proxy

log = logging.getLogger(__name__)
MAX_ATTEMPTS = 8  # in a row without a byte; with the default DOWNLOAD_DELAY, their pauses add up to 3 minutes
TEMPORARY_STATUSES = (408, 429, 500, 502, 503, 504)


class DownloadFailed(AggregatorError):
    """A file could not be downloaded to its end."""


@dataclass(frozen=True, slots=True)
class RetryPolicy:
    """max_attempts: in a row without a byte. The pause starts at twice DOWNLOAD_DELAY, and doubles up to max_pause_s.

    is_host_known: the host has answered before, so a failure to connect is no typing error and is retried too.
    """

    max_attempts: int = MAX_ATTEMPTS
    max_pause_s: float = BACKOFF_MAX_S
    is_host_known: bool = False


DEFAULT_RETRIES = RetryPolicy()


class FileDownload(RawIOBase):
    """A URL as a blocking file. After a broken connection, it continues at the byte where it stopped.

    It has its own event loop, so it cannot be read while another one runs in the same thread.
    size_bytes: None if the server does not say. received_bytes: how much has been read.
    Opening and reading raise DownloadFailed and Forbidden.
    """

    def __init__(self, url: str, config: Config, retries: RetryPolicy = DEFAULT_RETRIES) -> None:
        super().__init__()
        self.size_bytes: int | None = None
        self.received_bytes = 0
        self._url = url
        self._config = config
        self._retries = retries
        self._runner = asyncio.Runner(loop_factory=asyncio.new_event_loop)
        self._session: aiohttp.ClientSession | None = None
        self._response: aiohttp.ClientResponse | None = None
        self._etag: str | None = None
        try:
            self._runner.run(self._retry(self._connect))
        except BaseException:
            self.close()
            raise

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = self._runner.run(self._retry(lambda: self._read(len(buffer))))
        buffer[: len(data)] = data
        self.received_bytes += len(data)
        return len(data)

    def close(self) -> None:
        if not self.closed:
            self._runner.run(self._disconnect())
            self._runner.close()
        super().close()

    async def _retry[T](self, action: Callable[[], Awaitable[T]]) -> T:
        attempt = 0
        while True:
            try:
                return await action()
            except (aiohttp.ClientError, TimeoutError) as error:
                await self._disconnect()
                attempt += 1
                reason = str(error) or "timeout"
                has_answered = self._retries.is_host_known or self.received_bytes
                is_wrong_host = isinstance(error, aiohttp.ClientConnectorError) and not has_answered
                if attempt >= self._retries.max_attempts or is_wrong_host:
                    raise self._failure(reason) from error
                pause_s = min(self._config.download_delay * 2**attempt, self._retries.max_pause_s)
                log.warning("download interrupted (%s), continuing in %.0f s %s", reason, pause_s, self._url)
                await asyncio.sleep(pause_s)

    async def _read(self, size: int) -> bytes:
        response = self._response or await self._connect()
        data = await response.content.read(size)
        if not data and self.received_bytes < (self.size_bytes or 0):
            raise aiohttp.ClientPayloadError("the connection ended early")
        return data

    async def _connect(self) -> aiohttp.ClientResponse:
        response = await self._follow_redirects()
        if response.status in TEMPORARY_STATUSES:
            raise aiohttp.ClientError(f"HTTP {response.status}")
        if response.status not in (200, 206):
            raise self._failure(f"HTTP {response.status}")
        if not self.received_bytes:
            length = response.headers.get("Content-Length") or response.headers.get(ANNOUNCED_LENGTH) or ""
            self.size_bytes = int(length) if length.isdecimal() else None
            self._etag = response.headers.get("ETag")
        elif response.headers.get("ETag") != self._etag:
            raise self._failure("it changed during the download")
        elif not response.headers.get("Content-Range", "").startswith(f"bytes {self.received_bytes}-"):
            raise self._failure("the connection broke, and the server cannot continue a download")
        return response

    async def _follow_redirects(self) -> aiohttp.ClientResponse:
        url = self._url
        for _ in range(self._config.redirect_max_times + 1):
            response = await self._request(url)
            if response.status not in REDIRECT_STATUSES or "Location" not in response.headers:
                return response
            try:
                url = str(URL(url, encoded=True).join(URL(response.headers["Location"], encoded=True)))
            except ValueError as error:
                raise self._failure("it redirects to an invalid URL") from error
        raise self._failure("too many redirects")

    async def _request(self, url: str) -> aiohttp.ClientResponse:
        await self._disconnect()
        config = self._config
        allowed = allowed_hosts(config.allowed_private_hosts)
        is_exempt = check_url(url, allowed).slot in allowed
        connector, proxy = choose_connection(parse_proxy(config.proxy), is_exempt=is_exempt)
        self._session = create_crawl_session(connector, proxy)
        headers = {"User-Agent": user_agent(config.contact), "Accept-Encoding": "identity"}
        if self.received_bytes:
            headers["Range"] = f"bytes={self.received_bytes}-"
        timeout = aiohttp.ClientTimeout(connect=config.download_timeout, sock_read=config.download_timeout)
        self._response = await self._session.get(
            URL(url, encoded=True), headers=headers, timeout=timeout, allow_redirects=False
        )
        return self._response

    async def _disconnect(self) -> None:
        if self._response:
            self._response.close()
        if self._session:
            await self._session.close()
        self._response = self._session = None

    def _failure(self, reason: str) -> DownloadFailed:
        return DownloadFailed(f"{self._url} could not be downloaded ({reason}). Check the URL and the connection")
