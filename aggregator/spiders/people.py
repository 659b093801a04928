"""People."""

from aggregator.spiders.base import NewsSpider


class People(NewsSpider):
    """People: celebrity magazine. Its pages block crawlers, but its news sitemap does not. English, US."""

    name = "people"
    sitemaps = ("https://people.com/google-news-sitemap.xml",)
