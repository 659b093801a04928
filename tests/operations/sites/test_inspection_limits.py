"""Only the start of a very long robots.txt is searched for the sitemaps of a new site."""

import asyncio
from unittest.mock import Mock

from aggregator.crawl.discovery.polling import MAX_ROBOTS_BYTES
from aggregator.crawl.pages.single_fetch import PageUnavailable
from aggregator.model import Page
from aggregator.operations.sites.check import SiteCheck
from aggregator.operations.sites.inspection import _SiteInspector
from aggregator.spiders.base import NewsSpider
from tests.support.pages import make_page
from tests.support.site_checks import make_check_config

HOME = "https://news.example/"


def test_a_sitemap_at_the_end_of_a_very_long_robots_txt_is_not_tried() -> None:
    robots = f"Sitemap: {HOME}early.xml\n#{'-' * MAX_ROBOTS_BYTES}\nSitemap: {HOME}late.xml\n"
    requested = []

    async def fetch(url: str) -> Page:
        requested.append(url)
        if url != f"{HOME}robots.txt":
            raise PageUnavailable("http 404")
        return make_page(robots, url)

    site = NewsSpider(name="new", listings=(HOME,))
    asyncio.run(_SiteInspector(make_check_config(), Mock(), site, SiteCheck(HOME)).inspect(fetch))
    assert f"{HOME}early.xml" in requested
    assert f"{HOME}late.xml" not in requested
