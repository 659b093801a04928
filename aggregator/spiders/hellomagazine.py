"""Hello!."""

import re

from aggregator.spiders.base import NewsSpider

US_EDITION = re.compile(r"^(https?://[^/]+)/us(?=/\d+/)")


class HelloMagazine(NewsSpider):
    """Hello!: UK magazine of celebrities and royals; fashion, homes and shopping are left out. English, UK."""

    name = "hellomagazine"
    feeds = ("https://www.hellomagazine.com/feeds/rss/any/any/any/50.xml",)
    sections = ("celebrities", "royalty", "film")
    country = "GB"

    def is_story(self, url: str) -> bool:
        """Count the US edition's own stories, which have no section in their URLs, as those about celebrities."""
        return super().is_story(url) or super().is_story(US_EDITION.sub(r"\1/celebrities", url))
