"""One GET request to an API outside a crawl, with the crawler's address checks, proxy and User-Agent."""

import asyncio
import time
from collections.abc import Mapping
from dataclasses import dataclass

import aiohttp

from aggregator.config import Config
from aggregator.fetch.guarding.targets import allowed_hosts, check_url
from aggregator.fetch.identity import user_agent
from aggregator.fetch.transfer.sessions import choose_connection, parse_proxy
from aggregator.utils.http_headers import retry_after_s

TIMEOUT_S = 60.0
MAX_BYTES = 64 << 20


@dataclass(frozen=True, slots=True)
class ApiResponse:
    """retry_after_s: from the Retry-After header; 0 if there is none."""

    status: int
    body: bytes
    retry_after_s: float


class ApiEndpoint:
    """Follows the settings CONTACT, PROXY and ALLOWED_PRIVATE_HOSTS, and no redirects."""

    def __init__(self, config: Config, url: str) -> None:
        """Prepare requests to the API at this URL. Raises ForbiddenAddress if the URL is invalid or private."""
        allowed = allowed_hosts(config.allowed_private_hosts)
        self._is_exempt = check_url(url, allowed).slot in allowed
        self._url = url
        self._proxy = parse_proxy(config.proxy)
        self._user_agent = user_agent(config.contact)

    def get(self, parameters: Mapping[str, str]) -> ApiResponse:
        """Send a GET request with these query parameters, and return the response.

        Raises ConnectionError if the response is missing, incomplete, too late or too large.
        """
        try:
            return asyncio.run(self._get(parameters))
        except (aiohttp.ClientError, OSError) as error:
            raise ConnectionError(str(error) or type(error).__name__) from error

    async def _get(self, parameters: Mapping[str, str]) -> ApiResponse:
        connector, proxy = choose_connection(self._proxy, is_exempt=self._is_exempt)
        async with (
            aiohttp.ClientSession(
                connector=connector,
                cookie_jar=aiohttp.DummyCookieJar(),
                proxy=proxy,
                headers={"User-Agent": self._user_agent},
                timeout=aiohttp.ClientTimeout(total=TIMEOUT_S),
            ) as session,
            session.get(self._url, params=parameters, allow_redirects=False) as response,
        ):
            body = bytearray()
            async for chunk in response.content.iter_chunked(1 << 16):
                body += chunk
                if len(body) > MAX_BYTES:
                    raise ConnectionError(f"the response has more than {MAX_BYTES >> 20} MiB")
            retry_after = response.headers.get("Retry-After", "").encode(errors="replace")
            return ApiResponse(response.status, bytes(body), retry_after_s(retry_after, time.time()) or 0.0)
