"""The U.S. Sun."""

from aggregator.spiders.base import NewsSpider


class TheSunUs(NewsSpider):
    """The U.S. Sun: entertainment section of the US edition of The Sun. English, US."""

    name = "thesunus"
    feeds = ("https://www.the-sun.com/entertainment/feed/",)
    sections = ("entertainment", "royals")
    disabled_because = "its robots.txt forbids all crawlers"
