"""E! News."""

from aggregator.spiders.base import NewsSpider


class ENews(NewsSpider):
    """E! News: celebrity desk of the entertainment channel. English, US."""

    name = "enews"
    feeds = ("https://www.eonline.com/syndication/feeds/rssfeeds/topstories.xml",)
    deny = (r"^https?://[^/]+/(?:ap|ar|au|br|ca|co|de|fr|mx|uk|ve)/",)  # its other editions
