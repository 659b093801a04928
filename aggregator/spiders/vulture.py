"""Vulture."""

from aggregator.spiders.base import NewsSpider


class Vulture(NewsSpider):
    """Vulture: film, television and music news of New York Magazine. English, US."""

    name = "vulture"
    home = "https://www.vulture.com/"
    feeds = ("https://feeds.feedburner.com/nymag/vulture",)
    allowed_domains = ("vulture.com",)
