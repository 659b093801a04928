"""allkpop."""

from aggregator.spiders.base import NewsSpider


class AllKpop(NewsSpider):
    """allkpop: Korean pop news and gossip. English, South Korea."""

    name = "allkpop"
    feeds = ("https://www.allkpop.com/rss_xml/lab.php",)
    scope = ("allkpop.com",)  # "lab" is no section
    country = "KR"
