"""Asks the robots.txt of many hosts whether their URLs may be crawled, without fetching the URLs."""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from urllib.parse import urlsplit

import aiohttp

from aggregator.config import Config
from aggregator.errors import AggregatorError
from aggregator.fetch.guarding.targets import check_url
from aggregator.fetch.identity import robots_agent_outside_crawls
from aggregator.fetch.plain_client import PlainClient
from aggregator.fetch.reasons import SUCCESS
from aggregator.fetch.robots import RobotsRules
from aggregator.utils.suffixes import registered_domain

log = logging.getLogger(__name__)
CONCURRENT_HOSTS = 32
HOST_TIMEOUT_S = 10.0
TOTAL_TIMEOUT_S = 60.0


def check_robots(config: Config, urls: Iterable[str]) -> dict[str, bool]:
    """Return, for each URL, whether its host's robots.txt allows it.

    URLs whose host gave no answer in time are left out. This call blocks.
    """
    if not config.robotstxt_obey:
        return dict.fromkeys(urls, True)
    urls_by_origin: dict[tuple[str, str], list[str]] = defaultdict(list)
    for url in urls:
        urls_by_origin[urlsplit(url)[:2]].append(url)
    return asyncio.run(_RobotsChecker(config).check(urls_by_origin.values()))


class _RobotsChecker:
    def __init__(self, config: Config) -> None:
        self._client = PlainClient(config.contact, config.allowed_private_hosts, config.proxy)
        self._has_proxy = bool(config.proxy)
        self._robots_agent = robots_agent_outside_crawls(config.robotstxt_user_agent)
        self._slots = asyncio.Semaphore(CONCURRENT_HOSTS)
        self._results: dict[str, bool] = {}

    async def check(self, groups: Iterable[Sequence[str]]) -> dict[str, bool]:
        with suppress(TimeoutError):
            async with asyncio.timeout(TOTAL_TIMEOUT_S):
                await asyncio.gather(*map(self._check_host, groups))
        return self._results

    async def _check_host(self, urls: Sequence[str]) -> None:
        try:
            if not self._is_reachable(urls[0]):
                return
            async with self._slots, asyncio.timeout(HOST_TIMEOUT_S):
                response = await self._client.get_robots(urls[0])
        except (AggregatorError, aiohttp.ClientError, OSError, ValueError) as error:
            log.info("could not read robots.txt: %s %s", str(error) or type(error).__name__, urls[0])
            return
        if response.status in SUCCESS or response.status in (404, 410):  # any other status may be temporary
            rules = RobotsRules.from_response(response.status, response.body, self._robots_agent)
            self._results.update((url, rules.allow(url)) for url in urls)

    def _is_reachable(self, url: str) -> bool:
        """Return whether it is worth trying to connect to the URL's host. Raises Forbidden if that is not allowed.

        A name without a public suffix is not worth a DNS query, unless the host is exempt or a proxy is used.
        """
        is_exempt = check_url(url, self._client.allowed).slot in self._client.allowed
        return is_exempt or self._has_proxy or bool(registered_domain(urlsplit(url).hostname or ""))
