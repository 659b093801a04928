"""Hello!."""

from aggregator.spiders.base import NewsSpider


class HelloMagazine(NewsSpider):
    """Hello!: UK magazine of celebrities and royals; fashion, homes and shopping are left out. English, UK."""

    name = "hellomagazine"
    feeds = ("https://www.hellomagazine.com/feeds/rss/any/any/any/50.xml",)
    sections = ("celebrities", "royalty", "film", "us")
    # The US edition has its own stories at /us/NUMBER/, and repeats the other sections below /us/.
    deny = (r"^https?://[^/]+/us/(?!\d+/|(?:.+/)?(?:celebrities|royalty|film)/)",)
    country = "GB"
