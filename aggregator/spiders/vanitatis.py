"""Vanitatis."""

from aggregator.spiders.base import NewsSpider


class Vanitatis(NewsSpider):
    """Vanitatis: the celebrity site of El Confidencial, on a separate host. Spanish, Spain."""

    name = "vanitatis"
    feeds = ("https://rss.vanitatis.elconfidencial.com/noticias/",)
    allow = (r"//(?:www\.)?vanitatis\.",)
    language = "es"
    country = "ES"
