"""Creates the aiohttp connectors and sessions through which requests to sites go."""

import aiohttp
from yarl import URL

from aggregator.errors import BadSetting
from aggregator.fetch.guarding.resolver import PublicResolver, public_socket
from aggregator.fetch.transfer.connection import RepairingConnector

READ_BUFFER_BYTES = 1 << 20  # a download pauses when twice this much is waiting, which few pages reach
MAX_HEADERS = 512
MAX_HEADER_BYTES = 64 * 1024  # of one line; the security policies of real sites reach 10 KB
DNS_TTL_S = 300
HEADERS_SET_BY_SCRAPY = ("Accept", "Accept-Encoding", "Content-Type", "User-Agent")


def parse_proxy(text: str) -> URL | None:
    """Parse the PROXY setting. None if it is empty. Raises BadSetting."""
    if not text:
        return None
    try:
        url = URL(text)
        is_valid = url.scheme == "http" and bool(url.host) and url.path in ("", "/")
    except ValueError:
        is_valid = False
    if not is_valid:
        raise BadSetting("PROXY is not a valid proxy URL. Write it as http://HOST:PORT")  # it may hold a password
    return url


def choose_connection(
    proxy: URL | None, *, is_exempt: bool, verify_certificates: bool = True
) -> tuple[aiohttp.TCPConnector, URL | None]:
    """Return the connector and the proxy for a request. proxy: the setting PROXY.

    is_exempt: the host is in ALLOWED_PRIVATE_HOSTS, so it is reached directly. Any other host must have a public
    address. A proxy has to check that itself, because it resolves the name.
    """
    if is_exempt:
        return create_connector(public_only=False, verify_certificates=verify_certificates), None
    return create_connector(public_only=proxy is None, verify_certificates=verify_certificates), proxy


def create_connector(*, public_only: bool, verify_certificates: bool = True) -> aiohttp.TCPConnector:
    """Create an aiohttp connector that repairs malformed response headers.

    public_only: refuse to connect to private addresses. False only for PROXY and ALLOWED_PRIVATE_HOSTS.
    There is no connection limit: the wait would count towards the timeout, and each host has a throttle.
    """
    if not public_only:
        return RepairingConnector(limit=0, resolver=aiohttp.ThreadedResolver(), ssl=verify_certificates)
    return RepairingConnector(
        limit=0,
        ttl_dns_cache=DNS_TTL_S,
        resolver=PublicResolver(),
        socket_factory=public_socket,
        ssl=verify_certificates,
    )


def create_crawl_session(connector: aiohttp.TCPConnector, proxy: URL | None = None) -> aiohttp.ClientSession:
    """Create an aiohttp session that leaves headers, cookies, decompression and retries to Scrapy's middlewares."""
    return aiohttp.ClientSession(
        connector=connector,
        cookie_jar=aiohttp.DummyCookieJar(),
        auto_decompress=False,
        skip_auto_headers=HEADERS_SET_BY_SCRAPY,
        trust_env=False,
        proxy=proxy,
        middlewares=(_prevent_retry,),
        max_line_size=MAX_HEADER_BYTES,
        max_field_size=MAX_HEADER_BYTES,
        max_headers=MAX_HEADERS,
        read_bufsize=READ_BUFFER_BYTES,
    )


async def _prevent_retry(request: aiohttp.ClientRequest, handler: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    """Change the errors after which aiohttp would repeat a request at once, ignoring the delay and RETRY_TIMES."""
    try:
        return await handler(request)
    except aiohttp.ClientConnectorError:  # never repeated, and its subclass tells what went wrong
        raise
    except (aiohttp.ClientOSError, aiohttp.ServerDisconnectedError) as error:
        raise aiohttp.ClientConnectionError(str(error)) from error
