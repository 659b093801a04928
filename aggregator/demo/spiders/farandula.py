"""Farándula Sur."""

from aggregator.demo.spiders.base import DemoSpider


class Farandula(DemoSpider):
    """Farándula Sur: invented, Spanish, with a JSON Feed, and a robots.txt that sets a crawl delay."""

    name = "farandula"
    port_offset = 3
    feeds = ("http://127.0.0.1:8904/feed.json",)
    language = "es"
    country = "MX"
