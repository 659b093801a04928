"""`sites add` names an outlet as its feed and its stories do."""

import asyncio

import pytest

from aggregator.crawl.pages.single_fetch import PageUnavailable
from aggregator.model import Page
from aggregator.operations.sites.check import SiteCheck
from aggregator.operations.sites.inspection import _SiteInspector
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.spiders.base import NewsSpider
from tests.support.pages import make_page
from tests.support.site_checks import make_check_config

HOME = "https://hl.example/"
NAME = "Quay & Lantern"
HEADLINE = "Marla Quill buys the old ferry"
TEXT = "Marla Quill has bought the old ferry of the island, and she will sail it to the festival in spring. " * 6


@pytest.mark.parametrize(
    ("home_title", "feed_title", "story_suffix"),
    [
        (f"Latest | {NAME}", NAME, f" | {NAME}"),
        (f"Latest | {NAME}", f"<![CDATA[{NAME}]]>", ""),
        (f"Latest | {NAME}", f"Latest | {NAME}", f" - {NAME}"),
        (f"Latest | {NAME}", "All posts", f" | {NAME}"),
        ("Latest", NAME, f" | {NAME}"),
        (f"{NAME} | Gossip", "Gossip", f" | {NAME}"),
        (f"{NAME} | Gossip", "All posts", ""),
        (f"{NAME} | All that the island talks about", "All that the island talks about", ""),
    ],
)
def test_the_name_is_the_one_that_is_repeated(home_title: str, feed_title: str, story_suffix: str) -> None:
    item = f"<item><title>{HEADLINE}</title><link>{HOME}news/ferry</link></item>"
    pages = {
        HOME: f"<title>{home_title}</title><p>Welcome",
        f"{HOME}feed/": f"<rss version='2.0'><channel><title>{feed_title}</title>{item}</channel></rss>",
        f"{HOME}news/ferry": f"<title>{HEADLINE}{story_suffix}</title><article><h1>{HEADLINE}</h1><p>{TEXT}</article>",
    }

    async def fetch(url: str) -> Page:
        if url not in pages:
            raise PageUnavailable("http 404")
        return make_page(pages[url], url)

    config = make_check_config()
    inspector = _SiteInspector(config, ReadPipeline.of(config), NewsSpider("new", listings=(HOME,)), SiteCheck(HOME))
    asyncio.run(inspector.inspect(fetch))
    assert inspector.sources.title == NAME
