"""The Sun."""

from aggregator.spiders.base import NewsSpider


class TheSun(NewsSpider):
    """The Sun: TV and showbiz section of the UK tabloid. English, UK."""

    name = "thesun"
    feeds = ("https://www.thesun.co.uk/tvandshowbiz/feed/",)
    sections = ("tvandshowbiz", "tv", "celebrity", "royals")
    country = "GB"
    disabled_because = "its robots.txt forbids all crawlers"
